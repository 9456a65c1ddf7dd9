package io.macula.gossip.autoconfigure.binding;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.macula.gossip.GossipConfigurationException;
import io.macula.gossip.feature.Advisory;
import io.macula.gossip.service.config.KeyChecks;
import io.macula.gossip.support.Standalone;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Bindable.BindRestriction;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/**
 * Checks each value that Spring Boot binds below {@code macula.gossip}, whatever its
 * property source. Harmless slips are corrected, likely mistakes are logged, and an
 * unresolved placeholder fails at start-up. No message contains a key.
 */
public final class PropertyChecks implements ConfigurationPropertiesBindHandlerAdvisor {

	private static final Log logger = LogFactory.getLog(PropertyChecks.class);

	private final Class<?> propertiesType;

	private final Environment environment;

	private final boolean placeholdersRequired;

	/**
	 * Create the checks.
	 * @param propertiesType the class that is bound to {@code macula.gossip}
	 * @param environment resolves placeholders
	 */
	public PropertyChecks(Class<?> propertiesType, Environment environment) {
		this.propertiesType = propertiesType;
		this.environment = environment;
		this.placeholdersRequired = !TestEnvironment.isTest(environment);
	}

	@Override
	public BindHandler apply(BindHandler parent) {
		return new Handler(parent);
	}

	/**
	 * Handles the binding of one bean, on one thread. Ignores beans other than the gossip
	 * properties.
	 */
	private final class Handler extends AbstractBindHandler {

		private final Placeholders placeholders = new Placeholders(PropertyChecks.this.environment);

		private final Supplier<UnknownProperties> names = SingletonSupplier
			.of(() -> new UnknownProperties(PropertyChecks.this.propertiesType));

		private boolean gossipProperties;

		private boolean standalone;

		private Handler(BindHandler parent) {
			super(parent);
		}

		@Override
		public <T> @Nullable Bindable<T> onStart(ConfigurationPropertyName name, Bindable<T> target,
				BindContext context) {
			if (context.getDepth() == 0) {
				this.gossipProperties = name.equals(Setting.PREFIX)
						&& PropertyChecks.this.propertiesType.isAssignableFrom(target.getType().toClass());
				this.standalone = this.gossipProperties && TestEnvironment.binder(PropertyChecks.this.environment)
					.bind(Standalone.PROPERTY, Boolean.class)
					.orElseGet(() -> false);
			}
			if (this.gossipProperties && isEmptyHeading(name, context)) {
				// Bind only its children, which other sources may have
				return super.onStart(name, target.withBindRestrictions(BindRestriction.NO_DIRECT_PROPERTY), context);
			}
			return super.onStart(name, target, context);
		}

		/**
		 * A YAML heading whose children are commented out has an empty value.
		 */
		private boolean isEmptyHeading(ConfigurationPropertyName name, BindContext context) {
			if (this.names.get().isGroup(name)) {
				for (ConfigurationPropertySource source : context.getSources()) {
					ConfigurationProperty property = source.getConfigurationProperty(name);
					if (property != null) {
						if (context.getDepth() > 0) {
							// Spring Boot's own report would show the key
							MissingKey.checkSpace(property);
						}
						return UnknownProperties.isEmpty(property);
					}
				}
			}
			return false;
		}

		@Override
		public @Nullable Object onSuccess(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
				Object result) {
			if (!this.gossipProperties) {
				return super.onSuccess(name, target, context, result);
			}
			Setting setting = Setting.of(name, target, context);
			if (setting != null && countsAsUnset(setting)) {
				// A test can override the mode, and its cluster must not become an open
				// one
				return (setting.isKey() && !PropertyChecks.this.placeholdersRequired) ? result : unset(name, result);
			}
			if (setting != null) {
				checkPlaceholders(setting);
				if (isUnsetInTest(setting)) {
					return unset(name, result);
				}
				checkResolved(setting);
				warn(setting);
			}
			Object cleaned = clean(name, result);
			return (cleaned != null) ? super.onSuccess(name, target, context, cleaned) : null;
		}

		/**
		 * Convert the value again without surrounding whitespace. An empty value leaves
		 * the default in place.
		 */
		@Override
		public @Nullable Object onFailure(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
				Exception error) throws Exception {
			Setting setting = (this.gossipProperties && error instanceof ConversionFailedException)
					? Setting.of(name, target, context) : null;
			if (setting != null && ServiceLinks.isAddress(setting.property())) {
				String hidden = ServiceLinks.hiddenValue(name, context, PropertyChecks.this.environment);
				if (!setting.text().equals(hidden)) {
					return hidden;
				}
			}
			if (setting != null && countsAsUnset(setting)) {
				return null;
			}
			if (setting != null) {
				checkPlaceholders(setting);
				if (isUnsetInTest(setting)) {
					return null;
				}
				if (setting.text().isBlank()) {
					return null;
				}
				if (!setting.text().equals(setting.text().strip())) {
					warn(setting);
					return setting.text().strip();
				}
			}
			return super.onFailure(name, target, context, error);
		}

		@Override
		public void onFinish(ConfigurationPropertyName name, Bindable<?> target, BindContext context,
				@Nullable Object result) throws Exception {
			if (this.gossipProperties && context.getDepth() == 0) {
				Advisory.check("the names of the properties",
						() -> this.names.get()
							.find(context.getSources(), PropertyChecks.this.environment,
									this.placeholders::isReferenced)
							.forEach((unknown) -> logger.warn(unknown.warning())));
				Advisory.check("the keys of the metadata",
						() -> MetadataKeys.warning(context.getSources()).ifPresent(logger::warn));
			}
			super.onFinish(name, target, context, result);
		}

		/**
		 * A standalone instance lacks the variables of production. It needs them only for
		 * the settings that decide what it does by itself.
		 */
		private boolean countsAsUnset(Setting setting) {
			if (!this.standalone || setting.shortName().matches("leader\\.(candidate|role)|(cache|phoenix)\\..*")) {
				return false;
			}
			String variable = this.placeholders.findUnresolved(setting);
			// The mode ignores a bundle, even if a customizer turns the mode off
			if (variable != null && !setting.shortName().startsWith("distribution.ssl.")) {
				TestEnvironment.noteUnset(setting, variable, PropertyChecks.this.environment);
			}
			return variable != null;
		}

		private boolean isUnsetInTest(Setting setting) {
			return TestEnvironment.countsAsUnset(setting, this.placeholders.findUnresolved(setting),
					PropertyChecks.this.environment);
		}

		/**
		 * Return what to bind instead of a value that counts as unset.
		 */
		private static @Nullable Object unset(ConfigurationPropertyName name, Object value) {
			if (value instanceof List<?>) {
				// Spring Boot has already filled the property's own list
				return new ArrayList<>();
			}
			// A list must have no gap, and its blank entries are removed later
			return name.isLastElementIndexed() ? "" : null;
		}

		private void warn(Setting setting) {
			if (this.standalone && setting.isKey()) {
				return;
			}
			Advisory.check("the value of a property", () -> ValueWarnings.of(setting)
				.forEach((problem) -> logger.warn(setting.describe() + " " + problem)));
		}

		private void checkResolved(Setting setting) {
			if (PropertyChecks.this.placeholdersRequired && !this.standalone && setting.isOwnKey()
					&& setting.isUnresolvedUrl()) {
				KeyChecks.Mistake mistake = KeyChecks.unresolved();
				throw new GossipConfigurationException(setting.shortName(), "The value " + mistake.problem(),
						mistake.remedy());
			}
		}

		private void checkPlaceholders(Setting setting) {
			String variable = this.placeholders.findUnresolved(setting);
			if (variable == null) {
				return;
			}
			boolean shown = Placeholders.mayShow(setting, variable);
			String problem = shown ? "refers to the variable '%s', which is not set.".formatted(variable)
					: "contains a ${...} placeholder that is not set. It is not shown, because it may be part of the key.";
			if (PropertyChecks.this.placeholdersRequired) {
				throw new GossipConfigurationException(setting.shortName(), "The value " + problem, shown
						? remedy(setting, variable) : "Set the variable, or use a key that does not contain '${'.");
			}
			logger.warn("%s %s Outside tests this fails at start-up.".formatted(setting.describe(), problem));
		}

		/**
		 * A default for a key would be known to everyone who can read the file.
		 */
		private static String remedy(Setting setting, String variable) {
			return (setting.isKey()
					? "Set %s in the environment. For a CDS or AOT training run, give it any value and set macula.gossip.auto-startup=false."
					: "Set %1$s in the environment, or give a default as in ${%1$s:default}. To keep the text as it is, write \\${%1$s}.")
				.formatted(variable);
		}

		private static @Nullable Object clean(ConfigurationPropertyName name, Object value) {
			if (value instanceof List<?> list) {
				return new ArrayList<>(
						list.stream().filter((entry) -> !(entry instanceof String text && text.isBlank())).toList());
			}
			if (!(value instanceof String text) || Setting.isKey(name) || Setting.isMetadata(name)) {
				return value;
			}
			// An empty bundle name must not turn TLS off
			boolean unset = text.isBlank() && !name.isLastElementIndexed() && !name.toString().endsWith(".ssl.bundle");
			return unset ? null : text.strip();
		}

	}

}
