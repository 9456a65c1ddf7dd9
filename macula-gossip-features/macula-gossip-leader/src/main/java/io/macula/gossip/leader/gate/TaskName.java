package io.macula.gossip.leader.gate;

/**
 * The name by which all instances know a scheduler's task. Tasks with the same name count
 * as one, because the order in which they are registered differs between instances.
 *
 * @param value the task's description and its schedule
 */
public record TaskName(String value) {

	private static final String OF_BEAN = " of the bean ";

	/**
	 * Return the name of one bean's task, if several beans have the scheduled method.
	 */
	public TaskName ofBean(String bean) {
		return new TaskName(this.value + OF_BEAN + bean);
	}

	public String withoutBean() {
		int end = this.value.lastIndexOf(OF_BEAN);
		return (end >= 0) ? this.value.substring(0, end) : this.value;
	}

}
