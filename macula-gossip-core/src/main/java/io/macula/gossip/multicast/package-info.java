/**
 * UDP sockets, interface selection and multicast groups. Independent of the content of
 * the datagrams.
 */
@Internal
@NullMarked
package io.macula.gossip.multicast;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
