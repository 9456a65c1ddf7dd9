package io.macula.gossip.sampletests;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;

import io.macula.gossip.sampletests.SampleContainer.Event;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.testcontainers.lifecycle.Startables;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The containers of one test. This class is also a JUnit extension that prints the
 * container logs when the test fails.
 */
public final class SampleCluster implements AfterTestExecutionCallback {

	/**
	 * Default announcement interval.
	 */
	public static final Duration INTERVAL = Duration.ofMillis(1500);

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	private final List<SampleContainer> containers = new CopyOnWriteArrayList<>();

	public void start(SampleContainer... started) {
		this.containers.addAll(List.of(started));
		Startables.deepStart(started).join();
	}

	/**
	 * Remove a container that has stopped.
	 */
	public void remove(SampleContainer container) {
		this.containers.remove(container);
		container.close();
	}

	public SampleContainer get(int index) {
		return this.containers.get(index);
	}

	public List<SampleContainer> all() {
		return this.containers;
	}

	public List<SampleContainer> others(SampleContainer container) {
		return this.containers.stream().filter((other) -> other != container).toList();
	}

	public boolean isFullyConnected() {
		return this.containers.stream()
			.allMatch((container) -> sees(container, others(container).toArray(SampleContainer[]::new)));
	}

	/**
	 * Return whether a container is linked to exactly the given containers.
	 */
	public boolean sees(SampleContainer container, SampleContainer... others) {
		Set<String> names = new TreeSet<>(Arrays.stream(others).map(SampleContainer::nodeName).toList());
		return container.up().equals(names);
	}

	/**
	 * Ignore the events that the containers have logged so far.
	 */
	public void watch() {
		this.containers.forEach(SampleContainer::watch);
	}

	public void await(Callable<Boolean> condition) {
		Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(100)).until(condition);
	}

	/**
	 * Check that no container logs a membership event for one announcement interval. Then
	 * check that no event was lost or duplicated. The events about each node must
	 * alternate between up and down. The last event must match the node's state in the
	 * Actuator endpoint.
	 */
	public void settle() {
		List<Integer> counts = counts();
		Awaitility.await().during(INTERVAL).atMost(INTERVAL.plusSeconds(1)).until(() -> counts().equals(counts));
		for (SampleContainer container : this.containers) {
			Map<String, Boolean> up = new HashMap<>();
			for (Event event : container.events()) {
				boolean before = up.getOrDefault(event.node(), false);
				assertThat(event.change().equals("up"))
					.as("up and down events alternate in container %s: %s", container.getContainerId(), event)
					.isNotEqualTo(before);
				up.put(event.node(), !before);
			}
			up.values().removeIf((value) -> !value);
			assertThat(container.up())
				.as("the Actuator endpoint of container %s lists exactly the nodes last logged as up",
						container.getContainerId())
				.isEqualTo(up.keySet());
		}
	}

	public void close() {
		this.containers.parallelStream().forEach(SampleContainer::close);
		this.containers.clear();
	}

	@Override
	public void afterTestExecution(ExtensionContext context) {
		if (context.getExecutionException().isPresent()) {
			this.containers.forEach(System.out::println);
		}
	}

	private List<Integer> counts() {
		return this.containers.stream().map((container) -> container.events().size()).toList();
	}

}
