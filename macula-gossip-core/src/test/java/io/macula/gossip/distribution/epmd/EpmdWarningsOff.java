package io.macula.gossip.distribution.epmd;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/**
 * Turns off the embedded EPMD's warnings for a test class. Warnings are rate-limited per
 * {@link EpmdRegistry}, but a fuzz test creates a new registry for each input. The limit
 * would therefore never apply, and the test would log gigabytes.
 */
public final class EpmdWarningsOff implements BeforeAllCallback, AfterAllCallback {

	private final Logger logger = (Logger) LoggerFactory.getLogger(EmbeddedEpmd.class);

	private final Level level = this.logger.getLevel();

	@Override
	public void beforeAll(ExtensionContext context) {
		this.logger.setLevel(Level.ERROR);
	}

	@Override
	public void afterAll(ExtensionContext context) {
		this.logger.setLevel(this.level);
	}

}
