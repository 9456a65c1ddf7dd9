<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>io.macula</groupId>
		<artifactId>macula-gossip-parent</artifactId>
		<version>0.10.0</version>
	</parent>

	<artifactId>macula-gossip-spring-boot-starter</artifactId>
	<name>macula-gossip-spring-boot-starter</name>
	<description>Starter: add it, and Spring Boot applications on one LAN find each other</description>

	<dependencies>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>macula-gossip-autoconfigure</artifactId>
		</dependency>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>macula-gossip-boot3</artifactId>
		</dependency>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>macula-gossip-events</artifactId>
		</dependency>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>macula-gossip-cache</artifactId>
		</dependency>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>macula-gossip-leader</artifactId>
		</dependency>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>macula-gossip-discovery</artifactId>
		</dependency>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>macula-gossip-beam</artifactId>
		</dependency>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>macula-gossip-hazelcast</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter</artifactId>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-jar-plugin</artifactId>
				<configuration>
					<archive>
						<manifestEntries>
							<Spring-Boot-Jar-Type>dependencies-starter</Spring-Boot-Jar-Type>
						</manifestEntries>
					</archive>
				</configuration>
				<executions>
					<!-- Maven Central requires a Javadoc jar, even an empty one -->
					<execution>
						<id>javadoc</id>
						<goals>
							<goal>jar</goal>
						</goals>
						<configuration>
							<classifier>javadoc</classifier>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-source-plugin</artifactId>
				<configuration>
					<forceCreation>true</forceCreation>
				</configuration>
			</plugin>
		</plugins>
	</build>
</project>
