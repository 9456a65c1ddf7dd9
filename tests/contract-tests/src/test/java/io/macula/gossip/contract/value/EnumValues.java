package io.macula.gossip.contract.value;

import java.time.Month;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.macula.gossip.event.ClusterEvent;

/**
 * Sample enums that Jackson 2 and 3 write differently, and the manual's remedies.
 */
public final class EnumValues {

	private EnumValues() {
	}

	static void addTo(List<Sample> samples) {
		samples.add(Sample.of(new PlainMonth(Month.MARCH)));
		samples.add(Sample.of(new December(Month.DECEMBER)));
		samples.add(Sample.of(new MonthKeys(Map.of(Month.MARCH, 1))));
		samples.add(Sample.of(new OwnToString(Status.PAID)));
		samples.add(Sample.of(new OwnToStringKeys(Map.of(Status.PAID, 1))));
		samples.add(Sample.of(new NamedConstants(NamedStatus.PAID)));
		samples.add(Sample.of(new NamedKeys(Map.of(NamedStatus.PAID, 1))));
	}

	public enum Status {

		PAID;

		@Override
		public String toString() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

	public enum NamedStatus {

		@JsonProperty("PAID")
		PAID;

		@Override
		public String toString() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

	@ClusterEvent("PlainMonth")
	public record PlainMonth(Month month) {
	}

	@ClusterEvent("December")
	public record December(Month month) {
	}

	@ClusterEvent("MonthKeys")
	public record MonthKeys(Map<Month, Integer> sales) {
	}

	@ClusterEvent("OwnToString")
	public record OwnToString(Status status) {
	}

	@ClusterEvent("OwnToStringKeys")
	public record OwnToStringKeys(Map<Status, Integer> counts) {
	}

	@ClusterEvent("NamedConstants")
	public record NamedConstants(NamedStatus status) {
	}

	@ClusterEvent("NamedKeys")
	public record NamedKeys(Map<NamedStatus, Integer> counts) {
	}

}
