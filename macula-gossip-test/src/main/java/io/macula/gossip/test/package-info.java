/**
 * Test support for applications: an in-memory network with simulated nodes, or real
 * sockets on the loopback interface.
 */
@NullMarked
package io.macula.gossip.test;

import org.jspecify.annotations.NullMarked;
