/**
 * Keeps reads from returning a stale entry. That could happen in two ways: the removal
 * for another instance's eviction is still queued, or a load that began before a change
 * stores its old value afterwards.
 * <p>
 * Each change, local or received, gets a <em>position</em>: the next number of the
 * {@code ChangeLog}. A <em>mark</em> records that position for the key, in the state of
 * its <em>store</em> (the native cache). A read skips a marked entry until it has been
 * removed. A value's <em>origin</em> is the position at which its load began, and the
 * value is <em>outdated</em> if its key has a later mark. A <em>fill</em> is the group of
 * calls that are loading or storing a value for one key. If a fill is outdated, its last
 * member removes the entry. A <em>late start</em> is a call whose value is outdated even
 * before it is stored.
 * <p>
 * Start at {@code GuardedCache} for reads, and at {@code GuardedStore} for writes.
 */
@Internal
@NullMarked
package io.macula.gossip.cache.marks;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
