package io.macula.gossip.distribution.epmd;

import java.net.InetAddress;
import java.util.List;

import io.macula.gossip.testing.ChildProcess;

/**
 * Runs an {@link EpmdRegistrar} in a separate JVM that a test can kill.
 */
public final class RegistrarProcess extends ChildProcess {

	private RegistrarProcess(List<String> command) {
		super(command);
	}

	/**
	 * Start a process and wait until it has registered its node with EPMD.
	 * @param epmdPort the TCP port on which EPMD listens
	 * @param name the node name to register, without the {@code @host} part
	 * @return the running process
	 */
	static RegistrarProcess start(int epmdPort, String name) throws Exception {
		RegistrarProcess process = new RegistrarProcess(
				ChildProcess.java(RegistrarProcess.class.getName(), String.valueOf(epmdPort), name));
		process.awaitLine("registered"::equals);
		return process;
	}

	/**
	 * Register a node with EPMD, and keep the node registered until standard input is
	 * closed.
	 * @param args two arguments: the TCP port of EPMD, and the node name without the
	 * {@code @host} part
	 */
	public static void main(String[] args) throws Exception {
		EpmdSettings settings = TestEpmdSettings.embedded(Integer.parseInt(args[0]),
				List.of(InetAddress.getLoopbackAddress()));
		EpmdListener listener = new EpmdListener() {

			@Override
			public void registered(long creation) {
				System.out.println("registered");
			}

		};
		try (EpmdRegistrar registrar = new EpmdRegistrar(new EpmdNode(args[1], 1, false), settings, Thread::new,
				listener)) {
			registrar.start();
			while (System.in.read() >= 0) {
				// Block until the test closes standard input
			}
		}
	}

}
