/**
 * Discovery of Hazelcast members through the cluster.
 */
@Internal
@NullMarked
package io.macula.gossip.hazelcast;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
