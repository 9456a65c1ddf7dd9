package io.macula.gossip.autoconfigure.grpc;

import java.lang.reflect.Method;
import java.util.stream.Stream;

import io.macula.gossip.ServiceMetadata;
import io.macula.gossip.autoconfigure.GossipProperties;
import org.junit.jupiter.api.Test;

import org.springframework.boot.grpc.server.GrpcServletRegistration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link GrpcServerMetadata}, which knows the bean of gRPC's servlet by name.
 */
class GrpcServerMetadataIT {

	@Test
	void whenGrpcRunsAsAServletShouldPublishThePortOfTheWebServer() throws ClassNotFoundException {
		try (GenericApplicationContext context = new GenericApplicationContext()) {
			context.setEnvironment(new MockEnvironment().withProperty("local.server.port", "8080"));
			context.registerBean(nameOfSpringBootsBean(), Object.class);
			context.refresh();
			assertThat(new GrpcServerMetadata(context, new GossipProperties()).entries())
				.containsEntry(ServiceMetadata.GRPC_PORT, "8080");
		}
	}

	/**
	 * The real bean needs gRPC's servlet, which is not on the class path.
	 */
	private static String nameOfSpringBootsBean() throws ClassNotFoundException {
		Method method = Stream
			.of(Class.forName("org.springframework.boot.grpc.server.autoconfigure.ServletGrpcServerConfiguration")
				.getDeclaredMethods())
			.filter((each) -> each.getReturnType() == GrpcServletRegistration.class)
			.findFirst()
			.orElseThrow();
		return Stream.of(AnnotatedElementUtils.getMergedAnnotation(method, Bean.class).name())
			.findFirst()
			.orElse(method.getName());
	}

}
