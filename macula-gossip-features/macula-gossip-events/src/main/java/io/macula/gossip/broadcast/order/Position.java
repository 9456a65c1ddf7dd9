package io.macula.gossip.broadcast.order;

import org.springframework.util.Assert;

/**
 * How many evictions a node had sent at some moment. All destinations get the same
 * numbering, so one position is valid for each of them.
 *
 * @param stream identifies the numbering
 * @param count the number of the last item
 * @param application the application that they were sent to, as in its {@code Audience}
 */
public record Position(long stream, long count, String application) {

	/**
	 * Read the result of {@link #text()}.
	 * @throws IllegalArgumentException if the text is not one
	 */
	public static Position parse(String text) {
		String[] parts = text.split(" ", 3);
		Assert.isTrue(parts.length == 3, "a position has three parts");
		return new Position(Long.parseLong(parts[0]), Long.parseLong(parts[1]), parts[2]);
	}

	public String text() {
		return this.stream + " " + this.count + " " + this.application;
	}

}
