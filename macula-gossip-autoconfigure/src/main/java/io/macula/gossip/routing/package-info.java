/**
 * Whether and where an instance takes requests, as its metadata says.
 */
@Internal
@NullMarked
package io.macula.gossip.routing;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
