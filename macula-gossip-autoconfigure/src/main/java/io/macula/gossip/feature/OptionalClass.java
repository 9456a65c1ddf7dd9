package io.macula.gossip.feature;

/**
 * The optional libraries that the base auto-configuration or several features use.
 */
public enum OptionalClass implements NamedClass {

	TRANSACTIONS("org.springframework.transaction.support.TransactionSynchronizationManager"),

	REACTOR("reactor.core.publisher.Mono"),

	COROUTINES("kotlinx.coroutines.reactor.MonoKt"),

	ENVIRONMENT_CHANGE("org.springframework.cloud.context.environment.EnvironmentChangeEvent"),

	SERVER_SSL("org.springframework.boot.web.server.Ssl"),

	SPRING_BOOT_3_5("org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty");

	private final String className;

	OptionalClass(String className) {
		this.className = className;
	}

	@Override
	public String className() {
		return this.className;
	}

}
