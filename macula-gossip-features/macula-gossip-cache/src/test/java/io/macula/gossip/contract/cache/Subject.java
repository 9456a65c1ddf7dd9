package io.macula.gossip.contract.cache;

import java.util.List;
import java.util.stream.Stream;

/**
 * A cache under test. The cache and its cache manager are both named after the result of
 * {@code toString()}.
 */
record Subject(Store store, Option option, boolean direct) {

	static List<Subject> all(boolean direct) {
		return Stream.of(Store.values())
			.flatMap((store) -> store.options.stream().map((option) -> new Subject(store, option, direct)))
			.toList();
	}

	boolean hasWriter() {
		return this.option == Option.WRITER || this.option == Option.NATIVE_WRITER;
	}

	boolean hasLoader() {
		return this.option == Option.LOADER
				|| (this.option == Option.NATIVE_WRITER && this.store == Store.JCACHE_EHCACHE);
	}

	@Override
	public String toString() {
		return this.store + "-" + this.option + (this.direct ? "-direct" : "");
	}

}
