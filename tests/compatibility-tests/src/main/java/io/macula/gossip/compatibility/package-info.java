/**
 * An application that runs unchanged on every supported Spring Boot and release of the
 * starter.
 */
package io.macula.gossip.compatibility;
