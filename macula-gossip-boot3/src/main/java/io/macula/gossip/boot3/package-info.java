/**
 * Health on Spring Boot 3, whose health API is in other packages than Spring Boot 4's.
 */
@Internal
@NullMarked
package io.macula.gossip.boot3;

import io.macula.gossip.Internal;
import org.jspecify.annotations.NullMarked;
