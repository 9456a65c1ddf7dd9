package io.macula.gossip.feature;

/**
 * A leadership whose election the test network replaces.
 */
public interface LeaderOverride {

	void override(boolean leader);

}
