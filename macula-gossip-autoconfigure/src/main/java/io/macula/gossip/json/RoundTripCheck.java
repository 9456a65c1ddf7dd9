package io.macula.gossip.json;

import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.support.CheckingConverter;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/**
 * Reads the first value of each type back from its JSON, and warns if the copy differs. A
 * field that is {@code null}, 0, {@code false} or empty proves nothing, so the check is
 * repeated for the first value that sets it. Thread-safe.
 */
final class RoundTripCheck implements CheckingConverter {

	private static final Log logger = LogFactory.getLog(GossipMessageConverter.class);

	/** The rest of Jackson's message may contain values. */
	private static final Pattern NO_CONSTRUCTOR = Pattern.compile("Cannot construct instance of `[\\w.$]+`");

	private final DataFields fields;

	private final Function<Object, byte[]> writer;

	private final Reader reader;

	private final Map<Class<?>, Progress> types = new ConcurrentHashMap<>();

	RoundTripCheck(DataFields fields, Function<Object, byte[]> writer, Reader reader) {
		this.fields = fields;
		this.writer = writer;
		this.reader = reader;
	}

	@Override
	public void check(Object value, byte[] json) {
		Progress progress = this.types.computeIfAbsent(value.getClass(), Progress::new);
		try {
			if (progress.isNews(value)) {
				check(value, json, progress);
			}
		}
		catch (RuntimeException | LinkageError | StackOverflowError ex) {
			progress.pending = List.of();
			logger.debug("Failed to check " + value.getClass().getName(), ex);
		}
	}

	private synchronized void check(Object value, byte[] json, Progress progress) {
		if (!progress.isNews(value)) {
			return;
		}
		Object copy;
		try {
			copy = Objects.requireNonNull(this.reader.read(json, ResolvableType.forInstance(value).getType()));
		}
		catch (RuntimeException ex) {
			progress.pending = List.of();
			warnOfUnreadable(value.getClass(), ex);
			return;
		}
		// Getters may fill caches, as they have in the original
		this.writer.apply(copy);
		ValueComparison comparison = new ValueComparison(this.fields, this.writer);
		comparison.compare(value, copy, List.of());
		progress.record(value, comparison);
		if (progress.reported.addAll(comparison.changed())) {
			logger.warn(
					"%s does not arrive whole on other nodes: the fields %s change in its JSON. Annotate them with @JsonProperty, use a record, or add Lombok's @Jacksonized. Mark a field that need not travel with @JsonIgnore."
						.formatted(value.getClass().getTypeName(), names(comparison.changed())));
		}
	}

	private static void warnOfUnreadable(Class<?> type, RuntimeException failure) {
		String cause = NO_CONSTRUCTOR.matcher(String.valueOf(failure.getMessage()))
			.results()
			.map(MatchResult::group)
			.findFirst()
			.orElse(NestedExceptionUtils.getMostSpecificCause(failure).getClass().getSimpleName());
		// The receiver knows the type arguments, and may succeed with them
		if (type.getTypeParameters().length == 0 || cause.contains(type.getName() + "`")) {
			logger.warn(
					"%s cannot be read from its own JSON (%s), so nodes that declare this type drop it. For its fields %s, add a no-argument constructor or a @JsonCreator, use a record, or add Lombok's @Jacksonized."
						.formatted(type.getTypeName(), cause, names(DataFields.find(type, Set.of()))));
		}
	}

	private static List<String> names(Collection<Field> fields) {
		return fields.stream()
			.map((field) -> field.getDeclaringClass().getSimpleName() + "." + field.getName())
			.toList();
	}

	interface Reader {

		@Nullable Object read(byte[] json, Type type);

	}

	/**
	 * What is known of one type. Changed under the check's lock.
	 */
	private static final class Progress {

		private final Set<Field> checked = new HashSet<>();

		private final Set<Field> reported = new HashSet<>();

		/**
		 * The paths to the fields that have had no value yet. The empty path is the value
		 * itself.
		 */
		private volatile List<List<Field>> pending;

		Progress(Class<?> type) {
			this.pending = (type.getName().startsWith("java.") || Enum.class.isAssignableFrom(type)) ? List.of()
					: List.of(List.of());
		}

		boolean isNews(Object value) {
			for (List<Field> path : this.pending) {
				if (isSet(value, path, 0)) {
					return true;
				}
			}
			return false;
		}

		void record(Object value, ValueComparison comparison) {
			this.checked.addAll(comparison.set());
			this.pending = Stream.concat(this.pending.stream(), comparison.unset().values().stream())
				.filter((path) -> !isSet(value, path, 0) && !this.checked.contains(path.get(path.size() - 1)))
				.distinct()
				.toList();
		}

		private static boolean isSet(@Nullable Object value, List<Field> path, int index) {
			if (value == null || index == path.size()) {
				return !ValueComparison.isUnset(value);
			}
			Field field = path.get(index);
			if (field.getDeclaringClass().isInstance(value)) {
				return isSet(ReflectionUtils.getField(field, value), path, index + 1);
			}
			Collection<?> elements = ValueComparison.elements(value);
			return elements != null && elements.stream()
				.limit(ValueComparison.MAX_ELEMENTS)
				.anyMatch((element) -> isSet(element, path, index));
		}

	}

}
