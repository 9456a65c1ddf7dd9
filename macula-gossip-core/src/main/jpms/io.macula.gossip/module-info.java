/**
 * Stands for both library jars. Maven puts only the required modules on the module path,
 * and an automatic module cannot require another.
 */
module io.macula.gossip {
	requires transitive io.macula.gossip.core;
	requires transitive io.macula.gossip.autoconfigure;
}
