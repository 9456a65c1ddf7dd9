/**
 * The builder that applications use, and the service that it builds.
 */
@NullMarked
package io.macula.gossip.service;

import org.jspecify.annotations.NullMarked;
