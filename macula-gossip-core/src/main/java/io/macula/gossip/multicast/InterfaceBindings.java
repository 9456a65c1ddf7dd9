package io.macula.gossip.multicast;

import java.util.List;

/**
 * The result of selecting or opening interfaces.
 *
 * @param interfaces the interfaces, possibly none
 * @param problems sentences that explain why requested interfaces are missing
 */
record InterfaceBindings(List<InterfaceBinding> interfaces, List<String> problems) {

}
