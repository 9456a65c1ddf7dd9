package io.macula.gossip.autoconfigure.leader;

import java.time.Duration;
import java.util.Optional;

import io.macula.gossip.GossipClusterService;
import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.GossipProperties;
import io.macula.gossip.autoconfigure.PauseLimit;
import io.macula.gossip.autoconfigure.binding.TestEnvironment;
import io.macula.gossip.autoconfigure.check.OpenClusterCheck;
import io.macula.gossip.autoconfigure.condition.ConditionalOnFeature;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.autoconfigure.lifecycle.ContextTree;
import io.macula.gossip.autoconfigure.metadata.ApplicationName;
import io.macula.gossip.feature.FeatureNode;
import io.macula.gossip.leader.LeaderOnly;
import io.macula.gossip.leader.Leadership;
import io.macula.gossip.leader.election.ElectionSettings;
import io.macula.gossip.leader.proxy.AdviceOrderPostProcessor;
import io.macula.gossip.leader.proxy.LeaderOnlyPostProcessor;
import io.macula.gossip.leader.runner.GossipLeadership;
import io.macula.gossip.leader.runner.IntegrationLeaderEvents;
import io.macula.gossip.leader.runner.LeaderShutdown;
import io.macula.gossip.leader.runner.LeadershipPublisher;
import io.macula.gossip.leader.task.TaskAdapters;
import io.macula.gossip.routing.Rotation;
import io.macula.gossip.support.Standalone;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ExitCodeExceptionMapper;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.integration.leader.event.OnGrantedEvent;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for the leader. Its post-processor
 * is always present, so that {@link LeaderOnly} is never silently ignored.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@NotScanned
@Import({ LeaderOnlyPostProcessor.class, AdviceOrderPostProcessor.class, GossipLeaderViewAutoConfiguration.class })
public final class GossipLeaderAutoConfiguration {

	@Configuration(proxyBeanMethods = false)
	@NotScanned
	@ConditionalOnFeature(of = LeaderSwitches.class, setting = LeaderSwitches.LEADER)
	@ConditionalOnSingleCandidate(GossipClusterService.class)
	@EnableConfigurationProperties(GossipProperties.class)
	@ImportRuntimeHints(TaskAdapters.Hints.class)
	static class ElectionConfiguration {

		@Bean
		@ConditionalOnMissingBean(Leadership.class)
		GossipLeadership gossipLeadership(GossipClusterService cluster, GossipProperties properties,
				ApplicationContext context, ObjectProvider<Rotation> rotations) {
			FeatureNode node = FeatureNode.of(cluster);
			// A mocked service has no mode of its own
			if (node.isStandalone() || (properties.isStandalone() && node.messenger().isEmpty())) {
				return GossipLeadership.standalone(node, properties.getLeader().isCandidate(),
						new LeadershipPublisher(ContextTree.synchronousPublisherOf(context)));
			}
			if (properties.getLeader().isEnabled() || !properties.isStandalone()) {
				properties.requireLinks("leader.enabled");
			}
			OpenClusterCheck.add(cluster, context.getEnvironment(), "leader.enabled",
					() -> Optional.of("Each machine would elect its own leader, and run every job."));
			int minimum = properties.getLeader().getMinimumNodes();
			if (minimum < 1) {
				throw new GossipConfigurationException("leader.minimum-nodes",
						minimum + " is not a number of instances.", "Use 1 or more; this instance counts too.");
			}
			Rotation rotation = rotations.getIfUnique();
			return new GossipLeadership(node,
					new ElectionSettings(properties.getLeader().isCandidate(), minimum, minorityWait(properties),
							properties.getInterval().multipliedBy(2), PauseLimit.of(properties),
							minPause(properties.getInterval())),
					applicationName(context.getEnvironment()),
					() -> rotation == null || !rotation.has(Rotation.Reason.UNHEALTHY),
					new LeadershipPublisher(ContextTree.synchronousPublisherOf(context)));
		}

		private static Duration minorityWait(GossipProperties properties) {
			Duration wait = properties.getLeader().getMinorityWait();
			if (wait.isNegative() || wait.compareTo(Duration.ofDays(365)) > 0) {
				throw new GossipConfigurationException("leader.minority-wait", wait + " is out of range.",
						"Use a duration from 0s to 365d.");
			}
			return wait;
		}

		/**
		 * A test's properties often replace those of the application.
		 */
		private static @Nullable String applicationName(Environment environment) {
			String name = ApplicationName.of(environment);
			if (name == null && !TestEnvironment.isTest(environment) && !Standalone.isRequested(environment)) {
				throw new GossipConfigurationException("leader.enabled",
						"This application has no name, so it would share its leader with every other unnamed application, and might never run its jobs.",
						"Set spring.application.name.");
			}
			return name;
		}

		@Bean
		LeaderShutdown gossipLeaderShutdown(ObjectProvider<GossipLeadership> leadership, LeaderOnlyPostProcessor jobs) {
			return new LeaderShutdown(leadership::getIfUnique, jobs.runningJobs());
		}

		@Bean(defaultCandidate = false)
		@Lazy(false)
		StartUpExitCode gossipStartUpTasks(LeaderOnlyPostProcessor jobs, GossipClusterService cluster,
				ObjectProvider<ExitCodeExceptionMapper> mappers) {
			return new StartUpExitCode(jobs, cluster, mappers);
		}

		/**
		 * Shorter stalls are common on a busy machine, and must not cost the lead when
		 * another instance happens to fail. The election makes a step at least every 100
		 * ms.
		 */
		private static Duration minPause(Duration interval) {
			return Duration.ofMillis(Math.max(250, Math.min(1000, interval.toMillis())));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@NotScanned
	@ConditionalOnFeature(of = LeaderSwitches.class, setting = LeaderSwitches.LEADER)
	@ConditionalOnClass(OnGrantedEvent.class)
	@ConditionalOnBean(GossipProperties.class)
	static class IntegrationConfiguration {

		@Bean
		IntegrationLeaderEvents gossipIntegrationLeaderEvents(ApplicationContext context, GossipProperties properties) {
			return new IntegrationLeaderEvents(new LeadershipPublisher(ContextTree.synchronousPublisherOf(context)),
					properties.getLeader().getRole());
		}

	}

}
