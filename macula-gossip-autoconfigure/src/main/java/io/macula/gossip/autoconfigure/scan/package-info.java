/**
 * Searches of the application's beans and packages.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.scan;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
