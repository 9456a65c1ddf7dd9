package io.macula.gossip.distribution.node;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.handshake.HandshakeException;
import io.macula.gossip.etf.Term;

/**
 * A {@link DistributionListener} that records each event as a line of text.
 */
public final class LinkEvents implements DistributionListener {

	private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

	private final List<String> all = new ArrayList<>();

	private volatile long incarnation;

	private volatile boolean peerSendsMetadata;

	@Override
	public void linkUp(NodeLink link) {
		this.incarnation = link.incarnation();
		this.peerSendsMetadata = link.sendsMetadata();
		add("up " + link.node() + ((link.hidden()) ? " hidden" : " visible"));
	}

	@Override
	public void metadataReceived(NodeName node, Term metadata) {
		add("metadata " + node + ": " + metadata);
	}

	@Override
	public void linkDown(NodeName node, String reason) {
		add("down " + node + ": " + reason);
	}

	@Override
	public void connectFailed(NodeName node, ConnectFailure failure) {
		add("failed " + node + ": " + failure.description());
	}

	@Override
	public void probeAnswered(NodeName node) {
		add("alive " + node);
	}

	@Override
	public void refused(NodeName node, InetAddress remote, HandshakeException.Reason cause, String reason) {
		add("refused " + node + " " + cause + ": " + reason);
	}

	@Override
	public void droppingBegan(String process, int waiting, NodeName from) {
		add("dropping " + process + ", where " + waiting + " wait, from " + from);
	}

	@Override
	public void droppingEnded(String process, long count) {
		add("dropped " + count + " to " + process);
	}

	@Override
	public void registered() {
		add("registered");
	}

	@Override
	public void notRegistered(String reason, boolean nameRefused) {
		add("not registered: " + reason);
	}

	private void add(String event) {
		synchronized (this.all) {
			this.all.add(event);
		}
		this.events.add(event);
	}

	/**
	 * Return the next event.
	 * @return the event, or the string {@code "nothing"} if no event arrives within 15 s
	 */
	public String next() throws InterruptedException {
		return next(Duration.ofSeconds(15));
	}

	/**
	 * Return the next event.
	 * @param timeout how long to wait
	 * @return the event, or the string {@code "nothing"} if no event arrives before the
	 * timeout
	 */
	String next(Duration timeout) throws InterruptedException {
		String event = this.events.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
		return (event != null) ? event : "nothing";
	}

	/**
	 * Return all events that start with a prefix, including those that {@link #next()}
	 * has already returned.
	 * @param prefix the prefix
	 * @return the events
	 */
	public List<String> all(String prefix) {
		synchronized (this.all) {
			return this.all.stream().filter((event) -> event.startsWith(prefix)).toList();
		}
	}

	public boolean isEmpty() {
		return this.events.isEmpty();
	}

	long incarnation() {
		return this.incarnation;
	}

	boolean peerSendsMetadata() {
		return this.peerSendsMetadata;
	}

}
