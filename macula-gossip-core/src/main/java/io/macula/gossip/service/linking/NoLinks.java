package io.macula.gossip.service.linking;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.macula.gossip.ConnectRefusal;
import io.macula.gossip.NodeDownReason;
import io.macula.gossip.NodeName;
import io.macula.gossip.distribution.ConnectFailure;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.distribution.NodeLink;
import io.macula.gossip.membership.Member;
import io.macula.gossip.membership.MembershipView;
import org.jspecify.annotations.Nullable;

/**
 * The links of heartbeat mode, in which nodes do not link.
 */
public final class NoLinks implements Links {

	@Override
	public void open() {
	}

	@Override
	public @Nullable ChallengeResponder responder() {
		return null;
	}

	@Override
	public int port() {
		return 0;
	}

	@Override
	public void connect(Member member, int linkPort, BiConsumer<ConnectRefusal, String> refused) {
	}

	@Override
	public void connectFailed(NodeName node, ConnectFailure failure) {
	}

	@Override
	public void linked(NodeLink link) {
	}

	@Override
	public void exclude(NodeLink link, String reason) {
	}

	@Override
	public void unlinked(NodeName node) {
	}

	@Override
	public void up(Member member, MembershipView view) {
	}

	@Override
	public void down(NodeName node, NodeDownReason reason) {
	}

	@Override
	public void review(MembershipView view, long now) {
	}

	@Override
	public @Nullable String stall(NodeName node) {
		return null;
	}

	@Override
	public void warned(NodeName node, String reason) {
	}

	@Override
	public List<String> rareCauses(NodeName node) {
		return List.of();
	}

	@Override
	public List<String> warnings() {
		return List.of();
	}

	@Override
	public void prepareRefusalCheck(Member member, int linkPort) {
	}

	@Override
	public CompletableFuture<?> awaitRefusal(NodeName node, Duration timeout) {
		return CompletableFuture.completedFuture(true);
	}

	@Override
	public void publishMetadata() {
	}

	@Override
	public void publishReadiness() {
	}

	@Override
	public void acknowledge(Member member) {
	}

	@Override
	public List<NodeName> awaitAcknowledgements(Duration timeout) {
		return List.of();
	}

	@Override
	public void probe(Member member, boolean byDatagram) {
	}

	@Override
	public void disconnect(NodeName name, String cause) {
	}

	@Override
	public void attach(Consumer<LinkLayer> user) {
	}

	@Override
	public boolean isJvm(NodeName node) {
		return false;
	}

	@Override
	public boolean isExpected(NodeName node) {
		return false;
	}

	@Override
	public boolean isEncrypted(NodeName node) {
		return false;
	}

	@Override
	public long incarnation(NodeName node) {
		return 0;
	}

	@Override
	public void close() {
	}

}
