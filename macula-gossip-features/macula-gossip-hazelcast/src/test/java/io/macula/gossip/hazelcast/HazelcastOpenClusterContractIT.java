package io.macula.gossip.hazelcast;

import java.util.ArrayList;
import java.util.List;

import com.hazelcast.core.HazelcastInstance;
import io.macula.gossip.testing.ChildProcess;
import io.macula.gossip.testing.Lan;
import io.macula.gossip.testing.Requires;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that Hazelcast's discovery needs a key on a host that other machines can reach.
 */
@Tag("slow")
@Requires(Lan.Possible.class)
class HazelcastOpenClusterContractIT {

	@Test
	void withoutAKeyShouldNotStart() {
		assertThat(run())
			.contains("APPLICATION FAILED TO START", "macula.gossip.hazelcast.enabled", "macula.gossip.secret",
					"macula.gossip.standalone=true", "macula.gossip.trust-open-cluster")
			.doesNotContain("> members");
	}

	@Test
	void withAKeyShouldStart() {
		assertThat(run("--macula.gossip.secret=hush")).contains("> members 1");
	}

	private static String run(String... arguments) {
		try (Lan lan = new Lan(1)) {
			List<String> command = new ArrayList<>(lan.command(1));
			command.addAll(ChildProcess.java("-Dhazelcast.phone.home.enabled=false", Application.class.getName(),
					"--spring.application.name=orders", "--macula.gossip.hazelcast.enabled=true"));
			command.addAll(List.of(arguments));
			return ChildProcess.run(command).output();
		}
	}

	@EnableAutoConfiguration
	public static class Application {

		public static void main(String[] args) {
			try (ConfigurableApplicationContext context = SpringApplication.run(Application.class, args)) {
				System.out
					.println("> members " + context.getBean(HazelcastInstance.class).getCluster().getMembers().size());
			}
		}

	}

}
