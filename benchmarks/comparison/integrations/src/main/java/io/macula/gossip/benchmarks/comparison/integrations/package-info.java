/**
 * The nodes of the benchmarks for events, the leader and Hazelcast.
 */
@NullMarked
package io.macula.gossip.benchmarks.comparison.integrations;

import org.jspecify.annotations.NullMarked;
