package io.macula.gossip.broadcast.send;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;

import io.macula.gossip.CallException;
import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipMessage;
import io.macula.gossip.GossipMessageHandler;
import io.macula.gossip.GossipMessenger;
import io.macula.gossip.GossipNode;
import io.macula.gossip.GossipStatus;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.Channel;
import io.macula.gossip.broadcast.channel.ChannelTimer;
import io.macula.gossip.broadcast.channel.Item;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.broadcast.receive.Receiver;
import io.macula.gossip.broadcast.receive.TestHandlers;
import io.macula.gossip.broadcast.wire.BatchFormat;
import io.macula.gossip.broadcast.wire.PackedItem;
import io.macula.gossip.etf.Term;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.support.ProcessDirectory;
import io.macula.gossip.support.ServiceInternals;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.withSettings;

/**
 * Connects an {@link Outbox} to an {@code Inbox}. The test controls the network and the
 * clock.
 */
final class SimulatedChannel implements Receiver {

	static final NodeName NODE = NodeName.of("a@host");

	final Deque<InTransit> network = new ArrayDeque<>();

	final List<String> received = new ArrayList<>();

	final Outbox outbox;

	long missed;

	boolean refusing;

	boolean beam;

	Error nextCallThrows;

	GossipMessageHandler handler;

	private final PriorityQueue<Timeout> timeouts = new PriorityQueue<>(Comparator.comparingLong(Timeout::at));

	final GossipClusterService cluster = mock(GossipClusterService.class);

	private final List<Runnable> work = new ArrayList<>();

	private final Timer timer = new Timer();

	private long now;

	private int published;

	SimulatedChannel(int nodes) {
		GossipMessenger messenger = mock(GossipMessenger.class, withSettings().extraInterfaces(ProcessDirectory.class));
		ProcessDirectory directory = (ProcessDirectory) messenger;
		given(directory.isBeamNode(NODE)).willAnswer((query) -> this.beam);
		given(directory.internals()).willReturn(mock(ServiceInternals.class));
		given(messenger.send(any(), any(), any()))
			.willAnswer((send) -> this.network.add(new InTransit(send.getArgument(2), null)));
		given(directory.callOwn(any(), any(), any(), eq(Term.class), any())).willAnswer((call) -> {
			Error error = this.nextCallThrows;
			if (error != null) {
				this.nextCallThrows = null;
				throw error;
			}
			this.network.add(new InTransit(call.getArgument(2), new CompletableFuture<>()));
			return this.network.getLast().response();
		});
		given(this.cluster.getMessenger()).willReturn(messenger);
		given(this.cluster.getStatus()).willReturn(mock(GossipStatus.class));
		given(this.cluster.getTrustedNodes()).willReturn(Collections.<GossipNode>nCopies(nodes, null));
		this.outbox = new Outbox(NODE, Outbox.newStream(),
				new BatchSender(FeatureNode.of(this.cluster), "events", new BatchFormat(null)), this.timer,
				() -> this.now);
		restartReceiver();
	}

	void restartReceiver() {
		this.handler = TestHandlers.create(this.cluster, this, this.work::add, () -> this.refusing);
	}

	/**
	 * Publish an item of the given size. The item's name is its sequence number.
	 */
	CompletableFuture<Receipt> publish(int bytes) {
		Receipt receipt = new Receipt(new Statistics());
		receipt.expect();
		if (!this.outbox.offer(PackedItem.of(new Item(String.valueOf(++this.published), new byte[bytes])), receipt)) {
			receipt.record(NODE, false);
		}
		if (this.outbox.needsSend()) {
			this.outbox.send();
		}
		return receipt.seal();
	}

	void pass(long nanos) {
		long until = this.now + nanos;
		while (!this.timeouts.isEmpty() && this.timeouts.element().at() <= until) {
			this.now = this.timeouts.element().at();
			this.timeouts.remove().task().run();
		}
		this.now = until;
	}

	void deliverOne() throws Exception {
		InTransit message = this.network.remove();
		Object response = this.handler.handle(new GossipMessage(NODE, message.isCall(), (type) -> message.body()));
		this.work.forEach(Runnable::run);
		this.work.clear();
		if (message.isCall()) {
			message.response().complete((Term) response);
		}
	}

	void deliverAll() throws Exception {
		while (!this.network.isEmpty()) {
			deliverOne();
		}
	}

	void loseOne(CallException.Reason reason) {
		InTransit message = this.network.remove();
		if (message.isCall()) {
			message.response().completeExceptionally(new CallException(reason, "lost"));
		}
	}

	/**
	 * Run until nothing is in transit or scheduled.
	 */
	void settle() throws Exception {
		while (!this.network.isEmpty() || !this.timeouts.isEmpty()) {
			deliverAll();
			pass(SendWindow.CALL_INTERVAL_NANOS);
		}
	}

	int timerEntries() {
		return this.timeouts.size();
	}

	void shutDownTimer() {
		this.timer.closed = true;
	}

	@Override
	public void received(NodeName sender, Item item) {
		this.received.add(item.name());
	}

	@Override
	public void missed(NodeName sender, long count) {
		this.missed += count;
	}

	record InTransit(Term body, CompletableFuture<Term> response) {

		boolean isCall() {
			return this.response != null;
		}

	}

	private record Timeout(long at, Runnable task) {
	}

	private final class Timer extends ChannelTimer {

		private boolean closed;

		Timer() {
			super(Channel.EVENTS);
		}

		@Override
		public boolean schedule(Runnable task, long nanos) {
			return !this.closed
					&& SimulatedChannel.this.timeouts.add(new Timeout(SimulatedChannel.this.now + nanos, task));
		}

		@Override
		public void scheduleRetry(Runnable task, long nanos) {
			schedule(task, nanos);
		}

	}

}
