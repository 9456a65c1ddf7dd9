/**
 * What the features share with each other and with the base auto-configuration.
 */
@Internal
@NullMarked
package io.macula.gossip.feature;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
