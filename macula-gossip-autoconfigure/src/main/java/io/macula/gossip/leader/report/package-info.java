/**
 * What candidates share about their jobs.
 */
@Internal
@NullMarked
package io.macula.gossip.leader.report;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
