package io.macula.gossip.sampletests;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.sample.SampleApplication;
import io.macula.gossip.service.GossipClusterBuilder;
import io.macula.gossip.test.GossipTestNetwork;
import io.macula.gossip.test.GossipTestNode;
import io.macula.gossip.testing.BeamNode;
import io.macula.gossip.testing.Chromium;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.RequiresBeam;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the starter's dashboard in a browser.
 */
@Requires(Chromium.class)
@Tag("slow")
@Timeout(120)
class DashboardIT {

	private final LinkedNodes nodes = new LinkedNodes();

	private Browser browser;

	@BeforeEach
	void launch() {
		this.browser = new Browser();
		this.browser.resize(1280, 900);
	}

	@AfterEach
	void close() {
		this.browser.close();
		this.nodes.close();
	}

	@Test
	void whenTheClusterChangesShouldUpdateThePageAndExplainMissingNodes() throws Exception {
		ConfigurableApplicationContext page = open(this.nodes.start("page", 0));
		awaitText(row("page@127.0.0.1"), "leader");
		String name = "victim@127.0.0.1";
		try (SampleProcess victim = new SampleProcess(name, this.nodes.arguments(name))) {
			this.browser.await(row(name) + "[data-state=ready]");
			AvailabilityChangeEvent.publish(page, ReadinessState.REFUSING_TRAFFIC);
			awaitText(row(name), "leader");
			assertThat(this.browser.text(row(name))).contains("sample", "1.0.0", "encrypted")
				.containsPattern("leader\\s+\\d+ s");
			assertThat(this.browser.text(row("page@127.0.0.1"))).contains("not ready").doesNotContain("leader");
			assertThat(this.browser.text(row(name) + " [data-label=Starter]")).matches("\\d+\\.\\d+\\.\\d+.*");
			this.browser.await("#ask-name").sendKeys(name, Keys.ENTER);
			awaitText("#why", "It has been connected");
			victim.kill();
			awaitText("#why", "It went down");
			this.browser.await("#ask-name").clear();
			awaitText("#missing [data-node='" + name + "']", "crashed or was killed");
			assertThat(this.browser.text("#missing")).containsPattern("went down \\d+ s ago");
		}
		this.browser.await("#ask-name").sendKeys("nobody@127.0.0.1", Keys.ENTER);
		awaitText("#why", "No announcement has arrived");
		LinkedNodes.service(page).stop();
		awaitText("#problems", "not running");
		assertThat(this.browser.errors()).isEmpty();
		page.close();
		awaitText("#status[data-state=away]", " s old");
		this.browser.await("#ask-name").sendKeys(Keys.ENTER);
		awaitText("#why", "The node that serves this page is not responding");
		assertThat(this.browser.text("#why")).doesNotContain("nobody");
	}

	@Test
	void refusalShouldShowItsAgeAndLeaveThePageOnceItHasEnded() {
		open(this.nodes.start("page", 0, "--macula.gossip.secret=right"));
		ConfigurableApplicationContext wrong = this.nodes.start("wrong", 0, "--macula.gossip.secret=wrong");
		awaitText("#missing", "s ago: the announcement was signed with a different secret");
		this.browser.await("#ask-name").sendKeys("127.0.0.1", Keys.ENTER);
		awaitText("#why", "127.0.0.1: Its datagrams are refused");
		wrong.close();
		Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
			assertThat(this.browser.text("#missing-summary")).isEqualTo("No node is missing.");
			assertThat(this.browser.text("#why")).isEqualTo("page@127.0.0.1: It is this node itself.");
		});
	}

	@Test
	void crashShouldStayListedAndMatchTheFilterAfterTheNodeIsForgotten() throws Exception {
		ConfigurableApplicationContext page = open(
				this.nodes.start("page", 0, "--macula.gossip.failure-detection.forget-after=6s"));
		String name = "victim@127.0.0.1";
		List<String> arguments = new ArrayList<>(this.nodes.arguments(name));
		arguments.add("--macula.gossip.metadata.zone=b");
		try (SampleProcess victim = new SampleProcess(name, arguments)) {
			this.browser.await(row(name) + "[data-state=ready]");
			victim.kill();
		}
		Awaitility.await().until(() -> LinkedNodes.service(page).getNodes().isEmpty());
		this.browser.await("#filter").sendKeys("zone=b");
		Awaitility.await().during(Duration.ofSeconds(3)).until(() -> this.browser.text("#missing").contains(name));
		assertThat(this.browser.text("#look-back")).contains("60 min");
		this.browser.await("#filter").sendKeys("x");
		awaitText("#missing-summary", "The filter hides 1");
	}

	@Test
	void withALongIntervalShouldListARefusedSenderBetweenItsAnnouncements() {
		open(this.nodes.start("page", 0, "--macula.gossip.secret=right", "--macula.gossip.interval=30s"));
		this.nodes.start("wrong", 0, "--macula.gossip.secret=wrong", "--macula.gossip.interval=30s").close();
		this.browser.await("#ask-name").sendKeys("wrong@127.0.0.1", Keys.ENTER);
		Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
			assertThat(this.browser.text("#missing")).containsPattern("last (1[7-9]|[2-9]\\d) s ago");
			assertThat(this.browser.text("#why")).contains("were refused");
		});
	}

	@Test
	void filterShouldMatchKeysAndTheStarterOnlyWithAnEqualsSign() {
		open(this.nodes.start("page", 0, "--macula.gossip.metadata.canary=false"));
		this.nodes.start("other", 0, "--macula.gossip.metadata.track=canary");
		this.browser.await(row("other@127.0.0.1") + "[data-state=ready]");
		String starter = this.browser.text(row("page@127.0.0.1") + " [data-label=Starter]");
		assertFilters(
				Map.of("canary", "other", "canary=false", "page", starter, "", "starter=" + starter + " page", "page"));
	}

	@Test
	void filterShouldMatchAPairAndAStateExactly() {
		open(this.nodes.start("page", 0, "--macula.gossip.metadata.zone=b"));
		this.nodes.start("b2", 0, "--macula.gossip.metadata.zone=b2", "--macula.gossip.metadata.team=Web Shop");
		AvailabilityChangeEvent.publish(this.nodes.start("berlin", 0, "--macula.gossip.metadata.timezone=berlin"),
				ReadinessState.REFUSING_TRAFFIC);
		this.browser.await(row("b2@127.0.0.1") + "[data-state=ready]");
		this.browser.await(row("berlin@127.0.0.1") + "[data-state='not ready']");
		assertFilters(Map.of("zone=b", "page", "ZONE=B2", "b2", "zone=", "b2,page", "team=web", "", "team=\"web shop\"",
				"b2", "ready", "b2,page", "not ready", "berlin", "sample not  rea", "berlin"));
		assertFilters(Map.of("state=ready", "b2,page", "state=not ready", "berlin", "application=sample zone = b",
				"page", "application=other", "", "node=b2@127.0.0.1", "b2"));
	}

	private void assertFilters(Map<String, String> shownByFilter) {
		shownByFilter.forEach((filter, shown) -> {
			this.browser.await("#filter").sendKeys(Keys.chord(Keys.CONTROL, "a"), filter);
			assertThat(this.browser.eval("[...document.querySelectorAll('#instances tr:not([hidden])')]"
					+ ".map((each) => each.dataset.node.split('@')[0]).join()"))
				.as(filter)
				.isEqualTo(shown);
		});
	}

	@Test
	void addressShouldBeExplainedWithALineForEachNode() {
		open(this.nodes.start("page", 0));
		this.nodes.start("up", 0);
		ConfigurableApplicationContext stopped = this.nodes.start("stopped", 0);
		this.browser.await(row("stopped@127.0.0.1"));
		stopped.close();
		this.browser.await("#ask-name").sendKeys("127.0.0.1", Keys.ENTER);
		awaitText("#why", "stopped normally");
		assertThat(this.browser.text("#why").lines()).satisfiesExactly(
				(line) -> assertThat(line).isEqualTo("page@127.0.0.1: It is this node itself."),
				(line) -> assertThat(line).startsWith("stopped@127.0.0.1: It was stopped normally"),
				(line) -> assertThat(line).matches("up@127.0.0.1: It has been connected to this node for \\d+ s\\..*"));
	}

	@Test
	void maskedValueShouldBeShownWithTheReason() {
		open(this.nodes.start("page", 0, "--macula.gossip.metadata.contact=ops@example.com",
				"--macula.gossip.metadata.zone=R&D", "--macula.gossip.metadata.token=sesame"));
		this.browser.await("summary").click();
		assertThat(this.browser.text("dl")).containsPattern("contact\\s+Masked, because it could hold a credential")
			.containsPattern("token\\s+Masked, because its key suggests a credential");
		assertThat(this.browser.text("[data-label=Zone]")).isEqualTo("masked");
		assertThat(this.browser.text("main")).doesNotContain("example.com", "R&D", "sesame", "******");
	}

	@Test
	void missingNodesShouldBeSortedByName() {
		open(this.nodes.start("page", 0));
		for (String name : List.of("a", "b", "c")) {
			// With another cookie, it announces itself and cannot link
			this.nodes.start(name, 0, "--macula.gossip.distribution.cookie=other");
		}
		awaitText("#missing", "c@127.0.0.1");
		Awaitility.await()
			.during(Duration.ofSeconds(5))
			.atMost(Duration.ofSeconds(20))
			.untilAsserted(() -> assertThat(this.browser
				.eval("[...document.querySelectorAll('#missing [data-node*=\"@\"]')].map((each) => each.dataset.node)"))
				.isEqualTo(List.of("a@127.0.0.1", "b@127.0.0.1", "c@127.0.0.1")));
	}

	@Test
	void longNamesShouldStayReadable() {
		open(this.nodes.start("page", 0, "--spring.application.name=" + "a".repeat(40),
				"--macula.gossip.metadata." + "k".repeat(55) + "=a-short-value"));
		this.browser.await("summary").click();
		for (int width : List.of(1100, 360)) {
			this.browser.resize(width, 800);
			assertThat(
					this.browser.eval("[...document.querySelectorAll('dd')].every((each) => each.offsetWidth > 150)"))
				.isEqualTo(true);
			assertThat(this.browser.eval(
					"[...document.querySelectorAll('.scroll')].every((each) => each.scrollWidth <= each.clientWidth)"))
				.isEqualTo(true);
		}
		assertThat(this.browser
			.eval("getComputedStyle(document.querySelector('[data-label=Uptime]'), '::before').content")).asString()
			.contains("Uptime");
	}

	@Test
	void behindSpringSecurityShouldWorkAfterSigningInAndSayWhenTheSessionHasEnded() {
		List<String> arguments = new ArrayList<>(this.nodes.arguments("page@127.0.0.1"));
		arguments.add("--server.port=0");
		try (ConfigurableApplicationContext page = new SpringApplicationBuilder(SampleApplication.class, Secured.class)
			.run(arguments.toArray(String[]::new))) {
			this.browser.open(LinkedNodes.address(page) + "actuator/gossipdashboard");
			this.browser.await("#username").sendKeys("ops", Keys.TAB, "hush", Keys.ENTER);
			awaitText(row("page@127.0.0.1"), "sample");
			this.browser.run("fetch('/logout', { method: 'POST' })");
			awaitText("#status", "Access was denied");
		}
	}

	@Test
	void nodeOnAnotherMachineShouldNotBeTrustedInAnOpenCluster() {
		GossipTestNetwork network = new GossipTestNetwork();
		try (ConfigurableApplicationContext page = new SpringApplicationBuilder(SampleApplication.class)
			.initializers((context) -> context.getBeanFactory().registerSingleton("network", network))
			.run("--server.port=0", "--server.address=127.0.0.1")) {
			network.join("guest@10.0.0.9", "orders", Map.of());
			open(page);
			awaitText(row("guest@10.0.0.9"), "not trusted");
			awaitText("#problems", "The cluster is open");
		}
	}

	@Test
	@RequiresBeam
	void beamNodeShouldBeListedWithoutAVersionOfTheStarter() throws Exception {
		open(this.nodes.start("page", 0));
		try (BeamNode beam = BeamNode.start(this.nodes.epmdPort(), "-name", "prices@127.0.0.1")) {
			assertThat(beam.eval("net_kernel:connect_node('page@127.0.0.1')")).isEqualTo("true");
			awaitText(row("prices@127.0.0.1"), "in clear");
			assertThat(this.browser.text(row("prices@127.0.0.1") + " [data-label=Starter]")).isEmpty();
			assertThat(this.browser.errors()).isEmpty();
		}
	}

	@Test
	void withASecondClusterShouldOpenOnTheDefaultOne() {
		List<String> arguments = new ArrayList<>(this.nodes.arguments("page@127.0.0.1"));
		arguments.add("--server.port=0");
		try (ConfigurableApplicationContext page = new SpringApplicationBuilder(SampleApplication.class, Audit.class)
			.run(arguments.toArray(String[]::new))) {
			open(page);
			awaitText("#self", "page@127.0.0.1");
			assertThat(this.browser.eval("[...document.getElementById('cluster').options].map((each) => each.value)"))
				.isEqualTo(List.of("audit", "default"));
		}
	}

	@Test
	void whenTheInstanceIsStandaloneShouldShowANotice() {
		open(this.nodes.start("page", 0, "--macula.gossip.standalone=true"));
		awaitText("#standalone-section", "joins no cluster");
		awaitText(row("page@127.0.0.1"), "leader");
		assertThat(this.browser.errors()).isEmpty();
	}

	@Test
	void dashboardShouldListAPodAsDepartedWhenItStopsGracefully() {
		open(this.nodes.start("page", 0));
		String name = "orders@127.0.0.1";
		ConfigurableApplicationContext pod = this.nodes.startNamed(name, 0, "--spring.main.cloud-platform=kubernetes",
				"--HOSTNAME=orders-6ccb64956-jmggd", "--macula.gossip.metadata.a=" + "a".repeat(800),
				"--macula.gossip.metadata.b=" + "b".repeat(800), "--macula.gossip.metadata.c=" + "c".repeat(800));
		awaitText(row(name) + " .pod", "pod orders-6ccb64956-jmggd");
		pod.close();
		awaitText("#left", name);
		assertThat(this.browser.text("#left")).containsPattern("\\(pod orders-6ccb64956-jmggd\\) Left \\d+ s ago\\.")
			.contains("1 value of it was not kept");
		assertThat(this.browser.text("#missing-summary")).isEqualTo("No node is missing.");
		this.browser.await("#filter").sendKeys("zone=b");
		awaitText("#left-summary", "The filter hides 1, of which 1 had more metadata than was kept");
		assertThat(this.browser.errors()).isEmpty();
	}

	@Test
	void dashboardShouldEscapeMarkupAndMaskSecretsInNodeNamesAndMetadata() {
		open(this.nodes.start("page", 0));
		String name = "<script>window.harmed=1</script>" + "-".repeat(200) + "@127.0.0.1";
		this.nodes.startNamed(name, 0, "--macula.gossip.metadata.version=<img src=x onerror=window.harmed=2>",
				"--macula.gossip.metadata.zone=<img src=x>", "--spring.application.name=<img src=x>",
				"--sample.calls=sample", "--macula.gossip.metadata.user.password=hush",
				"--macula.gossip.discovery.register=false");
		this.browser.await("tr[data-state='out of rotation'] summary").click();
		assertThat(this.browser.text("#instances")).contains(name, "<img src=x>", "user.password")
			.doesNotContain("hush");
		assertThat(this.browser.eval("document.scripts.length + document.images.length")).isEqualTo(1L);
		assertThat(this.browser
			.eval("performance.getEntriesByType('resource').every((each) => each.name.startsWith(location.href))"))
			.isEqualTo(true);
		this.browser.resize(320, 640);
		assertThat((Long) this.browser.eval("document.documentElement.scrollWidth")).isLessThanOrEqualTo(320);
		assertThat(this.browser.errors()).isEmpty();
	}

	@Test
	void filteredNodeListShouldKeepTheKeyboardFocusWhenANodeJoins() {
		GossipTestNetwork network = new GossipTestNetwork();
		try (ConfigurableApplicationContext page = new SpringApplicationBuilder(SampleApplication.class)
			.initializers((context) -> context.getBeanFactory().registerSingleton("network", network))
			.run("--server.port=0", "--server.address=127.0.0.1")) {
			for (int i = 0; i < 300; i++) {
				network.join("node-" + i + "@10.0." + (i / 100) + "." + (1 + i % 100), "app-" + (i % 30) + "x",
						Map.of("zone", "zone-" + (i / 100)));
			}
			open(page);
			awaitText("#summary", "301 nodes");
			this.browser.await("#filter").sendKeys("APP-7x zone-1");
			awaitText("#summary", "3 of 301");
			this.browser.tabTo("tr:not([hidden]) summary");
			this.browser.press(Keys.ENTER);
			network.join("late", "app-7x", Map.of("zone", "zone-1"));
			awaitText("#summary", "4 of 302");
			assertThat(this.browser.eval("document.activeElement.parentElement.open")).isEqualTo(true);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "left", "missing" })
	void longListOfAbsentNodesShouldCountThoseThatItOmits(String list) {
		GossipTestNetwork network = new GossipTestNetwork();
		try (ConfigurableApplicationContext page = new SpringApplicationBuilder(SampleApplication.class)
			.initializers((context) -> context.getBeanFactory().registerSingleton("network", network))
			.run("--server.port=0", "--server.address=127.0.0.1")) {
			for (int i = 0; i < 305; i++) {
				GossipTestNode node = network.join("node-" + i + "@10.0." + (i / 100) + "." + (1 + i % 100));
				if (list.equals("left")) {
					node.leave();
				}
				else {
					node.vanish();
				}
			}
			open(page);
			awaitText("#" + list + "-summary", "5 more are not listed.");
			assertThat(this.browser.eval("document.getElementById('%s').children.length".formatted(list)))
				.isEqualTo(300L);
			this.browser.await("#filter").sendKeys("node-150@");
			awaitText("#" + list + "-summary", "The filter hides 299. 5 more are not listed.");
		}
	}

	@Test
	void whenTheApplicationWritesNumbersAsStringsShouldExplainWithTheRightAges() {
		open(this.nodes.start("page", 0, "--spring.jackson.json.write.write-numbers-as-strings=true",
				"--management.endpoints.jackson.isolated-json-mapper=false"));
		this.nodes.start("other", 0);
		this.browser.await(row("other@127.0.0.1"));
		this.browser.await("#ask-name").sendKeys("other@127.0.0.1", Keys.ENTER);
		awaitText("#why", "It has been connected");
		assertThat(this.browser.text("#why")).containsPattern("connected to this node for \\d+ s\\.");
	}

	@Test
	void departedNodeWithManyShortMetadataEntriesShouldKeepItsPod() {
		String pod = "shop-production-orders-service-7d9f8b6c5d-x2k4q";
		List<String> metadata = new ArrayList<>(List.of("--macula.gossip.metadata.pod=" + pod));
		for (int i = 0; i < 55; i++) {
			metadata.add("--macula.gossip.metadata.route.r" + i + "=/api/v1/orders/items/details/" + i);
		}
		open(this.nodes.start("page", 0));
		ConfigurableApplicationContext orders = this.nodes.start("orders", 0, metadata.toArray(String[]::new));
		awaitText(row("orders@127.0.0.1") + " .pod", pod);
		orders.close();
		awaitText("#left", "orders@127.0.0.1");
		assertThat(this.browser.text("#left")).contains("(pod " + pod + ")");
	}

	@Test
	void whenAStoppedNodeReturnsAndCannotLinkShouldNotShowItsEarlierPodOrStop() {
		String name = "orders@127.0.0.1";
		ConfigurableApplicationContext page = open(
				this.nodes.start("page", 0, "--macula.gossip.failure-detection.forget-after=6s"));
		ConfigurableApplicationContext first = this.nodes.start("orders", 0, "--macula.gossip.metadata.pod=first");
		awaitText(row(name) + " .pod", "first");
		first.close();
		Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> LinkedNodes.service(page).getNodes().isEmpty());
		awaitText("#left", "(pod first)");
		this.nodes.start("orders", 0, "--macula.gossip.distribution.cookie=other");
		awaitText("#missing", name);
		Awaitility.await().untilAsserted(() -> assertThat(this.browser.text("main")).doesNotContain("(pod first)"));
	}

	private ConfigurableApplicationContext open(ConfigurableApplicationContext page) {
		this.browser.open(LinkedNodes.address(page) + "actuator/gossipdashboard");
		this.browser.await("#status[data-state=live]");
		return page;
	}

	private void awaitText(String selector, String text) {
		this.browser.awaitTrue("document.querySelector(arguments[0])?.textContent.includes(arguments[1])", selector,
				text);
	}

	private static String row(String name) {
		return "#instances tr[data-node='" + name + "']";
	}

	@EnableWebSecurity
	static class Secured {

		@Bean
		SecurityFilterChain security(HttpSecurity http) {
			return http.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
				.formLogin(Customizer.withDefaults())
				.csrf((csrf) -> csrf.disable())
				.build();
		}

		@Bean
		InMemoryUserDetailsManager users() {
			return new InMemoryUserDetailsManager(User.withUsername("ops").password("{noop}hush").roles("OPS").build());
		}

	}

	static class Audit {

		@Bean(defaultCandidate = false)
		GossipClusterService audit(GossipClusterBuilder builder) {
			return builder.cluster("audit").port(Loopback.freePort()).nodeName("audit@127.0.0.1").build();
		}

	}

}
