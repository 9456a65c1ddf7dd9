package io.macula.gossip.distribution.link;

import io.macula.gossip.distribution.DistributionLimits;
import io.macula.gossip.distribution.frame.ByteBudget;

/**
 * The memory budgets that all links share.
 *
 * @param incoming the budget for received messages, until they are handled
 * @param outgoing the budget for queued outgoing messages
 * @param control the budget for queued outgoing control frames
 */
public record LinkMemory(ByteBudget incoming, ByteBudget outgoing, ByteBudget control) {

	/**
	 * The divisor that derives the control budget from the outgoing budget. The control
	 * budget is additional to it.
	 */
	private static final int CONTROL_DIVISOR = 4;

	public static LinkMemory of(DistributionLimits limits) {
		return new LinkMemory(new ByteBudget(limits.incomingBytes()), new ByteBudget(limits.outgoingBytes()),
				new ByteBudget(limits.outgoingBytes() / CONTROL_DIVISOR));
	}

}
