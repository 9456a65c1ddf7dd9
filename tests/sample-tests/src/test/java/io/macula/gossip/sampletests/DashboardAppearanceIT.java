package io.macula.gossip.sampletests;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageOutputStream;

import io.macula.gossip.testing.BeamNode;
import io.macula.gossip.testing.Chromium;
import io.macula.gossip.testing.Requires;
import io.macula.gossip.testing.RequiresBeam;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the dashboard's colour contrast and takes the README's screenshots. The
 * screenshots are written to {@code target/images}, and to the directory in the system
 * property {@value #IMAGES}.
 */
@Requires(Chromium.class)
@Timeout(120)
@Tag("slow")
class DashboardAppearanceIT {

	private static final String IMAGES = "gossip.test.images";

	private static final int MAX_BYTES = 200_000;

	private final LinkedNodes nodes = new LinkedNodes();

	private Browser browser;

	@BeforeEach
	void open() {
		this.browser = new Browser();
	}

	@AfterEach
	void close() {
		this.browser.close();
		this.nodes.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "light", "dark" })
	void coloursShouldMeetWcagContrast(String scheme) {
		this.browser.prefer("prefers-color-scheme", scheme);
		this.browser.open(LinkedNodes.address(this.nodes.start("page", 0)) + "actuator/gossipdashboard");
		for (String background : List.of("--page", "--card")) {
			for (String text : List.of("--text", "--quiet", "--down")) {
				assertThat(contrast(text, background))
					.as("contrast ratio of the text colour %s on the background colour %s", text, background)
					.isGreaterThanOrEqualTo(4.5);
			}
		}
		for (String colour : List.of("--self", "--up", "--suspected", "--down")) {
			assertThat(contrast("--on-colour", colour)).as("contrast ratio of text on the status colour %s", colour)
				.isGreaterThanOrEqualTo(4.5);
			assertThat(contrast(colour, "--card"))
				.as("contrast ratio of the status colour %s on the card background", colour)
				.isGreaterThanOrEqualTo(3);
		}
		assertThat(contrast("--border", "--card")).isGreaterThanOrEqualTo(3);
	}

	@Test
	@RequiresBeam
	void screenshotsOfAJavaAndErlangClusterShouldBeSmallEnoughForTheRepository() throws Exception {
		ConfigurableApplicationContext page = start("orders-1", "2.4.0", "a");
		start("orders-2", "2.4.1", "b");
		AvailabilityChangeEvent.publish(start("billing-1", "1.9.1", "a"), ReadinessState.REFUSING_TRAFFIC);
		start("billing-2", "1.9.1", "b");
		ConfigurableApplicationContext invoices = start("invoices-1", "3.0.2", "a");
		try (BeamNode beam = BeamNode.start(this.nodes.epmdPort(), "-name", "prices@127.0.0.1")) {
			assertThat(beam.eval("net_kernel:connect_node('orders-1@127.0.0.1')")).isEqualTo("true");
			this.browser.prefer("prefers-color-scheme", "light");
			this.browser.resize(1100, 700);
			this.browser.open(LinkedNodes.address(page) + "actuator/gossipdashboard");
			this.browser.awaitTrue("document.querySelectorAll('#instances tr').length === 6");
			invoices.close();
			this.browser.awaitTrue("document.querySelector('#left').textContent.includes('invoices-1')");
			this.browser.awaitTrue("document.querySelector('#instances').textContent.split('leader').length === 3");
			takeScreenshot("page-light.png");
			this.browser.prefer("prefers-color-scheme", "dark");
			this.browser.resize(390, 844);
			this.browser.run("scrollTo(0, 0)");
			takeScreenshot("page-dark-phone.png");
		}
	}

	private ConfigurableApplicationContext start(String name, String version, String zone) {
		return this.nodes.start(name, 0, "--spring.application.name=" + name.substring(0, name.indexOf('-')),
				"--macula.gossip.metadata.version=" + version, "--macula.gossip.metadata.zone=zone-" + zone);
	}

	private void takeScreenshot(String name) throws Exception {
		// Wait for animations to finish
		this.browser.awaitTrue("document.getAnimations().every((each) => each.playState === 'finished')");
		byte[] image = compress(this.browser.screenshot());
		write(Path.of("target/images"), name, image);
		assertThat(image.length).as("size of the screenshot %s in bytes", name).isBetween(1000, MAX_BYTES);
		String images = System.getProperty(IMAGES);
		if (images != null) {
			write(Path.of(images), name, image);
		}
	}

	/**
	 * Re-encode a PNG screenshot with maximum compression.
	 */
	private static byte[] compress(byte[] png) throws IOException {
		ImageWriter writer = ImageIO.getImageWritersByFormatName("png").next();
		ImageWriteParam bestCompression = writer.getDefaultWriteParam();
		bestCompression.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
		bestCompression.setCompressionQuality(0);
		ByteArrayOutputStream compressed = new ByteArrayOutputStream();
		try (ImageOutputStream output = ImageIO.createImageOutputStream(compressed)) {
			writer.setOutput(output);
			writer.write(null, new IIOImage(ImageIO.read(new ByteArrayInputStream(png)), null, null), bestCompression);
		}
		writer.dispose();
		return compressed.toByteArray();
	}

	private static void write(Path directory, String name, byte[] image) throws Exception {
		Files.createDirectories(directory);
		Files.write(directory.resolve(name), image);
	}

	/**
	 * Return the WCAG 2 contrast ratio of two colours, from 1 to 21.
	 */
	private double contrast(String one, String other) {
		double first = luminance(one);
		double second = luminance(other);
		return (Math.max(first, second) + 0.05) / (Math.min(first, second) + 0.05);
	}

	private double luminance(String property) {
		String colour = (String) this.browser
			.eval("getComputedStyle(document.documentElement).getPropertyValue(arguments[0])", property);
		int rgb = Integer.parseInt(colour.strip().substring(1), 16);
		return 0.2126 * linear(rgb >> 16) + 0.7152 * linear(rgb >> 8) + 0.0722 * linear(rgb);
	}

	private static double linear(int component) {
		double value = (component & 0xff) / 255.0;
		return (value <= 0.04045) ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4);
	}

}
