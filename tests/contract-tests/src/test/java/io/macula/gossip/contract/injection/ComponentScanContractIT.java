package io.macula.gossip.contract.injection;

import java.util.List;

import io.macula.gossip.contract.Cluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.ComponentScan.Filter;
import org.springframework.context.annotation.FilterType;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a component scan which covers the published modules changes nothing: the
 * application has the same beans in the same order.
 */
class ComponentScanContractIT {

	private static final String TEST_CODE = "io\\.macula\\.gossip\\.(contract|testing)\\..*";

	private final Cluster cluster = Cluster.inMemory();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@ParameterizedTest
	@ValueSource(classes = { MainClassInOurPackage.class, PlainScan.class })
	void scanShouldAddNoBean(Class<?> application) {
		assertThat(beansOf(application)).isNotEmpty().isEqualTo(beansOf(WithoutScan.class));
	}

	private List<String> beansOf(Class<?> application) {
		ApplicationContext context = this.cluster.start(application, "macula.gossip.leader.enabled=true",
				"spring.cloud.discovery.enabled=true");
		assertThat(Cluster.service(context).isRunning()).isTrue();
		return List.of(context.getBeanDefinitionNames())
			.stream()
			.filter((name) -> !name.contains("ScanContractIT"))
			.toList();
	}

	@EnableAutoConfiguration
	static class WithoutScan {

	}

	/**
	 * What {@code @SpringBootApplication} does in {@code io.macula}.
	 */
	@EnableAutoConfiguration
	@AutoConfigurationPackage(basePackages = "io.macula")
	@ComponentScan(basePackages = "io.macula", excludeFilters = { @Filter(type = FilterType.REGEX, pattern = TEST_CODE),
			@Filter(type = FilterType.CUSTOM, classes = AutoConfigurationExcludeFilter.class) })
	static class MainClassInOurPackage {

	}

	@EnableAutoConfiguration
	@ComponentScan(basePackages = "io.macula", excludeFilters = @Filter(type = FilterType.REGEX, pattern = TEST_CODE))
	static class PlainScan {

	}

}
