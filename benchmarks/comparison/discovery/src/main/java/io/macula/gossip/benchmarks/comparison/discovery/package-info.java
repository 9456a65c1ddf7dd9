/**
 * The applications of the discovery benchmark. The class path decides which discovery
 * system they use.
 */
@NullMarked
package io.macula.gossip.benchmarks.comparison.discovery;

import org.jspecify.annotations.NullMarked;
