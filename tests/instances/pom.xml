<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>io.macula</groupId>
		<artifactId>macula-gossip-parent</artifactId>
		<version>0.10.0</version>
		<relativePath>../../pom.xml</relativePath>
	</parent>

	<artifactId>instances</artifactId>
	<name>instances</name>
	<description>Starts the instances of the features' tests; never published</description>

	<properties>
		<maven.deploy.skip>true</maven.deploy.skip>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>macula-gossip-test</artifactId>
		</dependency>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>fixtures</artifactId>
			<version>${project.version}</version>
		</dependency>
		<!-- Each module brings the versions of its own Spring Boot -->
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-test</artifactId>
			<scope>provided</scope>
		</dependency>
		<dependency>
			<groupId>io.micrometer</groupId>
			<artifactId>micrometer-core</artifactId>
			<scope>provided</scope>
		</dependency>
	</dependencies>

</project>
