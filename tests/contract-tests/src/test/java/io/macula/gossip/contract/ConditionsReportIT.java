package io.macula.gossip.contract;

import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that Spring Boot's conditions report names the property that disabled a feature.
 */
class ConditionsReportIT {

	@Test
	void conditionsReportShouldNameThePropertyOfADisabledFeature() {
		try (Cluster cluster = Cluster.inMemory()) {
			ConditionEvaluationReport report = ConditionEvaluationReport.get(
					cluster
						.start(Application.class, "spring.cloud.discovery.enabled=true",
								"macula.gossip.discovery.enabled=false")
						.getBeanFactory());
			assertThat(report.getUnconditionalClasses())
				.noneMatch((name) -> name.endsWith("GossipCacheAutoConfiguration"));
			assertThat(report.getConditionAndOutcomesBySource()
				.values()
				.stream()
				.flatMap(ConditionEvaluationReport.ConditionAndOutcomes::stream)
				.map(ConditionEvaluationReport.ConditionAndOutcome::getOutcome)
				.filter((outcome) -> !outcome.isMatch())
				.map(ConditionOutcome::getMessage)
				.collect(Collectors.joining())).contains("macula.gossip.cache.names", "macula.gossip.leader.enabled",
						"macula.gossip.discovery.enabled");
		}
	}

	@EnableAutoConfiguration
	static class Application {

	}

}
