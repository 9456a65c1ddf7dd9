package io.macula.gossip.benchmarks.comparison.integrations;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import io.macula.gossip.benchmarks.comparison.NodeProgram;
import io.macula.gossip.benchmarks.comparison.Place;

/**
 * A process with many {@link LightPeer simulated peers}.
 */
public final class LightPeers {

	private static final long INTERVAL_MILLIS = 1500;

	private LightPeers() {
	}

	/**
	 * Run the peers.
	 * @param args see {@link Place}, followed by their number and {@code multicast},
	 * {@code unicast} or {@code encrypted}, which uses multicast
	 * @throws IOException if a socket cannot be opened
	 */
	public static void main(String[] args) throws IOException {
		int port = Place.of(args).basePort();
		int count = Integer.parseInt(args[2]);
		String mode = args[3];
		List<LightPeer> peers = new CopyOnWriteArrayList<>();
		ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
		for (int i = 0; i < count; i++) {
			int index = i;
			peers.add(new LightPeer(i, port, mode));
			// Real nodes do not announce at the same moment
			timer.scheduleAtFixedRate(() -> peers.get(index).announce(), INTERVAL_MILLIS * i / count, INTERVAL_MILLIS,
					TimeUnit.MILLISECONDS);
		}
		NodeProgram.say("ready");
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		int restarts = 0;
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			long begun = System.nanoTime();
			if (line.equals("start")) {
				peers.forEach(LightPeer::start);
			}
			else {
				restarts++;
				peers.set(restarts, new LightPeer(count + restarts, port, mode)).close();
				peers.get(restarts).start();
			}
			NodeProgram.say(line + " " + begun);
		}
		System.exit(0);
	}

}
