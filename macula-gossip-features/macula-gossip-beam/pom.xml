<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>io.macula</groupId>
		<artifactId>macula-gossip-features</artifactId>
		<version>0.10.0</version>
	</parent>

	<artifactId>macula-gossip-beam</artifactId>
	<name>macula-gossip-beam</name>
	<description>Phoenix.PubSub, and calls of Erlang and Elixir functions</description>

	<properties>
		<module.name>io.macula.gossip.beam</module.name>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>macula-gossip-events</artifactId>
		</dependency>
		<dependency>
			<groupId>io.micrometer</groupId>
			<artifactId>micrometer-core</artifactId>
			<optional>true</optional>
		</dependency>

		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-jackson</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>com.fasterxml.jackson.core</groupId>
			<artifactId>jackson-databind</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.projectreactor</groupId>
			<artifactId>reactor-core</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-actuator</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-javadoc-plugin</artifactId>
				<!-- The supported API, without its @Internal types; PublishedJavadocTests checks that -->
				<configuration>
					<sourceFileIncludes>
						<include>io/macula/gossip/beam/*.java</include>
					</sourceFileIncludes>
					<sourceFileExcludes>
						<exclude>**/beam/GossipErlangRpc.java</exclude>
						<exclude>**/beam/GossipPhoenixPubSub.java</exclude>
						<exclude>**/beam/StandalonePubSub.java</exclude>
					</sourceFileExcludes>
				</configuration>
			</plugin>
		</plugins>
	</build>

</project>
