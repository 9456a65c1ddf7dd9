/**
 * An application for tests with real processes.
 */
@NullMarked
package io.macula.gossip.integration;

import org.jspecify.annotations.NullMarked;
