/**
 * The Eureka server of the discovery benchmark.
 */
package io.macula.gossip.benchmarks.comparison.eureka;
