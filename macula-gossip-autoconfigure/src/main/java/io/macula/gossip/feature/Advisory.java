package io.macula.gossip.feature;

import java.lang.annotation.AnnotationFormatError;
import java.util.List;
import java.util.concurrent.Callable;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.PlaceholderResolutionException;

/**
 * Runs the checks that only warn, so that none can fail the application. Validation that
 * must stop start-up does not belong here.
 */
public final class Advisory {

	private static final Log logger = LogFactory.getLog(Advisory.class);

	private Advisory() {
	}

	/**
	 * Run a check that reports its findings itself.
	 * @param subject what is checked, for the DEBUG line about a failure
	 */
	public static void check(String subject, Runnable check) {
		find(subject, () -> {
			check.run();
			return List.of();
		});
	}

	/**
	 * Return the findings of a check, or none if it fails.
	 * @param subject what is checked, for the DEBUG line about a failure
	 */
	public static <T> List<T> find(String subject, Callable<List<T>> check) {
		try {
			return check.call();
		}
		catch (Exception | LinkageError | AnnotationFormatError | StackOverflowError ex) {
			logFailure(subject, ex);
			return List.of();
		}
	}

	/**
	 * The exception for a placeholder quotes the value, which may be a key. So may the
	 * exceptions that wrap it.
	 */
	private static void logFailure(String subject, Throwable failure) {
		if (NestedExceptionUtils.getMostSpecificCause(failure) instanceof PlaceholderResolutionException) {
			logger.debug("Failed to check " + subject + ", because a placeholder cannot be resolved");
		}
		else {
			logger.debug("Failed to check " + subject, failure);
		}
	}

}
