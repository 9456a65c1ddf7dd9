/**
 * Service discovery for Spring Cloud, built on the trusted nodes of a cluster.
 */
@Internal
@NullMarked
package io.macula.gossip.cloud;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
