package io.macula.gossip.service;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

import io.macula.gossip.GossipClusterService;

/**
 * Exhausts a resource of the process, and for a while also takes whatever is released.
 */
final class Hoard {

	private static final long STEP_NANOS = Duration.ofMillis(10).toNanos();

	private static final int LARGEST = 1 << 20;

	private static final int SMALLEST = 1 << 12;

	/**
	 * Bytes of heap left free so that a node can keep running.
	 */
	private static final int LEFT = 1 << 17;

	/**
	 * Preallocated, because it could not grow once the heap is full.
	 */
	private static final Object[] hoarded = new Object[1 << 17];

	private static int size;

	private Hoard() {
	}

	/**
	 * Exhaust a resource, and release it before returning.
	 * @param what the resource and the duration in milliseconds:
	 * {@code descriptors 3000}, {@code heap 3000} to leave a small reserve, or
	 * {@code whole-heap 3000} to leave none
	 */
	static void of(String what) {
		String[] words = what.split(" ");
		LongConsumer take = switch (words[0]) {
			case "descriptors" -> {
				loadAll();
				yield (end) -> takeDescriptors();
			}
			case "heap" -> (end) -> takeHeap(LEFT, end);
			case "whole-heap" -> {
				loadAll();
				yield (end) -> takeHeap(0, end);
			}
			default -> throw new IllegalArgumentException(what);
		};
		long end = System.nanoTime() + Duration.ofMillis(Long.parseLong(words[1])).toNanos();
		while (System.nanoTime() - end < 0) {
			// First, because linking the call needs memory
			LockSupport.parkNanos(STEP_NANOS);
			take.accept(end);
		}
		giveBack();
	}

	/**
	 * Load and initialize the product's classes in advance, because a failure to do so is
	 * permanent. Tests load them from a directory, which needs a descriptor for each
	 * class, unlike an open jar.
	 */
	private static void loadAll() {
		try {
			Path classes = Path
				.of(GossipClusterService.class.getProtectionDomain().getCodeSource().getLocation().toURI());
			try (Stream<Path> files = Files.walk(classes)) {
				files.map((file) -> classes.relativize(file).toString())
					.filter((file) -> file.endsWith(".class"))
					.forEach((file) -> load(file.replace(".class", "").replace('/', '.')));
			}
		}
		catch (IOException | URISyntaxException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static void load(String name) {
		try {
			Class.forName(name);
		}
		catch (ClassNotFoundException | LinkageError ex) {
			// The class needs an optional dependency that is not in use
		}
	}

	private static void takeDescriptors() {
		try {
			while (true) {
				hoarded[size] = new FileInputStream("/dev/null");
				size++;
			}
		}
		catch (IOException ex) {
			// No descriptors are left
		}
	}

	/**
	 * Fill the heap.
	 * @param left the number of bytes to leave free for other threads
	 * @param end when to stop; while other threads free memory, each array can cost a
	 * full collection
	 */
	private static void takeHeap(int left, long end) {
		for (int bytes = LARGEST; bytes >= SMALLEST; bytes /= 2) {
			try {
				while (size < hoarded.length && System.nanoTime() - end < 0) {
					hoarded[size] = new byte[bytes + left];
					hoarded[size] = null;
					hoarded[size] = new byte[bytes];
					size++;
				}
			}
			catch (OutOfMemoryError ex) {
				// Continue with smaller arrays
			}
		}
	}

	private static void giveBack() {
		while (size > 0) {
			size--;
			if (hoarded[size] instanceof InputStream stream) {
				try {
					stream.close();
				}
				catch (IOException ex) {
					// The descriptor is released anyway
				}
			}
			hoarded[size] = null;
		}
	}

}
