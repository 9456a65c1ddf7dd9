/**
 * Auto-configuration for Spring Cloud Bus.
 */
@NullMarked
package io.macula.gossip.autoconfigure.bus;

import org.jspecify.annotations.NullMarked;
