package io.macula.gossip.contract.value;

import java.time.ZonedDateTime;
import java.util.List;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@link AbstractValueContract} with Spring Boot's mapper.
 */
class ValueContractTests extends AbstractValueContract {

	ValueContractTests() {
		super(null);
	}

	@Test
	void whenTheMapperHasATimeZoneShouldReadTimesInThatZone() throws InterruptedException {
		try (Cluster cluster = Cluster.inMemory()) {
			ApplicationContext context = cluster.start(Route.Application.class,
					"spring.jackson.time-zone=Europe/Athens");
			Object value = new JdkValues.ZonedRegion(ZonedDateTime.parse("2026-03-01T00:30+02:00[Europe/Athens]"));
			assertThat(Route.MESSAGE.send(value, value.getClass(), context, context)).isEqualTo(value);
		}
	}

	@Test
	void serializationWarningShouldNameTheAffectedPropertyAndTheFix(CapturedOutput output) throws InterruptedException {
		try (Cluster cluster = Cluster.inMemory()) {
			ApplicationContext context = cluster.start(Route.Application.class);
			int start = output.length();
			for (Object value : List.of(new Polymorphic.Paid("a", null), new Records.RecordKeys(null),
					new Beans.NestedIsPaid(null), new Polymorphic.Bounded<>(new Polymorphic.Card("1")))) {
				Route.MESSAGE.send(value, Object.class, context, context);
			}
			assertThat(Warnings.in(output.toString().substring(start))).satisfiesExactly(
					(line) -> assertThat(line).contains("if 'pay' has a value", "@JsonTypeInfo"),
					(line) -> assertThat(line).contains("if 'stock' has a value", "@JsonValue"),
					(line) -> assertThat(line).contains("if 'invoices' has a value", "IsPaid.isPaid", "@JsonProperty"));
		}
	}

}
