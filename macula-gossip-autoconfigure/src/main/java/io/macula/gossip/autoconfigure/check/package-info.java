/**
 * Warns about an application's set-up once its beans exist.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.check;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
