/**
 * Hazelcast with default settings.
 */
package io.macula.gossip.benchmarks.comparison.hazelcast;
