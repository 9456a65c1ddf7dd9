/**
 * This library in a JVM without Spring Boot.
 */
package io.macula.gossip.benchmarks.comparison.bare;
