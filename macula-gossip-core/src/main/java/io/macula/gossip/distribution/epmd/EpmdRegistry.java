package io.macula.gossip.distribution.epmd;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * The names registered with the embedded EPMD, and their creations. Performs no I/O.
 * Owned by the server thread.
 */
final class EpmdRegistry {

	/**
	 * Maximum number of unregistered names whose creation is remembered, as in epmd.
	 */
	static final int MAX_FORMER_NAMES = 1000;

	static final long LAST_CREATION = 0xFFFFFFFFL;

	/**
	 * The lowest creation that cannot be mistaken for a legacy one (1 to 3).
	 */
	static final long FIRST_CREATION = 4;

	private final int port;

	private final int maximum;

	private final LongSupplier random;

	private final ForeignNodes foreign;

	private final Map<String, Entry> entries = new LinkedHashMap<>();

	private final Map<String, Long> formerCreations = new LinkedHashMap<>();

	private final CachedListing names = new CachedListing(this::writeNames, System::nanoTime);

	private final CachedListing dump = new CachedListing(this::writeDump, System::nanoTime);

	/**
	 * Create an empty registry.
	 * @param port the EPMD port, which NAMES and DUMP responses include
	 * @param maximum the maximum number of names
	 * @param random supplies the creation for a name that is not remembered, from
	 * {@link #FIRST_CREATION} to {@link #LAST_CREATION}
	 */
	EpmdRegistry(int port, int maximum, LongSupplier random) {
		this.port = port;
		this.maximum = maximum;
		this.random = random;
		this.foreign = new ForeignNodes(port);
	}

	/**
	 * Register a name.
	 * @param name the name
	 * @param port the node's port
	 * @param description the node data to return from a look-up
	 * @return the creation, which differs from that of the name's previous registration,
	 * or empty if the name is in use or the registry is full
	 */
	OptionalLong register(String name, int port, byte[] description) {
		if (this.entries.containsKey(name) || this.entries.size() >= this.maximum) {
			return OptionalLong.empty();
		}
		Long former = this.formerCreations.remove(name);
		long creation = (former != null) ? next(former) : this.random.getAsLong();
		this.entries.put(name, new Entry(port, description, creation));
		changed();
		return OptionalLong.of(creation);
	}

	private static long next(long creation) {
		return (creation < LAST_CREATION) ? creation + 1 : FIRST_CREATION;
	}

	ForeignNodes foreign() {
		return this.foreign;
	}

	void unregister(String name) {
		this.foreign.unregistered(name);
		Entry entry = this.entries.remove(name);
		if (entry != null) {
			this.formerCreations.put(name, entry.creation());
			if (this.formerCreations.size() > MAX_FORMER_NAMES) {
				this.formerCreations.remove(this.formerCreations.keySet().iterator().next());
			}
			changed();
		}
	}

	private void changed() {
		this.names.changed();
		this.dump.changed();
	}

	byte @Nullable [] describe(String name) {
		Entry entry = this.entries.get(name);
		return (entry != null) ? entry.description() : null;
	}

	/**
	 * Return the NAMES response.
	 * @return a shared array, which must not be modified
	 */
	byte[] names() {
		return this.names.get();
	}

	/**
	 * Return the DUMP response.
	 * @return a shared array, which must not be modified
	 */
	byte[] dump() {
		return this.dump.get();
	}

	private byte[] writeNames() {
		StringBuilder lines = new StringBuilder();
		this.entries.forEach((name,
				entry) -> lines.append("name ").append(name).append(" at port ").append(entry.port()).append('\n'));
		return withPort(lines);
	}

	/**
	 * As in epmd, each line of a DUMP ends with a NUL. File descriptors are not
	 * available, so they are reported as -1.
	 */
	private byte[] writeDump() {
		StringBuilder lines = new StringBuilder();
		this.entries.forEach((name, entry) -> lines.append("active name     <")
			.append(name)
			.append("> at port ")
			.append(entry.port())
			.append(", fd = -1\n\0"));
		this.formerCreations.keySet()
			.forEach((name) -> lines.append("old/unused name <").append(name).append(">, port = 0, fd = -1 \n\0"));
		return withPort(lines);
	}

	private byte[] withPort(StringBuilder lines) {
		byte[] encoded = EpmdProtocol.encode(lines.toString());
		return ByteBuffer.allocate(4 + encoded.length).putInt(this.port).put(encoded).array();
	}

	private record Entry(int port, byte[] description, long creation) {

	}

}
