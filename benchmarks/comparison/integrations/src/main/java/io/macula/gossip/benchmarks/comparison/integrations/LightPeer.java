package io.macula.gossip.benchmarks.comparison.integrations;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.macula.gossip.LinkSettings;
import io.macula.gossip.NodeName;
import io.macula.gossip.announcement.AnnouncementFormat;
import io.macula.gossip.announcement.ChallengeFormat;
import io.macula.gossip.announcement.Decoded;
import io.macula.gossip.announcement.MaculaFormat;
import io.macula.gossip.announcement.Secret;
import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.Destination;
import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.DistributionListener;
import io.macula.gossip.distribution.DistributionSettings;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.distribution.frame.ReservedNames;
import io.macula.gossip.distribution.node.DistributionNode;
import io.macula.gossip.distribution.tls.LinkEncryption;
import io.macula.gossip.etf.AtomTerm;
import io.macula.gossip.etf.IntegerTerm;
import io.macula.gossip.etf.ListTerm;
import io.macula.gossip.etf.MapTerm;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import io.macula.gossip.membership.PublishedMetadata;
import io.macula.gossip.membership.Readiness;
import io.macula.gossip.net.ListeningScope;
import io.macula.gossip.service.config.CookieChoice;
import io.macula.gossip.service.config.Metadata;

/**
 * A node that links only with the {@link HubNode}, so that hundreds fit in one process.
 * It uses the real handshake and link, and sends signed announcements, challenges,
 * responses, metadata, peer summaries and confirmations. It claims to have the same
 * members as the hub.
 */
final class LightPeer implements DistributionListener, AutoCloseable {

	private static final NodeName HUB = NodeName.of(HubNode.NAME);

	private static final ExecutorService HANDLERS = Executors.newFixedThreadPool(2);

	@SuppressWarnings("NullAway") // JDK 17 does not read the core's type annotations
	private static final CookieChoice COOKIES = CookieChoice.choose(null, List.of(), Applications.SECRET, List.of(),
			(variable) -> null, Path.of(""));

	private static final ChallengeFormat CHALLENGES = new ChallengeFormat(COOKIES.secrets());

	private static final LinkEncryption ENCRYPTION = new LinkEncryption(COOKIES.cookies().proven(), true);

	private static final Term RECEIVED_ALL = MapTerm
		.of(Map.<Term, Term>of(AtomTerm.of("accepted"), IntegerTerm.of(Integer.MAX_VALUE), AtomTerm.of("received"),
				ListTerm.of(TupleTerm.of(IntegerTerm.of(1), IntegerTerm.of(Integer.MAX_VALUE)))));

	private final DatagramChannel socket = DatagramChannel.open(StandardProtocolFamily.INET);

	private final NodeName name;

	private final int hubPort;

	private final int port;

	private final DistributionNode node;

	private final byte[] announcement;

	private final InetSocketAddress target;

	private volatile boolean started;

	private volatile boolean linked;

	LightPeer(int number, int hubPort, String mode) throws IOException {
		this.name = NodeName.of("orders-" + number + "@127.0.0.1");
		this.hubPort = hubPort;
		this.socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
		this.port = this.socket.socket().getLocalPort();
		this.target = new InetSocketAddress(mode.equals("unicast") ? "127.0.0.1" : "230.1.1.251", hubPort);
		this.announcement = new MaculaFormat(List.of(Secret.of(Applications.SECRET)), 1).announcement(this.name);
		LinkSettings links = new LinkSettings();
		links.setEpmdPort(hubPort + 2);
		links.setEmbeddedEpmd(number == 0);
		this.node = new DistributionNode(new DistributionSettings(this.name, COOKIES.cookies(), links,
				DistributionLimits.defaults(), HANDLERS, false, ListeningScope.everywhere(), null,
				mode.equals("encrypted") ? ENCRYPTION : LinkEncryption.NONE), this);
		this.node.register(ReservedNames.METADATA, (message) -> null);
		this.node.register(Channel.EVENTS.process(), (message) -> RECEIVED_ALL);
		this.node.register(ReservedNames.PEERS, (message) -> {
			if (message.body() instanceof TupleTerm summary && summary.size() > 4) {
				this.node.sendState(HUB, ReservedNames.PEERS, TupleTerm.of(summary.get(0), AtomTerm.UNDEFINED,
						IntegerTerm.of(this.port), ListTerm.EMPTY, summary.get(4)));
			}
			return null;
		});
		this.node.start();
	}

	/**
	 * Begin to announce. Like real nodes, both ends then challenge and dial each other.
	 */
	void start() {
		this.started = true;
		new Thread(this::receive).start();
		announce();
	}

	void announce() {
		try {
			if (this.started) {
				this.socket.send(ByteBuffer.wrap(this.announcement), this.target);
			}
			if (this.started && !this.linked) {
				this.socket.send(ByteBuffer.wrap(CHALLENGES.challenge(HUB, ChallengeFormat.newNonce(), 0)),
						new InetSocketAddress(InetAddress.getLoopbackAddress(), this.hubPort));
			}
		}
		catch (IOException ex) {
			// It was closed for a restart
		}
	}

	private void receive() {
		ChallengeFormat.Decoder decoder = CHALLENGES.newDecoder();
		ByteBuffer buffer = ByteBuffer.allocate(AnnouncementFormat.MAX_BYTES);
		try {
			while (this.socket.isOpen()) {
				SocketAddress source = this.socket.receive(buffer.clear());
				Decoded decoded = decoder.decode(buffer.array(), buffer.position());
				if (decoded instanceof Decoded.Challenge challenge) {
					this.socket.send(ByteBuffer.wrap(CHALLENGES.response(challenge, this.node.port(),
							this.node.incarnation(), this.node.encrypts())), source);
				}
				else if (decoded instanceof Decoded.Response response) {
					this.node.connect(HUB, Destination.at(InetAddress.getLoopbackAddress(), response.port(), 0)
						.encrypting(response.encrypts()));
				}
			}
		}
		catch (IOException ex) {
			// It was closed for a restart
		}
	}

	@Override
	public void linkUp(NodeLink link) {
		this.node.sendState(HUB, ReservedNames.METADATA, Metadata.message(this.name,
				new PublishedMetadata("orders", Map.of("http.port", "8080")), new Readiness(true, 1)));
		this.linked = true;
	}

	@Override
	public void linkDown(NodeName node, String reason) {
		this.linked = false;
	}

	@Override
	public void connectFailed(NodeName node, ConnectFailure failure) {
		// The next announcement repeats the challenge
	}

	@Override
	public void probeAnswered(NodeName node) {
	}

	@Override
	public void close() throws IOException {
		this.node.sendState(HUB, ReservedNames.METADATA, Metadata.LEAVING);
		this.node.close();
		this.socket.close();
	}

}
