package io.macula.gossip.beam;

import io.macula.gossip.GossipMessage;
import io.macula.gossip.NodeName;
import io.macula.gossip.broadcast.channel.Statistics;
import io.macula.gossip.broadcast.receive.SenderTrust;
import io.macula.gossip.etf.Term;
import io.macula.gossip.etf.TupleTerm;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link Subscriptions}.
 */
class SubscriptionsTests {

	@Test
	void whenTheSenderIsNotTrustedShouldRefuseItsBroadcast() {
		Statistics statistics = new Statistics();
		Subscription subscription = mock(Subscription.class);
		Subscriptions subscriptions = new Subscriptions(mock(SenderTrust.class), statistics);
		subscriptions.add(subscription);
		GossipMessage message = GossipMessage.of(NodeName.of("other@host"),
				TupleTerm.of(Subscriptions.FORWARD, Term.of("orders"), Term.of(1)));
		assertThat(subscriptions.tryHandle(message)).isNull();
		subscriptions.handle(message);
		assertThat(statistics.get(Statistics.Result.REFUSED)).isOne();
		then(subscription).shouldHaveNoInteractions();
	}

}
