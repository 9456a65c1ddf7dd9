package io.macula.gossip.integration.cache;

import java.util.List;
import java.util.Optional;

import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Need;

/**
 * A {@code redis-server} on the loopback interface that stores nothing on disk.
 */
final class RedisServer extends ChildProcess {

	private final int port;

	RedisServer(int port) throws InterruptedException {
		super(List.of("redis-server", "--bind", "127.0.0.1", "--port", String.valueOf(port), "--save", ""));
		this.port = port;
		awaitLine((line) -> line.contains("Ready to accept connections"));
	}

	int port() {
		return this.port;
	}

	static final class Installed implements Need {

		@Override
		public Optional<String> missing() {
			try {
				ChildProcess.run(List.of("redis-server", "--version"));
				return Optional.empty();
			}
			catch (ChildProcess.NotStartedException ex) {
				return Optional.of("Redis, on the PATH: apt-get install redis-server");
			}
		}

	}

}
