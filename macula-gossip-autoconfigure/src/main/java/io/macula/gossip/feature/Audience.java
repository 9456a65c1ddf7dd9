package io.macula.gossip.feature;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * The nodes that an item is for.
 *
 * @param all whether it is for every node
 * @param application otherwise the application's name in lower case; empty for nodes that
 * have none
 */
public record Audience(boolean all, String application) {

	/**
	 * Every trusted node.
	 */
	public static final Audience ALL = new Audience(true, "");

	public static Audience of(@Nullable String application) {
		return new Audience(false, (application != null) ? application.strip().toLowerCase(Locale.ROOT) : "");
	}

	public boolean includes(@Nullable String application) {
		return this.all || this.application.equalsIgnoreCase((application != null) ? application : "");
	}

}
