package io.macula.gossip.integration.deployment;

import java.util.List;
import java.util.stream.Stream;

import io.macula.gossip.testing.ApplicationProcess;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Lan;

/**
 * A process that runs {@link Shop} on a host of a simulated LAN.
 */
final class ShopProcess extends ApplicationProcess {

	private static final String UNUSED = String.join(",",
			"org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
			"org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration",
			"org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration",
			"org.springframework.boot.data.redis.autoconfigure.DataRedisReactiveAutoConfiguration",
			"org.springframework.boot.integration.autoconfigure.IntegrationAutoConfiguration");

	private final long startedAt = System.nanoTime();

	ShopProcess(Lan lan, int host, String database, int version, int schedulerThreads, int minimumNodes) {
		super(Stream
			.concat(lan.command(host).stream(), ChildProcess
				.java("-XX:+UseSerialGC", "-Xmx192m", Shop.class.getName(), "--spring.application.name=shop",
						"--spring.application.version=" + version, "--spring.main.web-application-type=servlet",
						"--server.address=0.0.0.0", "--spring.autoconfigure.exclude=" + UNUSED,
						"--spring.datasource.url=" + database, "--spring.task.scheduling.pool.size=" + schedulerThreads,
						"--spring.cloud.loadbalancer.retry.enabled=false", "--macula.gossip.secret=hush",
						"--macula.gossip.drain.delay=500ms", "--macula.gossip.cache.names=prices",
						"--macula.gossip.leader.enabled=true", "--macula.gossip.leader.minimum-nodes=" + minimumNodes)
				.stream())
			.toList());
	}

	long startedAt() {
		return this.startedAt;
	}

	/**
	 * Return the output lines that start with one of the given keywords, in order. For
	 * example, {@code reports("request")} selects the lines that start with
	 * {@code > request}. Each line is split into the keyword, the next word and the rest.
	 */
	List<String[]> reports(String... kinds) {
		return lines().stream()
			.filter((line) -> Stream.of(kinds)
				.anyMatch((kind) -> line.startsWith(kind + " ", 2) && line.startsWith(">")))
			.map((line) -> line.substring(2).split(" ", 3))
			.toList();
	}

}
