/**
 * Makes Jackson 2 and 3 read JSON from applications that are configured differently.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.json;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
