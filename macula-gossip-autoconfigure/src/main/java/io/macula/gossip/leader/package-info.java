/**
 * One leader among the instances of an application, for jobs that tolerate a rare
 * duplicate.
 */
@NullMarked
package io.macula.gossip.leader;

import org.jspecify.annotations.NullMarked;
