/**
 * Auto-configuration of service discovery for Spring Cloud.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.cloud;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
