package io.macula.gossip.aot;

import io.macula.gossip.GossipHandler;
import io.macula.gossip.beam.PhoenixListener;
import io.macula.gossip.event.ClusterEvent;
import io.macula.gossip.leader.LeaderOnly;

import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * An application that uses every feature, for AOT processing.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableCaching
@EnableScheduling
public class EveryFeature {

	public static void main(String[] arguments) {
		SpringApplication.run(EveryFeature.class, arguments);
	}

	@Bean
	Shop shop() {
		return new Shop();
	}

	public static class Shop implements CommandLineRunner {

		@EventListener
		public void changed(Change change) {
		}

		@GossipHandler("prices")
		public Price price(Quote quote) {
			return new Price(1);
		}

		@PhoenixListener("rooms")
		public void said(Remark remark) {
		}

		@CacheEvict("prices")
		public void evict(String symbol) {
		}

		@Override
		@LeaderOnly
		public void run(String... arguments) {
		}

	}

	public sealed interface Change permits OrderChange {

	}

	public sealed interface OrderChange extends Change permits Placed {

	}

	@ClusterEvent("placed")
	public record Placed(String order) implements OrderChange {
	}

	public record Quote(String symbol) {
	}

	public record Price(int cents) {
	}

	public record Remark(String text) {
	}

	public static class Reindex extends RemoteApplicationEvent {

		public String getIndex() {
			return "orders";
		}

	}

}
