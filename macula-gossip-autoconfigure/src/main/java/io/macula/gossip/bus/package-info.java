/**
 * The transport for Spring Cloud Bus.
 */
@Internal
@NullMarked
package io.macula.gossip.bus;

import org.jspecify.annotations.NullMarked;

import io.macula.gossip.Internal;
