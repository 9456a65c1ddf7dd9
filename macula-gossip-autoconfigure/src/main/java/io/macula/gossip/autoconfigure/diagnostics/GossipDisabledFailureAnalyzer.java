package io.macula.gossip.autoconfigure.diagnostics;

import java.util.List;
import java.util.Map;
import java.util.Set;

import io.macula.gossip.autoconfigure.binding.TestEnvironment;
import io.macula.gossip.autoconfigure.condition.FeatureSwitch;
import io.macula.gossip.support.Standalone;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.analyzer.AbstractInjectionFailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Reports a bean that is missing because a property switches it off, or a test slice
 * leaves it out. Runs before Spring Boot's own analyzer, which would suggest defining the
 * bean.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
class GossipDisabledFailureAnalyzer extends AbstractInjectionFailureAnalyzer<NoSuchBeanDefinitionException> {

	private static final String OWN = "io.macula.gossip.";

	/**
	 * By name, because most need an optional library.
	 */
	private static final Set<String> CORE = Set.of(OWN + "GossipClusterService", OWN + "GossipMessageConverter",
			OWN + "service.GossipClusterBuilder", OWN + "autoconfigure.GossipProperties",
			OWN + "event.ClusterEventPublisher", OWN + "event.ReactiveClusterEventPublisher", OWN + "beam.ErlangRpc",
			OWN + "actuate.GossipEndpoint", OWN + "actuate.GossipDashboardEndpoint",
			OWN + "actuate.GossipHealthIndicator", OWN + "actuate.GossipMetrics",
			OWN + "actuate.GossipTargetsEndpoint");

	private static final Feature DISCOVERY = new Feature("discovery.enabled", "true", true);

	private static final Map<String, Feature> FEATURES = Map.of(OWN + "leader.Leadership",
			new Feature("leader.enabled", "true", false), OWN + "cache.ClusterCaches",
			new Feature("cache.names", "<cache names>", false), OWN + "beam.PhoenixPubSub",
			new Feature("phoenix.pubsub", "<name, such as MyApp.PubSub>", false), OWN + "cloud.GossipDiscoveryClient",
			DISCOVERY, OWN + "cloud.GossipReactiveDiscoveryClient", DISCOVERY, OWN + "cloud.GossipRegistration",
			DISCOVERY, OWN + "cloud.GossipServiceRegistry", DISCOVERY,
			"org.springframework.cloud.client.serviceregistry.Registration", DISCOVERY,
			"org.springframework.cloud.client.serviceregistry.ServiceRegistry", DISCOVERY);

	private final Environment environment;

	private final @Nullable BeanFactory beans;

	GossipDisabledFailureAnalyzer(Environment environment, @Nullable BeanFactory beans) {
		this.beans = beans;
		this.environment = environment;
	}

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, NoSuchBeanDefinitionException cause,
			@Nullable String description) {
		Class<?> wanted = (cause.getResolvableType() != null) ? cause.getResolvableType().resolve() : null;
		if (wanted == null || cause instanceof NoUniqueBeanDefinitionException) {
			return null;
		}
		Feature feature = FEATURES.get(wanted.getName());
		String needs = "%s needs a %s, but ".formatted((description != null) ? description : "The application",
				wanted.getSimpleName());
		String optional = " To make the bean optional, inject an ObjectProvider<%s>.".formatted(wanted.getSimpleName());
		boolean off = feature != null && !feature.isOn(TestEnvironment.binder(this.environment))
				&& !(wanted.getName().equals(OWN + "leader.Leadership") && Standalone.isRequested(this.environment));
		if ((feature != null || CORE.contains(wanted.getName())) && !FeatureSwitch.GOSSIP.isOn(this.environment)) {
			return new FailureAnalysis(needs + "macula.gossip.enabled=false removes that bean.",
					"Set macula.gossip.standalone=true instead to run without a cluster, or macula.gossip.auto-startup=false to create all beans but start nothing."
							+ ((feature != null && off) ? " " + feature.remedy() : "") + optional,
					cause);
		}
		if (wanted.getName().startsWith(OWN) && (feature != null || CORE.contains(wanted.getName()))
				&& isSliceWithoutStarter()) {
			return new FailureAnalysis(needs + "a test slice does not load the starter.",
					sliceRemedy(wanted, off ? feature : null), cause);
		}
		return (feature != null && off)
				? new FailureAnalysis(needs + "that bean depends on %s.".formatted(feature.property()),
						feature.remedy() + optional, cause)
				: null;
	}

	private boolean isSliceWithoutStarter() {
		return !this.environment.getProperty(EnableAutoConfiguration.ENABLED_OVERRIDE_PROPERTY, Boolean.class, true)
				&& (this.beans == null || !this.beans.containsBean("gossipPropertyChecks"));
	}

	private static String sliceRemedy(Class<?> wanted, @Nullable Feature off) {
		String mock = "Declare a @MockitoBean %s in the test".formatted(wanted.getSimpleName());
		if (wanted.getName().matches(".*\\.(actuate\\..*|GossipRegistration|GossipServiceRegistry)")) {
			return mock + ". @AutoConfigureTestGossip provides this bean only in a @SpringBootTest.";
		}
		return mock + ", or add @AutoConfigureTestGossip from macula-gossip-spring-boot-starter-test"
				+ ((off != null) ? " and set %s=%s.".formatted(off.property(), off.example()) : ".");
	}

	/**
	 * The property that a bean depends on.
	 *
	 * @param setting its name below the prefix
	 * @param example the value that turns the feature on
	 * @param byDefault whether the feature is on without the property
	 */
	private record Feature(String setting, String example, boolean byDefault) {

		String property() {
			return "macula.gossip." + this.setting;
		}

		boolean isOn(Binder binder) {
			return this.example.equals("true") ? binder.bind(property(), Boolean.class).orElseGet(() -> this.byDefault)
					: binder.bind(property(), Bindable.listOf(String.class))
						.orElseGet(List::of)
						.stream()
						.anyMatch(StringUtils::hasText);
		}

		String remedy() {
			return "Set %s=%s.".formatted(property(), this.example);
		}

	}

}
