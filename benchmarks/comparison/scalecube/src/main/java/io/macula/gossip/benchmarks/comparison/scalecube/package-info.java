/**
 * ScaleCube Cluster with default settings.
 */
package io.macula.gossip.benchmarks.comparison.scalecube;
