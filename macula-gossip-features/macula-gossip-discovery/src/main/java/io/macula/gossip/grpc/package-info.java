/**
 * Resolution of gRPC targets through the cluster.
 */
@Internal
@NullMarked
package io.macula.gossip.grpc;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
