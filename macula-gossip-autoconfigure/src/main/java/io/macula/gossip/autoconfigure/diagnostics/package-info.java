/**
 * Failure analysis for start-up errors that a user can fix.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.diagnostics;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
