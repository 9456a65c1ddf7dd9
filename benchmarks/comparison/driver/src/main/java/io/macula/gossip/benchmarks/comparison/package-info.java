/**
 * The driver that compares this library with other systems, and the code that their nodes
 * share.
 */
package io.macula.gossip.benchmarks.comparison;
