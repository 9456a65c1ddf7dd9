/**
 * Keeps reads fresh. Each change gets a position in the {@code ChangeLog}, and is marked
 * on its store. A read skips an entry whose removal is still queued, and a value is not
 * kept if its key was marked after its load began. Start at {@code GuardedCache}.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.marks;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
