package io.macula.gossip.benchmarks.comparison.integrations;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;

/**
 * An application with a Hazelcast member that reports the size of its cluster.
 */
@EnableAutoConfiguration
public class MemberNode {

	/**
	 * Run a node.
	 * @param args see {@link io.macula.gossip.benchmarks.comparison.Place}, followed by
	 * {@code ours} or {@code multicast}
	 */
	public static void main(String[] args) {
		boolean ours = args[2].equals("ours");
		ApplicationContext context = Applications.start(MemberNode.class, "macula.gossip.enabled=" + ours,
				"macula.gossip.hazelcast.enabled=" + ours);
		Applications.reportMembers(ours ? context.getBean(HazelcastInstance.class)
				: Hazelcast.newHazelcastInstance(Applications.hazelcastWithMulticast()));
	}

}
