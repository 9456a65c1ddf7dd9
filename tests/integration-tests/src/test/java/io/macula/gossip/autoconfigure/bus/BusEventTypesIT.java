package io.macula.gossip.autoconfigure.bus;

import java.io.IOException;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.jackson.RemoteApplicationEventScan;
import org.springframework.context.annotation.ConfigurationClassPostProcessor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link BusEventTypes}, which reads a bean definition of Spring Cloud Bus.
 */
class BusEventTypesIT {

	@Test
	void eventInAPackageOfRemoteApplicationEventScanShouldBeFound() throws IOException {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.registerBeanDefinition("scanning", new RootBeanDefinition(Scanning.class));
		new ConfigurationClassPostProcessor().postProcessBeanDefinitionRegistry(beans);
		assertThat(BusEventTypes.of(beans)).contains(Reindex.class);
	}

	@RemoteApplicationEventScan(basePackageClasses = Reindex.class)
	static class Scanning {

	}

	static class Reindex extends RemoteApplicationEvent {

	}

}
