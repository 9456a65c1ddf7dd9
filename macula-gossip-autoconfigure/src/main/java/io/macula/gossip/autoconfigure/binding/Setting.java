package io.macula.gossip.autoconfigure.binding;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.origin.Origin;

/**
 * One configured value below {@code macula.gossip}.
 *
 * @param property the value as its property source has it
 * @param text the value with placeholders resolved, as far as they can be
 * @param target what the value is bound to
 */
record Setting(ConfigurationProperty property, String text, Bindable<?> target) {

	static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("macula.gossip");

	static final ConfigurationPropertyName METADATA = PREFIX.append("metadata");

	private static final List<ConfigurationPropertyName> KEYS = Stream
		.of("secret", "accepted-secrets", "distribution.cookie", "distribution.accepted-cookies")
		.map(PREFIX::append)
		.toList();

	/**
	 * Return the value that is being bound, or {@code null} if the name denotes a group
	 * of properties.
	 */
	static @Nullable Setting of(ConfigurationPropertyName name, Bindable<?> target, BindContext context) {
		ConfigurationProperty property = context.getConfigurationProperty();
		if (property == null || !property.getName().equals(name)) {
			return null;
		}
		Object value = property.getValue();
		String text = (value instanceof String)
				? context.getBinder().bind(name, Bindable.of(String.class)).orElseGet(value::toString)
				: value.toString();
		return new Setting(property, text, target);
	}

	static boolean isKey(ConfigurationPropertyName name) {
		return KEYS.stream().anyMatch((key) -> key.equals(name) || key.isAncestorOf(name));
	}

	static boolean isMetadata(ConfigurationPropertyName name) {
		return METADATA.isAncestorOf(name);
	}

	static String describe(ConfigurationProperty property) {
		Origin origin = property.getOrigin();
		return "'%s'%s".formatted(property.getName(), (origin != null) ? " (set in " + origin + ")" : "");
	}

	boolean isKey() {
		return isKey(this.property.getName());
	}

	/**
	 * Return whether this is a key that the node signs or dials with.
	 */
	boolean isOwnKey() {
		return isKey() && !shortName().contains("accepted");
	}

	/**
	 * Spring reads <code>${sm://name}</code> as the variable {@code sm} with the default
	 * {@code //name}, and an ARN in the same way.
	 */
	boolean isUnresolvedUrl() {
		String before = this.text.startsWith("//") ? ":" : "${arn:";
		return this.text.matches("(?s)//.*|aws.*:.*")
				&& this.property.getValue().toString().contains(before + this.text + "}");
	}

	boolean isText() {
		Class<?> type = this.target.getType().toClass();
		return type == String.class || type == List.class;
	}

	String shortName() {
		return this.property.getName().subName(PREFIX.getNumberOfElements()).toString();
	}

	/**
	 * Return the subject of a warning: the property and where it is set.
	 */
	String describe() {
		return "Property " + describe(this.property);
	}

	@Override
	public String toString() {
		return describe();
	}

}
