package io.macula.gossip.autoconfigure.condition;

import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * The condition of {@link NotScanned}. A scan and an import pass the same arguments, so
 * only the caller tells them apart.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class OutsideComponentScan implements Condition {

	private static final String SCANNER = ClassPathScanningCandidateComponentProvider.class.getName();

	@Override
	public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
		return StackWalker.getInstance()
			.walk((frames) -> frames.noneMatch((frame) -> frame.getClassName().equals(SCANNER)));
	}

}
