package io.macula.gossip.autoconfigure.cloud;

import io.macula.gossip.autoconfigure.GossipAutoConfiguration;
import io.macula.gossip.autoconfigure.condition.NotScanned;
import io.macula.gossip.routing.Rotation;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.context.restart.PauseHandler;
import org.springframework.cloud.context.restart.RestartEndpoint;
import org.springframework.context.annotation.Bean;

/**
 * {@link EnableAutoConfiguration Auto-configuration} that lets {@code /actuator/pause}
 * take this instance out of rotation, and {@code /actuator/resume} put it back.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@NotScanned
@ConditionalOnClass({ PauseHandler.class, Endpoint.class })
@ConditionalOnBean(Rotation.class)
public final class GossipPauseAutoConfiguration {

	@Bean
	PauseHandler gossipPauseHandler(Rotation rotation) {
		return new PauseHandler() {

			@Override
			public void pause() {
				rotation.set(Rotation.Reason.PAUSED, true);
			}

			@Override
			public void resume() {
				rotation.set(Rotation.Reason.PAUSED, false);
			}

		};
	}

	@Bean
	static BeanPostProcessor gossipResumeEndpointPostProcessor(ObjectProvider<RestartEndpoint> restart,
			ObjectProvider<Rotation> rotation) {
		return new BeanPostProcessor() {

			@Override
			public Object postProcessAfterInitialization(Object bean, String name) {
				return (bean.getClass() == RestartEndpoint.ResumeEndpoint.class)
						? new ResumingEndpoint(restart.getObject(), rotation.getObject()) : bean;
			}

		};
	}

	/**
	 * Spring Cloud's endpoint resumes only a stopped context, which pausing does not
	 * produce. A paused instance could never return.
	 */
	static class ResumingEndpoint extends RestartEndpoint.ResumeEndpoint {

		private final RestartEndpoint restart;

		private final Rotation rotation;

		ResumingEndpoint(RestartEndpoint restart, Rotation rotation) {
			restart.super();
			this.restart = restart;
			this.rotation = rotation;
		}

		@Override
		@WriteOperation
		public Boolean resume() {
			if (!this.rotation.has(Rotation.Reason.PAUSED)) {
				return super.resume();
			}
			this.restart.doResume();
			return true;
		}

	}

}
