package io.macula.gossip.contract;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import com.jayway.jsonpath.JsonPath;

import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;

/**
 * The starter's properties, as its configuration metadata lists them.
 */
public final class SettingNames {

	private SettingNames() {
	}

	public static List<String> all() throws IOException {
		List<String> properties = new ArrayList<>();
		for (Resource metadata : new PathMatchingResourcePatternResolver()
			.getResources("classpath*:META-INF/spring-configuration-metadata.json")) {
			properties
				.addAll(JsonPath.read(metadata.getContentAsString(StandardCharsets.UTF_8), "$..properties[*].name"));
		}
		return properties.stream().filter((name) -> name.startsWith("macula.gossip.")).toList();
	}

}
