package io.macula.gossip.autoconfigure.metadata;

import java.util.Map;

import io.macula.gossip.Internal;

/**
 * A bean that describes a server other than the web server in the node's default
 * metadata.
 */
@Internal
public interface ServerMetadata {

	/**
	 * Return the entries, or none while there is no server. Called on any thread.
	 */
	Map<String, String> entries();

}
