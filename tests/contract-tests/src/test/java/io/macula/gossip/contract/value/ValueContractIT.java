package io.macula.gossip.contract.value;

import java.time.DayOfWeek;
import java.time.ZonedDateTime;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.contract.Cluster;
import io.macula.gossip.contract.Warnings;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.event.ClusterEventPublisher;
import io.macula.gossip.event.ClusterEventsMissedEvent;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs {@link AbstractValueContract} with Spring Boot's mapper.
 */
class ValueContractIT extends AbstractValueContract {

	ValueContractIT() {
		super(null);
	}

	@Test
	void whenTheMapperHasATimeZoneShouldReadTimesInThatZone() throws InterruptedException {
		try (Cluster cluster = Cluster.inMemory()) {
			ApplicationContext context = cluster.start(Route.Application.class,
					"spring.jackson.time-zone=Europe/Athens");
			Object value = new JdkValues.ZonedRegion(ZonedDateTime.parse("2026-03-01T00:30+02:00[Europe/Athens]"));
			assertThat(Route.MESSAGE.send(value, value.getClass(), context, context)).isEqualTo(value);
			Object instant = SensitiveValues.instantWithAPattern();
			assertThat(Route.MESSAGE.send(instant, instant.getClass(), context, context)).isEqualTo(instant);
		}
	}

	@Test
	void mapperWithADateFormatShouldAlsoReadIsoDates() throws InterruptedException {
		try (Cluster cluster = Cluster.inMemory()) {
			ApplicationContext iso = cluster.start(Route.Application.class);
			ApplicationContext formatted = cluster.start(Route.Application.class,
					"spring.jackson.date-format=yyyy-MM-dd");
			Date exact = new Date(1_772_317_800_123L);
			assertThat(Route.MESSAGE.send(exact, Date.class, iso, formatted)).isEqualTo(exact);
			assertThat(Route.MESSAGE.send(exact, Date.class, formatted, iso)).isEqualTo(exact);
		}
	}

	@Test
	void eventThatTheReceiverCannotReadShouldBeReportedAsMissed() {
		try (Cluster cluster = Cluster.inMemory()) {
			List<Long> missed = new CopyOnWriteArrayList<>();
			ApplicationContext sender = cluster.start(Route.Application.class, cluster::control);
			ConfigurableApplicationContext receiver = cluster.start(Route.Application.class, cluster::control);
			receiver.getBean(ClusterEventPublisher.class).register(OldDay.class);
			receiver.addApplicationListener((event) -> {
				if (event instanceof ClusterEventsMissedEvent loss) {
					missed.add(loss.getCount());
				}
			});
			sender.getBean(ClusterEventPublisher.class).publish(new NewDay("HOLIDAY")).join();
			cluster.settle();
			assertThat(missed).containsExactly(1L);
		}
	}

	@Test
	void serializationWarningShouldNameTheAffectedPropertyAndTheFix(CapturedOutput output) throws InterruptedException {
		try (Cluster cluster = Cluster.inMemory()) {
			ApplicationContext context = cluster.start(Route.Application.class);
			int start = output.length();
			for (Object value : List.of(new Polymorphic.Paid("a", null), new Records.RecordKeys(null),
					new Polymorphic.Bounded<>(new Polymorphic.Card("1")))) {
				Route.MESSAGE.send(value, Object.class, context, context);
			}
			assertThat(Warnings.in(output.toString().substring(start))).satisfiesExactly(
					(line) -> assertThat(line).contains("if 'pay' has a value", "@JsonTypeInfo"),
					(line) -> assertThat(line).contains("if 'stock' has a value", "@JsonValue"));
		}
	}

	@ClusterEvent("day")
	record OldDay(DayOfWeek day) {
	}

	@ClusterEvent("day")
	record NewDay(String day) {
	}

}
