package io.macula.gossip.simulation;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Simulates packet loss, duplication and delay. Each packet is delayed independently, so
 * packets can be reordered.
 */
public final class SimulatedNetwork {

	private final SplittableRandom random;

	private final BitSet[] cut;

	private final double[] incomingLoss;

	private double loss;

	private double announcementLoss;

	private double duplication;

	private int minDelay = 1;

	private int maxDelay = 1;

	SimulatedNetwork(int size, SplittableRandom random) {
		this.random = random;
		this.cut = IntStream.range(0, size).mapToObj((node) -> new BitSet()).toArray(BitSet[]::new);
		this.incomingLoss = new double[size];
	}

	/**
	 * Set the loss rate for all packets.
	 * @param loss the probability, from 0 to 1
	 */
	public void loss(double loss) {
		this.loss = loss;
	}

	/**
	 * Set a loss rate that applies only to multicast announcements, in addition to the
	 * general loss rate.
	 * @param loss the probability, from 0 to 1
	 */
	public void announcementLoss(double loss) {
		this.announcementLoss = loss;
	}

	/**
	 * Set an additional loss rate for the incoming packets of one node.
	 * @param node the index of the node
	 * @param loss the probability, from 0 to 1
	 */
	public void incomingLoss(int node, double loss) {
		this.incomingLoss[node] = loss;
	}

	/**
	 * Set the rate at which multicast datagrams are duplicated.
	 * @param duplication the probability, from 0 to 1
	 */
	public void duplication(double duplication) {
		this.duplication = duplication;
	}

	/**
	 * Set the range of packet delays.
	 * @param min the shortest delay in milliseconds, at least 1
	 * @param max the longest delay in milliseconds, at most 1000
	 */
	public void delay(int min, int max) {
		this.minDelay = min;
		this.maxDelay = max;
	}

	/**
	 * Drop all packets from one node to another, in that direction only.
	 * @param from the index of the sending node
	 * @param to the index of the receiving node
	 */
	public void cut(int from, int to) {
		this.cut[from].set(to);
	}

	/**
	 * Drop all packets between nodes of different groups.
	 * @param groups the groups, each as a list of node indexes
	 */
	public void partition(List<List<Integer>> groups) {
		for (List<Integer> here : groups) {
			for (List<Integer> there : groups) {
				if (here != there) {
					here.forEach((from) -> there.forEach((to) -> cut(from, to)));
				}
			}
		}
	}

	/**
	 * Remove all partitions and packet loss. Delay and duplication remain.
	 */
	public void heal() {
		for (int node = 0; node < this.cut.length; node++) {
			this.cut[node].clear();
			this.incomingLoss[node] = 0;
		}
		this.loss = 0;
		this.announcementLoss = 0;
	}

	boolean losesAnnouncement(int from, int to) {
		return loses(from, to) || (this.announcementLoss > 0 && this.random.nextDouble() < this.announcementLoss);
	}

	boolean loses(int from, int to) {
		return this.cut[from].get(to) || this.random.nextDouble() < this.loss
				|| (this.incomingLoss[to] > 0 && this.random.nextDouble() < this.incomingLoss[to]);
	}

	int copies() {
		return (this.duplication > 0 && this.random.nextDouble() < this.duplication) ? 2 : 1;
	}

	int delay() {
		return this.minDelay + this.random.nextInt(this.maxDelay - this.minDelay + 1);
	}

	static InetAddress address(int number) {
		try {
			return InetAddress
				.getByAddress(new byte[] { 10, (byte) (number >> 16), (byte) (number >> 8), (byte) number });
		}
		catch (UnknownHostException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
