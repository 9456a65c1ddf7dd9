package io.macula.gossip;

import org.jspecify.annotations.Nullable;

/**
 * Exception thrown when a cluster setting is invalid or cannot be used on this machine.
 * The message includes the setting, its value and the remedy.
 */
public class GossipConfigurationException extends RuntimeException {

	private final String setting;

	private final String problem;

	private final String remedy;

	/**
	 * Create an exception.
	 * @param setting the property name, relative to {@code macula.gossip}
	 * @param problem a sentence that describes the problem, including the value unless it
	 * is secret
	 * @param remedy a sentence that describes how to fix the problem
	 */
	public GossipConfigurationException(String setting, String problem, String remedy) {
		this(setting, problem, remedy, null);
	}

	/**
	 * Create an exception with a cause.
	 * @param setting the property name, relative to {@code macula.gossip}
	 * @param problem a sentence that describes the problem, including the value unless it
	 * is secret
	 * @param remedy a sentence that describes how to fix the problem
	 * @param cause the cause, may be {@code null}
	 */
	public GossipConfigurationException(String setting, String problem, String remedy, @Nullable Throwable cause) {
		super("%s: %s %s".formatted(setting, problem, remedy), cause);
		this.setting = setting;
		this.problem = problem;
		this.remedy = remedy;
	}

	/**
	 * Return the name of the setting.
	 * @return the property name, relative to {@code macula.gossip}
	 */
	public String getSetting() {
		return this.setting;
	}

	/**
	 * Return a description of the problem.
	 * @return a sentence
	 */
	public String getProblem() {
		return this.problem;
	}

	/**
	 * Return a description of how to fix the problem.
	 * @return a sentence
	 */
	public String getRemedy() {
		return this.remedy;
	}

}
