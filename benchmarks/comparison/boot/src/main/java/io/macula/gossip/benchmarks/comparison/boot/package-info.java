/**
 * This library in a Spring Boot application.
 */
package io.macula.gossip.benchmarks.comparison.boot;
