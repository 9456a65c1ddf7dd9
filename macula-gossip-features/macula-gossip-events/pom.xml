<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>io.macula</groupId>
		<artifactId>macula-gossip-features</artifactId>
		<version>0.10.0</version>
	</parent>

	<artifactId>macula-gossip-events</artifactId>
	<name>macula-gossip-events</name>
	<description>Cluster events, the channels that carry them, and Spring Cloud Bus</description>

	<properties>
		<module.name>io.macula.gossip.events</module.name>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>macula-gossip-autoconfigure</artifactId>
		</dependency>
		<dependency>
			<groupId>io.micrometer</groupId>
			<artifactId>micrometer-core</artifactId>
			<optional>true</optional>
		</dependency>
		<dependency>
			<groupId>io.projectreactor</groupId>
			<artifactId>reactor-core</artifactId>
			<optional>true</optional>
		</dependency>
		<dependency>
			<groupId>org.springframework</groupId>
			<artifactId>spring-tx</artifactId>
			<optional>true</optional>
		</dependency>
		<dependency>
			<groupId>org.springframework.cloud</groupId>
			<artifactId>spring-cloud-bus</artifactId>
			<version>${spring-cloud-bus.version}</version>
			<optional>true</optional>
			<exclusions>
				<exclusion>
					<groupId>*</groupId>
					<artifactId>*</artifactId>
				</exclusion>
			</exclusions>
		</dependency>
		<dependency>
			<groupId>tools.jackson.core</groupId>
			<artifactId>jackson-databind</artifactId>
			<optional>true</optional>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-surefire-plugin</artifactId>
				<configuration>
					<!-- The tests run without these optional libraries, to show that none is required -->
					<classpathDependencyExcludes>
						<exclude>org.springframework.cloud:*</exclude>
					</classpathDependencyExcludes>
				</configuration>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-javadoc-plugin</artifactId>
				<!-- The supported API, without its @Internal types; PublishedJavadocTests checks that -->
				<configuration>
					<sourceFileIncludes>
						<include>io/macula/gossip/event/*.java</include>
					</sourceFileIncludes>
					<sourceFileExcludes>
						<exclude>**/event/BroadcastEventPublisher.java</exclude>
						<exclude>**/event/EventTypes.java</exclude>
						<exclude>**/event/HandledEvents.java</exclude>
						<exclude>**/event/ReactiveEventPublisher.java</exclude>
						<exclude>**/event/SpringEventSender.java</exclude>
					</sourceFileExcludes>
				</configuration>
			</plugin>
		</plugins>
	</build>

</project>
