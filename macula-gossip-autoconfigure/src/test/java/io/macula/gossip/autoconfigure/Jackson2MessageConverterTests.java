package io.macula.gossip.autoconfigure;

import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.jsontype.BasicPolymorphicTypeValidator;
import io.macula.gossip.GossipMessageConverter;
import io.macula.gossip.UnreadableMessageException;
import io.macula.gossip.json.jackson3.JacksonMessageConverter;
import io.macula.gossip.message.MessageCodec;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class Jackson2MessageConverterTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner().withConfiguration(
			AutoConfigurations.of(GossipJackson2AutoConfiguration.class, GossipJacksonAutoConfiguration.class));

	private final MessageCodec codec = new MessageCodec(
			io.macula.gossip.json.jackson2.JacksonMessageConverter.of(() -> null));

	@Test
	void whenJackson2And3ArePresentOnSpringBoot4ShouldUseJackson3() {
		this.contextRunner.run((context) -> assertThat(context.getBean(GossipMessageConverter.class))
			.isInstanceOf(JacksonMessageConverter.class));
	}

	@Test
	void whenOnlyJackson2IsPresentShouldUseTheApplicationsMapper() {
		ObjectMapper subclass = new ObjectMapper() {
		};
		subclass.setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
		this.contextRunner.withClassLoader(new FilteredClassLoader("tools.jackson"))
			.withBean(ObjectMapper.class, () -> subclass)
			.run((context) -> assertThat(context.getBean(GossipMessageConverter.class).write(new Price(7))).asString()
				.isEqualTo("{\"unit_price\":7}"));
	}

	@Test
	void whenMapperHasDefaultTypingShouldNotLetJsonChooseClasses() {
		ObjectMapper mapper = new ObjectMapper().activateDefaultTyping(
				BasicPolymorphicTypeValidator.builder().allowIfSubType(Object.class).build(),
				ObjectMapper.DefaultTyping.NON_FINAL);
		byte[] json = "[\"java.util.Date\",7]".getBytes(StandardCharsets.UTF_8);
		assertThat(io.macula.gossip.json.jackson2.JacksonMessageConverter.of(() -> mapper).read(json, Object.class))
			.isEqualTo(List.of("java.util.Date", 7));
	}

	@Test
	void whenValueDoesNotMatchTheTargetTypeShouldRejectTheMessage() {
		assertUnreadable(Map.of("unitPrice", 1.9), Price.class);
		assertUnreadable(Map.of("unitPrice", "5"), Price.class);
		assertUnreadable(1, DayOfWeek.class);
		assertUnreadable(Map.of("data", "AQID"), Blob.class);
		assertUnreadable(Map.of("buffer", "AQID"), Blob.class);
	}

	@Test
	void unknownFieldInAMessageShouldBeIgnored() {
		assertThat(this.codec.read(this.codec.write(Map.of("unitPrice", 5, "currency", "EUR"), true), Price.class))
			.isEqualTo(new Price(5));
	}

	@Test
	void recordWithAByteArrayShouldRoundTrip() {
		Blob read = (Blob) this.codec.read(this.codec.write(new Blob(new byte[] { 1, 2, 3 }, null), true), Blob.class);
		assertThat(read.data()).containsExactly(1, 2, 3);
	}

	private void assertUnreadable(Object value, Type type) {
		assertThatExceptionOfType(UnreadableMessageException.class)
			.isThrownBy(() -> this.codec.read(this.codec.write(value, true), type));
	}

	record Price(int unitPrice) {

	}

	record Blob(byte[] data, ByteBuffer buffer) {

	}

}
