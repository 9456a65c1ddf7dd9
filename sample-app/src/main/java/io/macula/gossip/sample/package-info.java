/**
 * A Spring MVC application with one class for each feature of the starter.
 */
@NullMarked
package io.macula.gossip.sample;

import org.jspecify.annotations.NullMarked;
