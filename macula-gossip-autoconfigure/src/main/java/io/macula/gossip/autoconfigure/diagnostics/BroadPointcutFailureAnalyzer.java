package io.macula.gossip.autoconfigure.diagnostics;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopConfigException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Explains that Spring cannot proxy one of the starter's beans. An aspect for an
 * application's service layer easily matches them.
 */
class BroadPointcutFailureAnalyzer extends AbstractFailureAnalyzer<AopConfigException> {

	/** The exception names the class only in its message. */
	private static final Pattern OWN_CLASS = Pattern.compile("subclass of class (io\\.macula\\.gossip\\.[\\w.$]+)");

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, AopConfigException cause) {
		Matcher type = OWN_CLASS.matcher(String.valueOf(cause.getMessage()));
		if (!type.find()) {
			return null;
		}
		return new FailureAnalysis(
				"Spring cannot create a proxy for the starter's class %s. Likely cause: the pointcut of an aspect is broad enough to match it."
					.formatted(type.group(1)),
				"Add '&& !within(io.macula.gossip..*)' to that pointcut. If it contains '||', put it in parentheses first.",
				cause);
	}

}
