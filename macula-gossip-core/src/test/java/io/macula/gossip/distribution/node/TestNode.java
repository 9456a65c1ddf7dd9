package io.macula.gossip.distribution.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;

import io.macula.gossip.LinkSettings;
import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.Cookies;
import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.handshake.Cookie;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.net.ListeningScope;

/**
 * A {@link DistributionNode} on 127.0.0.1 that records its events. The node uses an EPMD
 * (Erlang port mapper) port chosen by the test. If that port is free, the node runs its
 * own EPMD server on it.
 */
public final class TestNode implements AutoCloseable {

	/**
	 * The default cookie of the Java and Erlang nodes in these tests.
	 */
	public static final Cookie COOKIE = Cookie.of("epmdtests");

	private final NodeName name;

	private final LinkEvents events = new LinkEvents();

	private final DistributionNode node;

	private TestNode(DistributionSettings settings) {
		this.name = settings.name();
		this.node = new DistributionNode(settings, this.events);
	}

	static TestNode start(int epmdPort, String name) throws Exception {
		return start(epmdPort, name, (options) -> {
		});
	}

	static TestNode start(int epmdPort, String name, Consumer<Options> change) throws Exception {
		TestNode node = create(epmdPort, name, change);
		node.node.start();
		if (!node.next().equals("registered")) {
			throw new AssertionError("Node '%s' is not registered".formatted(name));
		}
		return node;
	}

	public static TestNode create(int epmdPort, String name, Consumer<Options> change) {
		Options options = new Options(epmdPort);
		change.accept(options);
		return new TestNode(options.settings(NodeName.of(name)));
	}

	NodeName name() {
		return this.name;
	}

	public DistributionNode node() {
		return this.node;
	}

	LinkEvents events() {
		return this.events;
	}

	/**
	 * Return the next event.
	 * @return the event, or the string {@code "nothing"} if no event arrives in time
	 */
	String next() throws InterruptedException {
		return this.events.next();
	}

	/**
	 * Return the next event, waiting at most one second. Use this method to assert that
	 * the node reports an event immediately, not after a timeout.
	 * @return the event, or the string {@code "nothing"} if no event arrives in time
	 */
	String nextAtOnce() throws InterruptedException {
		return this.events.next(Duration.ofSeconds(1));
	}

	void connect(String peer) {
		this.node.connect(NodeName.of(peer), null);
	}

	@Override
	public void close() {
		this.node.close();
	}

	/**
	 * The settings that a test can override.
	 */
	public static final class Options {

		private final LinkSettings links = new LinkSettings();

		private Cookies cookies = new Cookies(List.of(COOKIE), List.of());

		private DistributionLimits limits = DistributionLimits.defaults();

		private LinkEncryption encryption = LinkEncryption.NONE;

		private boolean open;

		private Executor handlers = ForkJoinPool.commonPool();

		private Options(int epmdPort) {
			this.links.setEpmdPort(epmdPort);
		}

		public Options links(Consumer<LinkSettings> change) {
			change.accept(this.links);
			return this;
		}

		Options cookies(Cookie... cookies) {
			this.cookies = new Cookies(List.of(cookies), List.of());
			return this;
		}

		Options cookies(Cookies cookies) {
			this.cookies = cookies;
			return this;
		}

		Options encrypted() {
			this.encryption = new LinkEncryption(this.cookies.accepted(), false);
			return this;
		}

		Options open() {
			this.open = true;
			return this;
		}

		Options limits(DistributionLimits limits) {
			this.limits = limits;
			return this;
		}

		Options handlers(Executor handlers) {
			this.handlers = handlers;
			return this;
		}

		DistributionSettings settings(NodeName name) {
			return new DistributionSettings(name, this.cookies, this.links, this.limits, this.handlers, this.open,
					ListeningScope.everywhere(), null, this.encryption);
		}

	}

}
