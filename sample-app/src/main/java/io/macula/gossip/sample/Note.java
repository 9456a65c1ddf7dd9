package io.macula.gossip.sample;

import io.macula.gossip.event.ClusterEvent;

import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

/**
 * A line of text that the page sends to all nodes.
 *
 * @param text what the user typed
 */
@ClusterEvent("sample.note")
record Note(String text) {

	static final int MAX_LENGTH = 200;

	Note {
		Assert.isTrue(StringUtils.hasText(text) && text.length() <= MAX_LENGTH,
				"A note has 1 to " + MAX_LENGTH + " characters");
	}

}
