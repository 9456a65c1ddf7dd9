package io.macula.gossip.aot;

import java.nio.file.Path;
import java.util.List;

import com.jayway.jsonpath.DocumentContext;
import com.jayway.jsonpath.JsonPath;
import io.macula.gossip.cloud.GossipServiceInstance;
import io.macula.gossip.feature.OptionalClass;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplicationAotProcessor;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cloud.bus.event.RefreshRemoteApplicationEvent;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the code and native-image hints that Spring's AOT processing generates for
 * {@link EveryFeature}.
 */
class NativeHintsIT {

	private static final String APPLICATION = EveryFeature.class.getName();

	@TempDir
	static Path directory;

	private static DocumentContext hints;

	@BeforeAll
	static void process() throws Exception {
		SpringApplicationAotProcessor
			.main(new String[] { APPLICATION, directory + "/sources", directory + "/resources", directory + "/classes",
					"example", "shop", "--spring.application.name=shop", "--spring.main.web-application-type=servlet",
					"--management.endpoints.web.exposure.include=*", "--spring.cloud.refresh.enabled=false",
					"--spring.cloud.bus.enabled=true", "--spring.cloud.loadbalancer.eager-load.clients=orders",
					"--spring.cloud.loadbalancer.health-check.port=9090", "--macula.gossip.cache.names=*",
					"--macula.gossip.cache.direct-evictions=true", "--macula.gossip.leader.enabled=true",
					"--macula.gossip.hazelcast.enabled=true", "--macula.gossip.phoenix.pubsub=Shop.PubSub",
					"--macula.gossip.discovery.health-group=readiness" });
		hints = JsonPath.parse(
				directory.resolve("resources/META-INF/native-image/example/shop/reachability-metadata.json").toFile());
	}

	@ParameterizedTest
	@ValueSource(strings = { "beam", "bus", "cache", "cloud", "dashboard", "event", "grpc", "hazelcast", "leader" })
	void aotProcessingShouldGenerateSourcesForEveryFeature(String feature) {
		assertThat(directory.resolve("sources/io/macula/gossip/autoconfigure/" + feature)).isNotEmptyDirectory();
	}

	@ParameterizedTest
	@EnumSource(OptionalClass.class)
	void optionalClassShouldHaveAReflectionHintOnlyWhenOnTheClasspath(OptionalClass optional) {
		assertThat(read(optional.className(), "type")).hasSize(optional.isPresent() ? 1 : 0);
	}

	@ParameterizedTest
	@ValueSource(classes = { EveryFeature.Change.class, EveryFeature.OrderChange.class,
			RefreshRemoteApplicationEvent.class, TransactionSynchronizationManager.class })
	void reflectivelyUsedTypeShouldHaveAHint(Class<?> type) {
		assertThat(read(type.getName(), "type")).hasSize(1);
	}

	@ParameterizedTest
	@CsvSource({ "$Placed,order", "$Quote,symbol", "$Price,cents", "$Remark,text", "$Reindex,getIndex", "$Shop,run",
			"$Shop,price", "$Shop,said", "java.lang.Thread,ofVirtual", "java.lang.Thread$Builder,factory",
			"java.lang.Thread$Builder$OfVirtual,name",
			"java.lang.Thread$Builder$OfVirtual,inheritInheritableThreadLocals",
			"org.hibernate.cache.jcache.internal.JCacheRegionFactory,getCacheManager",
			"org.springframework.context.event.SimpleApplicationEventMulticaster,invokeListener",
			"org.springframework.context.event.AbstractApplicationEventMulticaster,getApplicationListeners" })
	void reflectivelyUsedMethodShouldHaveAHint(String type, String method) {
		assertThat(read(type.startsWith("$") ? APPLICATION + type : type, "methods[*].name")).contains(method);
	}

	@ParameterizedTest
	@CsvSource({ "org.springframework.cache.interceptor.SimpleKey,params", "org.ehcache.core.EhcacheBase,store",
			"org.cache2k.core.WiredCache,writer",
			"org.springframework.cache.jcache.interceptor.AbstractJCacheKeyOperation,keyGenerator" })
	void reflectivelyUsedFieldShouldHaveAHint(Class<?> type, String field) {
		assertThat(type).hasDeclaredFields(field);
		assertThat(read(type.getName(), "fields[*].name")).contains(field);
	}

	@Test
	void cacheManagerProxyClassShouldHaveAReflectionHint() {
		assertThat(read(CaffeineCacheManager.class.getName() + "$$SpringCGLIB$$0", "type")).hasSize(1);
	}

	@Test
	void serviceInstanceShouldHaveMethodHintsForSpringCloudGateway() {
		assertThat(read(GossipServiceInstance.class.getName(), "allPublicMethods")).containsExactly(true);
	}

	@Test
	void resourceHintsShouldIncludeTheDashboardFilesAndTheListOfBusEvents() {
		String events = "META-INF/macula-gossip/bus-events.txt";
		assertThat(hints.<List<String>>read("$.resources[*].glob")).contains(events)
			.anyMatch((glob) -> glob.contains("gossip/actuate/dashboard"));
		assertThat(directory.resolve("resources/" + events)).content().contains(EveryFeature.Reindex.class.getName());
	}

	private static List<Object> read(String type, String path) {
		return hints.read("$.reflection[?(@.type == '%s')].%s".formatted(type, path));
	}

}
