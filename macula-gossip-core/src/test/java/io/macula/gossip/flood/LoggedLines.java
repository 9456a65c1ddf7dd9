package io.macula.gossip.flood;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.macula.gossip.testing.Flood;
import org.slf4j.LoggerFactory;

/**
 * Collects the log lines that a flood causes. It skips the start-up and membership lines
 * that nodes also log without a flood.
 */
final class LoggedLines extends AppenderBase<ILoggingEvent> {

	private static final Pattern USUAL = Pattern
		.compile("Cluster 'default'.* (is up|is down|is open|joined as|has left) ?.*");

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.macula.gossip");

	private final ConcurrentLinkedQueue<String> lines = new ConcurrentLinkedQueue<>();

	LoggedLines() {
		setContext(this.logger.getLoggerContext());
		start();
		this.logger.addAppender(this);
	}

	@Override
	protected void append(ILoggingEvent event) {
		String line = event.getFormattedMessage();
		if (line.contains(Flood.FAKE_NAME_PREFIX) || !USUAL.matcher(line).matches()) {
			this.lines.add(line);
		}
	}

	void begin() {
		this.lines.clear();
	}

	int count() {
		return this.lines.size();
	}

	void end() {
		this.logger.detachAppender(this);
	}

}
