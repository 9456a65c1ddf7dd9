package io.macula.gossip.sampletests;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;

import io.macula.gossip.testing.Chromium;
import org.awaitility.Awaitility;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/**
 * A headless browser that can reach only this machine.
 */
public final class Browser implements AutoCloseable {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	/**
	 * The logger is turned off, because Selenium warns about an unknown DevTools version
	 * at each start. This field prevents the logger from being garbage collected, which
	 * would reset its level.
	 */
	private static final Logger devTools = Logger.getLogger("org.openqa.selenium.devtools");

	static {
		devTools.setLevel(Level.OFF);
	}

	private final ChromeDriver driver;

	public Browser() {
		LoggingPreferences logged = new LoggingPreferences();
		logged.enable(LogType.BROWSER, Level.SEVERE);
		ChromeOptions options = new ChromeOptions();
		options.setBinary(Chromium.browser().toString());
		options.setCapability("goog:loggingPrefs", logged);
		options.addArguments("--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--no-first-run",
				"--disable-background-networking", "--disable-sync", "--disable-component-update",
				"--disable-default-apps", "--disable-features=MediaRouter,DialMediaRouteProvider",
				"--host-resolver-rules=MAP * ~NOTFOUND,EXCLUDE 127.0.0.1", "--hide-scrollbars");
		this.driver = new ChromeDriver(
				new ChromeDriverService.Builder().usingDriverExecutable(Chromium.driver().toFile())
					.withEnvironment(Map.of("LANGUAGE", "en_GB"))
					.build(),
				options);
	}

	public void open(String address) {
		this.driver.get(address);
	}

	/**
	 * Set the viewport size, in CSS pixels.
	 */
	public void resize(int width, int height) {
		this.driver.executeCdpCommand("Emulation.setDeviceMetricsOverride",
				Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
	}

	/**
	 * Emulate a media feature, such as {@code prefers-color-scheme}.
	 */
	public void prefer(String feature, String value) {
		this.driver.executeCdpCommand("Emulation.setEmulatedMedia",
				Map.of("features", List.of(Map.of("name", feature, "value", value))));
	}

	/**
	 * Return the value of a JavaScript expression.
	 */
	public Object eval(String expression, Object... arguments) {
		return this.driver.executeScript("return " + expression, arguments);
	}

	public void run(String script, Object... arguments) {
		this.driver.executeScript(script, arguments);
	}

	public WebElement await(String selector) {
		awaitTrue("document.querySelector(arguments[0]) !== null", selector);
		return this.driver.findElement(By.cssSelector(selector));
	}

	public void awaitTrue(String expression, Object... arguments) {
		Awaitility.await(expression + List.of(arguments))
			.atMost(TIMEOUT)
			.pollInterval(Duration.ofMillis(50))
			.until(() -> Boolean.TRUE.equals(eval(expression, arguments)));
	}

	public String text(String selector) {
		return this.driver.findElement(By.cssSelector(selector)).getText();
	}

	/**
	 * Send key presses to the element that has the focus.
	 */
	public void press(CharSequence... keys) {
		this.driver.switchTo().activeElement().sendKeys(keys);
	}

	public void doubleClick(String selector) {
		// The pause lets the request of the first click end before the second
		WebElement target = await(selector);
		for (int count = 1; count <= 2; count++) {
			Rectangle box = target.getRect();
			for (String type : List.of("mousePressed", "mouseReleased")) {
				this.driver.executeCdpCommand("Input.dispatchMouseEvent", Map.of("type", type, "x",
						box.x + box.width / 2, "y", box.y + box.height / 2, "button", "left", "clickCount", count));
			}
			Awaitility.await().during(Duration.ofMillis(200)).until(() -> true);
		}
	}

	/**
	 * Press Tab until the element that matches the CSS selector has the focus.
	 */
	public void tabTo(String selector) {
		for (int i = 0; i < 30; i++) {
			press(Keys.TAB);
			if (Boolean.TRUE.equals(eval("document.activeElement.matches(arguments[0])", selector))) {
				return;
			}
		}
		throw new AssertionError("Pressing Tab 30 times did not move the focus to " + selector);
	}

	/**
	 * Return the console errors since the last call.
	 */
	public List<String> errors() {
		return this.driver.manage().logs().get(LogType.BROWSER).getAll().stream().map(LogEntry::getMessage).toList();
	}

	/**
	 * Return what the window shows, as a PNG.
	 */
	public byte[] screenshot() {
		return this.driver.getScreenshotAs(OutputType.BYTES);
	}

	@Override
	public void close() {
		this.driver.quit();
	}

}
