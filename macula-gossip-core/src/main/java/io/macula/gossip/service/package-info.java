/**
 * The cluster service implementation and its builder.
 */
@NullMarked
package io.macula.gossip.service;

import org.jspecify.annotations.NullMarked;
