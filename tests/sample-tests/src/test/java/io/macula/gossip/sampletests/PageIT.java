package io.macula.gossip.sampletests;

import java.util.List;

import io.macula.gossip.testing.Chromium;
import io.macula.gossip.testing.Requires;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.openqa.selenium.Keys;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the sample's home page in a browser, with two instances.
 */
@Requires(Chromium.class)
@Tag("slow")
@Timeout(120)
class PageIT {

	private static final String MARKUP_NAME = "<img/src=x>" + "-".repeat(60) + "@127.0.0.1";

	private final LinkedNodes nodes = new LinkedNodes();

	private Browser browser;

	@BeforeEach
	void launch() {
		this.browser = new Browser();
	}

	@AfterEach
	void close() {
		this.browser.close();
		this.nodes.close();
	}

	@Test
	void samplePageShouldShowTheActivityOfBothInstances() {
		ConfigurableApplicationContext first = this.nodes.start("first", 0);
		this.browser.resize(320, 640);
		this.browser.open(LinkedNodes.address(first));
		awaitText("#job", "The leader is first@127.0.0.1");

		ConfigurableApplicationContext second = this.nodes.startNamed(MARKUP_NAME, 0);
		awaitText("#changes", MARKUP_NAME + " is up");
		awaitText("#calls", MARKUP_NAME + " answered 2 of 4");
		this.browser.await("#note-text").sendKeys("<b>Hello</b>", Keys.ENTER);
		awaitText("#notes", "<b>Hello</b>");
		assertThat(this.browser.eval("document.querySelectorAll('img, b').length")).isEqualTo(0L);
		assertThat((Long) this.browser.eval("document.documentElement.scrollWidth")).isLessThanOrEqualTo(320);

		this.browser.open(LinkedNodes.address(second));
		awaitText("#notes", "first@127.0.0.1: <b>Hello</b>");
		awaitText("#job", "has run the job 0 times");
		String cached = LinkedNodes.price(first);
		this.browser.await("#evict").click();
		Awaitility.await().untilAsserted(() -> assertThat(LinkedNodes.price(first)).isNotEqualTo(cached));

		first.close();
		awaitText("#changes", "first@127.0.0.1 is down: it has stopped");
		awaitText("#job", "The leader is " + MARKUP_NAME);
		assertThat(this.browser.await("#dashboard").getDomProperty("href")).endsWith("/actuator/gossipdashboard");
		assertThat(this.browser.errors()).isEmpty();

		second.close();
		awaitText("#members", "not available");
	}

	@Test
	void pageShouldSendANoteOnceAndSayWhatIsWrong() {
		ConfigurableApplicationContext page = this.nodes.start("page", 0, "--macula.gossip.leader.enabled=false");
		this.browser.open(LinkedNodes.address(page));
		awaitText("#job", "The leader is turned off");
		this.browser.await("#note-text").sendKeys("Once");
		this.browser.run("const button = document.querySelector('#note button'); button.click(); button.click()");
		awaitText("#notes", "Once");
		this.browser.await("#note-text").sendKeys("Next", Keys.ENTER);
		awaitText("#notes", "Next");
		assertThat(this.browser.text("#notes")).containsOnlyOnce("Once");
		page.close();
		this.browser.await("#evict").click();
		awaitText("#evict-error", "not responding");
		this.browser.awaitTrue("document.querySelector('#evict-error').textContent === ''");
	}

	@Test
	void noteShouldBeSentOrStayInTheField() {
		ConfigurableApplicationContext page = openAndRecordPosts();
		this.browser.run("window.mayPost = new Promise((resolve) => { window.release = resolve; })");
		this.browser.await("#note-text").sendKeys("First", Keys.ENTER, "Second", Keys.ENTER, "Unfinished");
		this.browser.run("window.release()");
		awaitText("#notes", "First");
		awaitText("#notes", "Second");
		assertThat(this.browser.await("#note-text").getDomProperty("value")).isEqualTo("Unfinished");
		page.close();
		this.browser.await("#note-text").sendKeys(Keys.ENTER);
		awaitText("#note-error", "not responding");
		assertThat(this.browser.await("#note-text").getDomProperty("value")).isEqualTo("Unfinished");
		this.browser.run("window.mayPost = new Promise((resolve) => { window.release = resolve; })");
		this.browser.await("#note-text").sendKeys(Keys.ENTER, "Last", Keys.ENTER);
		this.browser.run("window.release()");
		awaitText("#note-error", "\"Last\" may have been sent");
		assertThat(this.browser.await("#note-text").getDomProperty("value")).isIn("Unfinished", "Last");
	}

	@Test
	void doubleClickShouldSendOneRequestAndShowNoValidationMessage() {
		openAndRecordPosts();
		this.browser.run("document.addEventListener('invalid', () => window.posts.push('invalid'), true)");
		this.browser.await("#note-text").sendKeys("Once");
		this.browser.doubleClick("#note button");
		this.browser.doubleClick("#evict");
		assertThat(this.browser.eval("window.posts")).isEqualTo(List.of("cluster/notes", "cluster/price/eviction"));
	}

	private ConfigurableApplicationContext openAndRecordPosts() {
		ConfigurableApplicationContext page = this.nodes.start("page", 0);
		this.browser.resize(1280, 1200);
		this.browser.open(LinkedNodes.address(page));
		awaitText("#calls", "answered");
		awaitText("#job", "The leader is");
		this.browser.run("""
				const original = fetch;
				window.posts = [];
				window.fetch = async (path, options) => {
					if (options.method === 'POST') {
						window.posts.push(path);
						await window.mayPost;
					}
					return original(path, options);
				};""");
		return page;
	}

	private void awaitText(String selector, String text) {
		this.browser.awaitTrue("document.querySelector(arguments[0]).textContent.includes(arguments[1])", selector,
				text);
	}

}
