/**
 * Starts and observes the instances of the contracts.
 */
package io.macula.gossip.contract;
