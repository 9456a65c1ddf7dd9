/**
 * JGroups in a Spring Boot application.
 */
package io.macula.gossip.benchmarks.comparison.jgroups.boot;
