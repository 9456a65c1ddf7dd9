/**
 * Validated settings, cookie selection and the limits of metadata.
 */
@Internal
@NullMarked
package io.macula.gossip.service.config;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
