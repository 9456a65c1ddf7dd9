package io.macula.gossip.sample;

import java.net.URI;
import java.time.Duration;
import java.util.List;

import io.macula.gossip.testing.Chromium;
import io.macula.gossip.testing.Loopback;
import io.macula.gossip.testing.Requires;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.Timeout;
import org.openqa.selenium.Keys;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The page as a person has it before the eyes and under the fingers.
 */
@Requires(Chromium.class)
@Tag("once")
@Timeout(120)
@TestInstance(Lifecycle.PER_CLASS)
@Tag("slow")
class PageTests {

	private static final String UP = "[data-state=connected]";

	private static final String DOWN = "[data-state=down]";

	private final int webPort = Loopback.freePort();

	private Browser browser;

	private LinkedNodes nodes;

	private ConfigurableApplicationContext page;

	@BeforeAll
	void launch() {
		this.browser = new Browser();
	}

	@AfterAll
	void quit() {
		if (this.browser != null) {
			this.browser.close();
		}
	}

	@BeforeEach
	void open() {
		this.nodes = new LinkedNodes();
		this.page = startPage();
		this.browser.resize(1280, 900);
		this.browser.open(LinkedNodes.address(this.page));
		this.browser.await("#status[data-state=live]");
		this.browser.errors();
	}

	@AfterEach
	void close() {
		this.browser.open("about:blank");
		this.nodes.close();
	}

	@Test
	void aNodeThatComesUpAppearsWithinASecond() {
		this.browser.run("""
				window.seen = {};
				new MutationObserver(() => document.querySelectorAll('.node[data-state=connected]').forEach(
					(node) => window.seen[node.dataset.node] ??= Date.now()
				)).observe(document.body, { subtree: true, childList: true, attributes: true });
				""");
		long fastest = Long.MAX_VALUE;
		// A machine that is busy with something else may stand still for once
		for (int i = 1; i <= 3 && fastest > 1000; i++) {
			this.nodes.start("second" + i, 0);
			String name = "second" + i + "@127.0.0.1";
			this.browser.await(node(name) + UP);
			this.browser.await(event(name, "up"));
			Number took = (Number) this.browser.eval(
					"window.seen[arguments[0]] - Date.parse(document.querySelector(arguments[1]).getAttribute('datetime'))",
					name, event(name, "up") + " time");
			fastest = Math.min(fastest, took.longValue());
		}
		assertThat(fastest).as("milliseconds from its NodeUp until it is drawn").isLessThanOrEqualTo(1000);
		assertThat(this.browser.errors()).isEmpty();
	}

	@Test
	void aNodeThatIsKilledTurnsRedAndHasAnotherShape() throws Exception {
		String name = "victim@127.0.0.1";
		try (SampleProcess victim = new SampleProcess(name, this.nodes.arguments(name))) {
			this.browser.await(node(name) + UP);
			String shape = shape(name);
			String colour = colour(name);
			victim.kill();
			this.browser.await(node(name) + DOWN);
			assertThat(shape(name)).isNotEqualTo(shape);
			this.browser.awaitTrue("getComputedStyle(document.querySelector(arguments[0])).fill === 'rgb(207, 34, 46)'",
					node(name) + " .shape");
			assertThat(colour(name)).isNotEqualTo(colour);
		}
		assertThat(this.browser.await(node(name)).getDomAttribute("aria-label")).isEqualTo(name + ", JVM, down");
		this.browser.await(node(name)).click();
		this.browser.awaitTrue("document.querySelector('#why').textContent.includes('crashed or was killed')");
		assertThat(this.browser.text("#why-title")).contains("missing");
		this.browser.awaitTrue("document.querySelector(arguments[0]).textContent.includes('its link closed')",
				event(name, "down"));
	}

	@Test
	void whenANoteIsSentShouldShowItArrivingAsTextOnAnotherNode() {
		ConfigurableApplicationContext other = this.nodes.start("other", 0);
		this.browser.await(node("other@127.0.0.1") + UP);
		this.browser.await("#note-text").sendKeys("<b>hello</b>\n");
		this.browser.awaitTrue("document.querySelector('#note-outcome').textContent.includes('1 other node')");
		this.browser.open(LinkedNodes.address(other));
		assertThat(this.browser.await(event("page@127.0.0.1", "note")).getText()).contains("sent: <b>hello</b>");
		assertThat(this.browser.errors()).isEmpty();
	}

	@Test
	void whenLeadershipMovesShouldMarkTheNewLeader() {
		assertThat(this.browser.await(node("page@127.0.0.1") + "[data-leader=true] .leader").isDisplayed()).isTrue();
		this.nodes.start("other", 0);
		AvailabilityChangeEvent.publish(this.page, ReadinessState.REFUSING_TRAFFIC);
		assertThat(this.browser.await(node("other@127.0.0.1") + "[data-leader=true]").getDomAttribute("aria-label"))
			.endsWith("leader");
		assertThat(this.browser.await(node("page@127.0.0.1") + " .leader").isDisplayed()).isFalse();
	}

	@Test
	void aNodeWhoseNameAndMetadataAreMarkupHarmsNobody() {
		String script = "<script>window.harmed=1</script>@127.0.0.1";
		String image = "<img/src=x/onerror=window.harmed=2>@127.0.0.1";
		this.nodes.startNamed(script, 0, "--macula.gossip.metadata.note=<img src=x onerror=window.harmed=3>");
		this.nodes.startNamed(image, 0);
		this.browser.awaitTrue("[...document.querySelectorAll('#picture .node')].filter("
				+ "(node) => node.dataset.state === 'connected').length === 2");
		this.browser
			.run("[...document.querySelectorAll('#picture .node')].find((node) => node.dataset.node === arguments[0])"
					+ ".dispatchEvent(new Event('click'))", script);
		this.browser.awaitTrue("document.querySelector('#why').textContent.includes('It has been up since')");
		assertThat(this.browser.text("#details-title")).isEqualTo(script);
		assertThat(this.browser.text("#details-facts")).contains("<img src=x onerror=window.harmed=3>");
		this.browser.awaitTrue("document.querySelectorAll('#views li').length === 3");
		assertThat(this.browser.text("#timeline")).contains(script + " is up", image + " is up");
		assertThat(this.browser.eval("window.harmed")).isNull();
		assertThat(this.browser.eval("document.scripts.length")).isEqualTo(1L);
		assertThat(this.browser.eval("document.images.length")).isEqualTo(0L);
		assertThat(this.browser.errors()).isEmpty();
	}

	@Test
	void theStreamComesBackAfterTheServerWasAway() {
		this.browser.run("window.sameSinceBefore = true");
		this.nodes.start("before", 0);
		this.browser.await(event("before@127.0.0.1", "up"));
		long stoppedAt = System.nanoTime();
		this.page.close();
		assertThat(Duration.ofNanos(System.nanoTime() - stoppedAt)).as("an open page does not hold up the end")
			.isLessThan(Duration.ofSeconds(20));
		this.browser.await("#status[data-state=away]");
		this.page = startPage();
		this.browser.await("#status[data-state=live]");
		this.nodes.start("after", 0);
		this.browser.await(event("after@127.0.0.1", "up"));
		this.browser.await(node("after@127.0.0.1") + UP);
		assertThat(this.browser.eval("window.sameSinceBefore")).as("not loaded anew").isEqualTo(true);
	}

	@Test
	void theKeyboardDoesWhatTheMouseDoes() {
		this.nodes.start("left", 0);
		this.nodes.start("right", 0);
		this.browser.await(node("left@127.0.0.1") + UP);
		this.browser.await(node("right@127.0.0.1") + UP);
		this.browser.tabTo("#announce");
		this.browser.press(Keys.ENTER);
		this.browser.awaitTrue("document.querySelector('#announce').textContent === 'Announced'");
		this.browser.tabTo("#picture .node");
		String first = (String) this.browser.eval("document.activeElement.dataset.node");
		this.browser.press(Keys.ENTER);
		assertThat(this.browser.text("#details-title")).isEqualTo(first);
		this.browser.press(Keys.ARROW_RIGHT);
		String second = (String) this.browser.eval("document.activeElement.dataset.node");
		assertThat(second).isNotEqualTo(first);
		this.browser.press(Keys.SPACE);
		assertThat(this.browser.text("#details-title")).isEqualTo(second);
		assertThat(this.browser.await(node(second)).getDomAttribute("aria-pressed")).isEqualTo("true");
		this.browser.tabTo("#ask-name");
		this.browser.press("nobody@127.0.0.1", Keys.ENTER);
		this.browser.awaitTrue("document.querySelector('#why').textContent.includes('No announcement has arrived')");
		assertThat(this.browser.text("#details-title")).isEqualTo("nobody@127.0.0.1");
	}

	@Test
	void aNodeThatIsDrawnAnewKeepsTheFocus() {
		this.nodes.start("left", 0);
		this.browser.await(node("left@127.0.0.1") + UP);
		this.browser.tabTo(node("left@127.0.0.1"));
		this.nodes.start("right", 0);
		this.browser.await(node("right@127.0.0.1") + UP);
		assertThat(this.browser.eval("document.activeElement.dataset.node")).isEqualTo("left@127.0.0.1");
	}

	@Test
	void aPhoneNeedsNoScrollingToTheSide() {
		this.browser.resize(320, 640);
		String name = "long" + "-".repeat(240) + "@127.0.0.1";
		this.nodes.startNamed(name, 0, "--macula.gossip.metadata.note=" + "x".repeat(1000));
		this.browser.await(node(name) + UP);
		this.browser.await(node(name)).click();
		this.browser.awaitTrue("document.querySelector('#why').textContent.includes('It has been up since')");
		this.browser.await("#views li[data-node='" + name + "']");
		assertThat((Long) this.browser.eval("document.documentElement.scrollWidth")).isLessThanOrEqualTo(320);
	}

	@Test
	void whereNodesDisagreeThePageSaysSo() {
		ConfigurableApplicationContext other = this.nodes.start("other", 0);
		this.browser.await("#disagreements .agreement");
		LinkedNodes.service(other).getMessenger().unregister(ViewExchange.PROCESS);
		LinkedNodes.service(other)
			.getMessenger()
			.register(ViewExchange.PROCESS, (message) -> List.of("ghost@127.0.0.1"));
		this.browser.await("#disagreements [data-node='ghost@127.0.0.1']");
		assertThat(this.browser.text("#disagreements")).contains(
				"ghost@127.0.0.1 is up for other@127.0.0.1, but not for page@127.0.0.1",
				"page@127.0.0.1 is up for itself, but not for other@127.0.0.1");
		this.browser.await(".line.one-sided");
		LinkedNodes.service(other).getMessenger().unregister(ViewExchange.PROCESS);
		this.browser.awaitTrue("document.querySelector('#views').textContent.includes('does not report')");
	}

	@Test
	void whenANodeIsNotReadyShouldShowItAndStopCallingIt() {
		ConfigurableApplicationContext other = this.nodes.start("other", 0);
		this.browser.await(instance("page", "answering"));
		this.browser.await(instance("other", "answering"));
		this.browser.await("#readiness").click();
		this.browser.await(instance("page", "not-ready"));
		this.browser.awaitTrue("document.querySelector('#instances').textContent.includes(arguments[0])",
				"other@127.0.0.1 answered 2 of 2 calls");
		AvailabilityChangeEvent.publish(other, ReadinessState.REFUSING_TRAFFIC);
		this.browser.await(instance("other", "not-ready"));
		this.browser.awaitTrue("document.querySelector('#call-problems').textContent === arguments[0]",
				"No instance of 'sample' is ready.");
		assertThat(this.browser.text("#readiness")).isEqualTo("Make this node ready");
		this.browser.await("#readiness").click();
		this.browser.awaitTrue("document.querySelector('#instances').textContent.includes(arguments[0])",
				"page@127.0.0.1 answered 2 of 2 calls");
		assertThat(this.browser.text("#call-problems")).isEmpty();
		assertThat(this.browser.errors()).isEmpty();
	}

	@Test
	void whoPrefersNoMotionSeesNone() {
		this.browser.prefer("prefers-reduced-motion", "no-preference");
		String duration = "getComputedStyle(document.querySelector('#picture .node')).transitionDuration";
		assertThat(this.browser.eval(duration)).isEqualTo("0.3s");
		this.browser.prefer("prefers-reduced-motion", "reduce");
		assertThat(this.browser.eval(duration)).isEqualTo("0s");
	}

	@Test
	void thePageTakesNothingFromElsewhere() {
		List<?> loaded = (List<?>) this.browser
			.eval("performance.getEntriesByType('resource').map((each) => each.name)");
		assertThat(loaded).isNotEmpty()
			.allSatisfy((address) -> assertThat(URI.create((String) address).getPort()).isEqualTo(this.webPort));
	}

	private ConfigurableApplicationContext startPage() {
		return this.nodes.start("page", this.webPort);
	}

	private String shape(String name) {
		return this.browser.await(node(name) + " .shape").getDomAttribute("d");
	}

	private String colour(String name) {
		return (String) this.browser.eval("getComputedStyle(document.querySelector(arguments[0])).fill",
				node(name) + " .shape");
	}

	private static String node(String name) {
		return "#picture .node[data-node='" + name + "']";
	}

	private static String instance(String name, String state) {
		return "#instances li[data-node='" + name + "@127.0.0.1'][data-state=" + state + "]";
	}

	private static String event(String name, String kind) {
		return "#timeline li[data-node='" + name + "'][data-kind=" + kind + "]";
	}

}
