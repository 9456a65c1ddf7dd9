/**
 * JGroups with default settings.
 */
package io.macula.gossip.benchmarks.comparison.jgroups;
