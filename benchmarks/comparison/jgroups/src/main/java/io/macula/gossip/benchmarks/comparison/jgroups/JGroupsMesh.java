package io.macula.gossip.benchmarks.comparison.jgroups;

import java.util.ArrayList;
import java.util.List;

import io.macula.gossip.benchmarks.comparison.Mesh;
import io.macula.gossip.benchmarks.comparison.MeshProgram;
import io.macula.gossip.benchmarks.comparison.Place;
import org.jgroups.JChannel;

/**
 * Channels of JGroups with its default stack, in clear. The coordinator is the leader.
 */
public final class JGroupsMesh implements Mesh {

	private final List<JChannel> channels = new ArrayList<>();

	/**
	 * Run the mesh.
	 * @param args see {@link Place}
	 * @throws Exception if JGroups fails
	 */
	public static void main(String[] args) throws Exception {
		JGroupsNode.useLoopback();
		System.setProperty("jgroups.udp.mcast_port", String.valueOf(Place.of(args).basePort()));
		MeshProgram.run(new JGroupsMesh());
	}

	@Override
	public void add() throws Exception {
		this.channels.add(new JChannel().connect("comparison"));
	}

	@Override
	public void stop(int index) {
		this.channels.remove(index).close();
	}

	@Override
	public boolean isComplete(int size) {
		return this.channels.stream().allMatch((channel) -> channel.getView().size() == size);
	}

}
