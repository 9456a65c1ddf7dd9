/**
 * Core API for applications: the cluster service, nodes, events and listeners. This
 * package does not depend on any other package of the starter.
 */
@NullMarked
package io.macula.gossip;

import org.jspecify.annotations.NullMarked;
