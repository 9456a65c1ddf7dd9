/**
 * Auto-configuration for gRPC clients and servers.
 */
@Internal
@NullMarked
package io.macula.gossip.autoconfigure.grpc;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
