package io.macula.gossip.discovery;

import java.net.URI;
import java.util.regex.Pattern;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpHeaders;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the dashboard endpoint's exposure, paths and security. The
 * {@code sample-tests} module opens the dashboard in a browser.
 */
class DashboardEndpointIT {

	private static final String EXPOSED = "management.endpoints.web.exposure.include=gossipdashboard";

	private static final Pattern REFERENCE = Pattern.compile("(?:src|href)=\"(\\./[^\"]+)\"");

	private final Applications applications = new Applications();

	@AfterEach
	void close() {
		this.applications.close();
	}

	@Test
	void whenDashboardEndpointIsNotExposedShouldReturnNotFound() {
		int port = Applications.port(this.applications.start("orders", OrdersApplication.class));
		assertThat(Applications.get(port, "/actuator/gossipdashboard")).startsWith("404");
	}

	@ParameterizedTest
	@ValueSource(strings = { "servlet", "reactive" })
	void dashboardShouldBeServedOnACustomManagementPortAndPath(String type) {
		ConfigurableApplicationContext context = this.applications.start("orders", OrdersApplication.class, EXPOSED,
				"spring.main.web-application-type=" + type,
				"spring.autoconfigure.exclude=org.springframework.boot.reactor.netty.autoconfigure.actuate.web.server.NettyReactiveManagementContextAutoConfiguration",
				"management.server.port=0", "management.server.address=127.0.0.1",
				"management.server.base-path=/manage", "management.endpoints.web.base-path=/ops",
				"management.endpoints.web.path-mapping.gossipdashboard=cluster", "spring.application.version=1.2.3",
				"spring.jackson.property-naming-strategy=SNAKE_CASE");
		assertServed(context.getEnvironment().getRequiredProperty("local.management.port", Integer.class),
				"/manage/ops/cluster", "");
	}

	@Test
	void whenSpringSecurityIsEnabledShouldServeDashboardOnlyToAuthenticatedUsers() {
		int port = Applications
			.port(this.applications.start("orders", Secured.class, EXPOSED, "spring.application.version=1.2.3"));
		assertThat(Applications.get(port, "/actuator/gossipdashboard/data")).startsWith("401");
		assertServed(port, "/actuator/gossipdashboard", "Basic " + HttpHeaders.encodeBasicAuth("ops", "hush", null));
	}

	private static void assertServed(int port, String path, String authorization) {
		String page = Applications.get(port, path, "Accept", "text/html,*/*;q=0.8", "Authorization", authorization);
		assertThat(page).startsWith("200 <!DOCTYPE html>");
		assertThat(REFERENCE.matcher(page).results().map((file) -> URI.create(path).resolve(file.group(1)))).hasSize(2)
			.allSatisfy((file) -> assertThat(RestClient.create("http://127.0.0.1:" + port)
				.get()
				.uri(file.getPath())
				.header("Authorization", authorization)
				.retrieve()
				.toEntity(String.class)
				.getHeaders()
				.getContentType()).asString()
				.startsWith(file.getPath().endsWith(".js") ? "text/javascript" : "text/css"));
		assertThat(Applications.get(port, path + "/data", "Accept", "application/json", "Authorization", authorization))
			.contains("\"application\":\"orders\"", "\"version\":\"1.2.3\"", "\"uptimeKnown\":true");
		assertThat(Applications.get(port, path + "/default/nobody@host", "Authorization", authorization))
			.contains("No announcement");
		assertThat(Applications.get(port, path + "/dashboard.html", "Authorization", authorization)).startsWith("404");
	}

	@Import(OrdersApplication.class)
	@EnableWebSecurity
	static class Secured {

		@Bean
		SecurityFilterChain security(HttpSecurity http) {
			return http.authorizeHttpRequests((requests) -> requests.anyRequest().hasRole("OPS"))
				.httpBasic(Customizer.withDefaults())
				.build();
		}

		@Bean
		InMemoryUserDetailsManager users() {
			return new InMemoryUserDetailsManager(User.withUsername("ops").password("{noop}hush").roles("OPS").build());
		}

	}

}
