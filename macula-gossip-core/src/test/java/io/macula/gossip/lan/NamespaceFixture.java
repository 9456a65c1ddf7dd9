package io.macula.gossip.lan;

import java.util.List;

import io.macula.gossip.fixture.ClusterView;
import io.macula.gossip.fixture.HostCluster;
import io.macula.gossip.fixture.HostLan;
import io.macula.gossip.fixture.JvmPeer;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * Base class for tests that reuse the same simulated hosts and processes. The processes
 * are reused because a JVM takes seconds to start. Each test begins and ends with all
 * nodes connected to each other.
 */
@Requires(Lan.Possible.class)
abstract class NamespaceFixture {

	/**
	 * Discards the hosts after a failure, so that their state cannot affect the next
	 * test.
	 */
	@RegisterExtension
	static final TestWatcher afterFailure = new TestWatcher() {

		@Override
		public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
			closeAll();
		}

	};

	private static HostLan sharedLan;

	private static HostCluster sharedCluster;

	private final int hostCount;

	private final int runningCount;

	HostLan lan;

	List<JvmPeer> hosts;

	ClusterView links;

	ClusterView heartbeat;

	/**
	 * Set the size of the LAN.
	 * @param hostCount the number of hosts
	 * @param runningCount the number of hosts that run nodes when a test begins
	 */
	NamespaceFixture(int hostCount, int runningCount) {
		this.hostCount = hostCount;
		this.runningCount = runningCount;
	}

	@AfterAll
	static void closeAll() {
		if (sharedLan != null) {
			// Closing the LAN also ends its processes
			sharedLan.close();
			sharedLan = null;
		}
	}

	@BeforeEach
	void ensureFullMesh() {
		if (sharedLan == null || !sharedCluster.isFullMesh()) {
			closeAll();
			startAll();
		}
		this.lan = sharedLan;
		this.hosts = sharedCluster.peers();
		this.links = sharedCluster.links();
		this.heartbeat = sharedCluster.heartbeat();
	}

	private void startAll() {
		sharedCluster = new HostCluster();
		sharedLan = new HostLan(this.hostCount);
		for (int host = 1; host <= this.runningCount; host++) {
			sharedCluster.add(HostCluster.startOnHost(sharedLan, host));
		}
		sharedCluster.awaitUpOnce();
		sharedCluster.forget();
	}

	@AfterEach
	void heal() {
		if (sharedLan != null) {
			sharedLan.run("heal");
			sharedCluster.forget();
		}
	}

}
