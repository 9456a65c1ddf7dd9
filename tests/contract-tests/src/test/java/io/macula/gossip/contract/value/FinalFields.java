package io.macula.gossip.contract.value;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.macula.gossip.event.ClusterEvent;
import lombok.AccessLevel;
import lombok.AllArgsConstructor;
import lombok.Getter;
import lombok.NoArgsConstructor;

import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;

/**
 * Sample values with final fields that no constructor parameter sets.
 */
public final class FinalFields {

	private FinalFields() {
	}

	static void addTo(List<Sample> samples) {
		samples.add(Sample.of(new RandomId()));
		samples.add(Sample.of(new InheritedId(), (value) -> value.text = "a"));
		samples.add(Sample.of(new CreatedAt()));
		samples.add(Sample.of(new FinalList(), (value) -> value.lines.add("a")));
		samples.add(Sample.of(new TextId()));
		samples.add(Sample.of(new CopyingGetter(), (value) -> value.ids.add(UUID.randomUUID())));
		samples.add(Sample.of(new Views(), (value) -> {
			value.count.set(7);
			value.tags.add("b");
		}));
		samples.add(Sample.of(new Derived(UUID.randomUUID(), 1_700_000_000_123L)));
		samples.add(new Sample(new EpochMillis(Instant.ofEpochMilli(1_700_000_000_123L)), new EpochMillis(),
				"It keeps the value from the receiver's constructor"));
		samples.add(new Sample(new NestedMillis(Map.of("paid", Instant.ofEpochMilli(1_700_000_000_123L))),
				new NestedMillis(), "even inside a map"));
		samples.add(Sample.of(new NestedCounts(), (value) -> {
			value.counts.put("a", new AtomicInteger(7));
			value.limit = 9;
		}));
		samples.add(Sample.of(new ConstantKind()));
		samples.add(Sample.of(new ConstantStatus()));
		samples.add(Sample.of(new CachedHash("a")));
		samples.add(Sample.of(new CatOwner(new Polymorphic.Cat(9))));
		samples.add(Sample.of(new Payer(new Polymorphic.Card("1"))));
		samples.add(Sample.of(new CardPayer(new Polymorphic.Card("1"))));
	}

	@ClusterEvent("RandomId")
	@Getter
	public static class RandomId {

		private final UUID id = UUID.randomUUID();

	}

	@ClusterEvent("InheritedId")
	public static class InheritedId extends RandomId {

		public String text;

	}

	@ClusterEvent("CreatedAt")
	@Getter
	public static class CreatedAt {

		private final OffsetDateTime at = OffsetDateTime.now(ZoneOffset.ofHours(2));

	}

	@ClusterEvent("FinalList")
	@Getter
	public static class FinalList {

		private final List<String> lines = new ArrayList<>();

	}

	@ClusterEvent("TextId")
	public static class TextId {

		private final UUID id = UUID.randomUUID();

		public String getId() {
			return this.id.toString();
		}

	}

	@ClusterEvent("Views")
	public static class Views {

		private final AtomicInteger count = new AtomicInteger();

		private final Set<String> tags = new HashSet<>();

		private final List<String> lines = List.of("a");

		public int getCount() {
			return this.count.get();
		}

		public List<String> getTags() {
			return List.copyOf(this.tags);
		}

		public int getLines() {
			return this.lines.size();
		}

	}

	@ClusterEvent("Derived")
	@Getter
	public static class Derived extends RandomId {

		private final UUID order;

		private final long millis;

		private final Object key;

		private final Map<String, Object> details;

		private final Instant at;

		@JsonCreator
		Derived(@JsonProperty("order") UUID order, @JsonProperty("millis") long millis) {
			this.order = order;
			this.millis = millis;
			this.key = order;
			this.details = Map.of("id", order, "count", 1L, "price", new BigDecimal("1.50"));
			this.at = Instant.ofEpochMilli(millis);
		}

		public long getAt() {
			return this.at.toEpochMilli();
		}

	}

	@ClusterEvent("EpochMillis")
	@NoArgsConstructor(force = true)
	@AllArgsConstructor(access = AccessLevel.PRIVATE)
	public static class EpochMillis {

		private final Instant at;

		public long getAt() {
			return this.at.toEpochMilli();
		}

	}

	@ClusterEvent("NestedMillis")
	@NoArgsConstructor(force = true)
	@AllArgsConstructor(access = AccessLevel.PRIVATE)
	public static class NestedMillis {

		private final Map<String, Instant> times;

		public Map<String, Long> getTimes() {
			return Map.of("paid", this.times.get("paid").toEpochMilli());
		}

	}

	@ClusterEvent("NestedCounts")
	public static class NestedCounts {

		private final Map<String, AtomicInteger> counts = new HashMap<>();

		public int limit;

		public Map<String, Integer> getCounts() {
			return Map.of("a", Math.min(this.limit, this.counts.get("a").get()));
		}

	}

	public interface Kind {

	}

	public enum Kinds implements Kind {

		ORDER

	}

	@ClusterEvent("ConstantKind")
	@Getter
	public static class ConstantKind {

		private final Kind kind = Kinds.ORDER;

	}

	@ClusterEvent("ConstantStatus")
	@Getter
	public static class ConstantStatus {

		private final HttpStatusCode status = HttpStatus.OK;

	}

	@ClusterEvent("CachedHash")
	public static class CachedHash {

		@Getter
		private final String text;

		private final int hash;

		@JsonCreator
		CachedHash(@JsonProperty("text") String text) {
			this.text = text;
			this.hash = text.hashCode();
		}

	}

	@Getter
	@AllArgsConstructor
	public static class Owner extends RandomId {

		private final Polymorphic.Pet pet;

	}

	@ClusterEvent("CatOwner")
	public static class CatOwner extends Owner {

		CatOwner() {
			this(null);
		}

		private CatOwner(Polymorphic.Cat cat) {
			super(cat);
		}

		@Override
		public Polymorphic.Cat getPet() {
			return (Polymorphic.Cat) super.getPet();
		}

	}

	@ClusterEvent("Payer")
	@Getter
	@NoArgsConstructor(force = true)
	@AllArgsConstructor(access = AccessLevel.PRIVATE)
	public static class Payer extends RandomId {

		private final Polymorphic.Pay pay;

	}

	@ClusterEvent("CardPayer")
	public static class CardPayer extends Payer {

		CardPayer() {
		}

		private CardPayer(Polymorphic.Card card) {
			super(card);
		}

		@Override
		public Polymorphic.Card getPay() {
			return (Polymorphic.Card) super.getPay();
		}

	}

	@ClusterEvent("CopyingGetter")
	public static class CopyingGetter {

		private final Collection<UUID> ids = new ArrayList<>();

		public List<String> getIds() {
			return this.ids.stream().map(UUID::toString).toList();
		}

	}

}
