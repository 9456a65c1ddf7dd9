package io.macula.gossip.cache.marks;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * What all {@link GuardedStore} objects of one store share. It does not keep the store
 * alive.
 *
 * @param marks the latest changes
 * @param fills the calls that may be storing a value
 * @param futures the keys whose entry is an incomplete future, which Caffeine does not
 * list
 * @param cleaned the keys whose queued removal has been made ahead of the others
 * @param reloads the loads of keys whose put has not been committed
 * @param clears the clears of a store that has a writer
 * @param readByAnnotation whether a {@code @Cacheable} method has used it
 * @param onlyCopies the position of each recent put of a value that it cannot reload
 */
record StoreState(Marks marks, Fills fills, Map<Object, Object> futures, CleanedKeys cleaned, Reloads reloads,
		WriteThroughClears clears, AtomicBoolean readByAnnotation, Map<Object, Long> onlyCopies) {

	StoreState(Marks marks) {
		this(marks, new Fills(marks), new ConcurrentHashMap<>(), new CleanedKeys(), new Reloads(),
				new WriteThroughClears(), new AtomicBoolean(), Collections.synchronizedMap(new LinkedHashMap<>()));
	}

}
