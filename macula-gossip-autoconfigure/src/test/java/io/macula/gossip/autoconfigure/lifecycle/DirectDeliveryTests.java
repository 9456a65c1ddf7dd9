package io.macula.gossip.autoconfigure.lifecycle;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.mockito.MockedStatic;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.OverridingClassLoader;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mockStatic;

class DirectDeliveryTests {

	@Test
	void eventsShouldStillBeDeliveredWhenSpringInternalsAreUnavailable() throws Exception {
		Class<?> delivery;
		ClassLoader loader = new OverridingClassLoader(getClass().getClassLoader()) {

			@Override
			protected boolean isEligibleForOverriding(String name) {
				return name.startsWith(DirectDelivery.class.getName());
			}

		};
		try (MockedStatic<ReflectionUtils> findsNothing = mockStatic(ReflectionUtils.class)) {
			delivery = Class.forName(DirectDelivery.class.getName(), true, loader);
		}
		try (GenericApplicationContext context = new GenericApplicationContext()) {
			context.refresh();
			List<ApplicationEvent> received = new ArrayList<>();
			context.addApplicationListener(received::add);
			ApplicationEvent event = new PayloadApplicationEvent<>(this, "text");
			ReflectionTestUtils.<List<Runnable>>invokeMethod(delivery, "calls", context, event).forEach(Runnable::run);
			assertThat(received).containsExactly(event);
		}
	}

}
