/**
 * An application that runs unchanged with every supported version of Spring Boot and of
 * the starter.
 */
package io.macula.gossip.compatibility;
