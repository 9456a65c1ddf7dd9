/**
 * Pekko Cluster with default settings.
 */
package io.macula.gossip.benchmarks.comparison.pekko;
