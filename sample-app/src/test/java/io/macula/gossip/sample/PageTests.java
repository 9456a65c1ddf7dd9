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
	void whenOpenedShouldEmbedTheDashboardAndAnnounceByKeyboard() {
		this.browser.awaitTrue(
				"document.querySelector('#dashboard').contentDocument.querySelector('tr.self')?.dataset.node === 'page@127.0.0.1'");
		this.browser.tabTo("#announce");
		this.browser.press(Keys.ENTER);
		this.browser.awaitTrue("document.querySelector('#announce').textContent === 'Announced'");
		assertThat(this.browser.errors()).isEmpty();
	}

	@Test
	void whenANodeNameIsMarkupShouldShowItAsText() {
		String name = "<img/src=x/onerror=window.harmed=2>@127.0.0.1";
		this.nodes.startNamed(name, 0);
		this.browser.awaitTrue("document.querySelectorAll('#views li').length === 2");
		this.browser.awaitTrue("document.querySelector('#timeline').textContent.includes(arguments[0])",
				name + " is up");
		assertThat(this.browser.eval("document.images.length")).isEqualTo(0L);
	}

	@Test
	void whenANoteIsSentShouldShowItArrivingAsTextOnAnotherNode() {
		ConfigurableApplicationContext other = this.nodes.start("other", 0);
		this.browser.await(event("other@127.0.0.1", "up"));
		this.browser.await("#note-text").sendKeys("<b>hello</b>\n");
		this.browser.awaitTrue("document.querySelector('#note-outcome').textContent.includes('1 other node')");
		this.browser.open(LinkedNodes.address(other));
		assertThat(this.browser.await(event("page@127.0.0.1", "note")).getText()).contains("sent: <b>hello</b>");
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
		assertThat(this.browser.eval("window.sameSinceBefore")).as("not loaded anew").isEqualTo(true);
	}

	@Test
	void aPhoneNeedsNoScrollingToTheSide() {
		this.browser.resize(320, 640);
		String name = "long" + "-".repeat(240) + "@127.0.0.1";
		this.nodes.startNamed(name, 0, "--macula.gossip.metadata.note=" + "x".repeat(1000));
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
	void thePageTakesNothingFromElsewhere() {
		List<?> loaded = (List<?>) this.browser
			.eval("performance.getEntriesByType('resource').map((each) => each.name)");
		assertThat(loaded).isNotEmpty()
			.allSatisfy((address) -> assertThat(URI.create((String) address).getPort()).isEqualTo(this.webPort));
	}

	private ConfigurableApplicationContext startPage() {
		return this.nodes.start("page", this.webPort);
	}

	private static String instance(String name, String state) {
		return "#instances li[data-node='" + name + "@127.0.0.1'][data-state=" + state + "]";
	}

	private static String event(String name, String kind) {
		return "#timeline li[data-node='" + name + "'][data-kind=" + kind + "]";
	}

}
