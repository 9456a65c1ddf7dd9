package io.macula.gossip.contract.settings;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.LoopbackApplications;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The cluster of applications that tests one {@link Row}. Each cluster uses its own ports
 * on the loopback interface.
 */
final class RowCluster extends LoopbackApplications {

	private final String sharedPort = freePort();

	private final List<ConfigurableApplicationContext> contexts = new ArrayList<>();

	private final Row row;

	private final Path keyStore;

	RowCluster(Row row, Path keyStore) {
		this.row = row;
		this.keyStore = keyStore;
	}

	private static String freePort() {
		return String.valueOf(Loopback.freePort());
	}

	void startWithSetting() {
		start(this.row.properties(freePort(), this.sharedPort, String.valueOf(port())).stream().toArray(String[]::new));
	}

	void start(String... properties) {
		SpringApplicationBuilder builder = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties("spring.config.name=none", "spring.main.keep-alive=true", "spring.main.banner-mode=off",
					"spring.application.name=orders", "spring.cloud.discovery.enabled=false",
					"spring.cloud.loadbalancer.enabled=false", "macula.gossip.leader.enabled=true",
					"macula.gossip.interfaces=127.0.0.1", "macula.gossip.ttl=0", "macula.gossip.port=" + port(),
					"macula.gossip.distribution.epmd-port=" + epmdPort());
		if (!this.row.has("open")) {
			builder.properties("macula.gossip.secret=a long random text");
		}
		if (this.row.has("distribution.ssl.bundle=links")) {
			bundle(this.keyStore).forEach(builder::properties);
		}
		ConfigurableApplicationContext context = run(builder, properties);
		this.contexts.add(context);
		if (this.row.has("auto-startup=false")) {
			Cluster.service(context).start();
		}
	}

	/**
	 * Return the properties that define the SSL bundle {@code links}.
	 */
	static List<String> bundle(Path keyStore) {
		return Stream
			.of("key.alias=node", "keystore.location=" + keyStore.toUri(), "keystore.password=changeit",
					"truststore.location=" + keyStore.toUri(), "truststore.password=changeit")
			.map("spring.ssl.bundle.jks.links."::concat)
			.toList();
	}

	void stopOldest() {
		this.contexts.remove(0).close();
	}

	List<String> health() {
		return this.contexts.stream().map(Cluster::health).toList();
	}

	List<Integer> links() {
		return this.contexts.stream().map((context) -> Cluster.service(context).getConnected().size()).toList();
	}

	List<Leadership> leaderships() {
		return this.contexts.stream().flatMap((context) -> context.getBeanProvider(Leadership.class).stream()).toList();
	}

	@Override
	public String toString() {
		return this.contexts.stream().map((context) -> Cluster.service(context).getNodes()).toList().toString();
	}

	@EnableAutoConfiguration(excludeName = { "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
			"org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration" })
	static class Application {

	}

}
