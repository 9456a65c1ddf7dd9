<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>io.macula</groupId>
		<artifactId>comparison</artifactId>
		<version>0.10.0</version>
	</parent>

	<artifactId>comparison-eureka-server</artifactId>
	<name>comparison-eureka-server</name>
	<description>The Eureka server of the discovery benchmark</description>

	<dependencies>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>comparison-driver</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.cloud</groupId>
			<artifactId>spring-cloud-starter-netflix-eureka-server</artifactId>
		</dependency>
	</dependencies>
</project>
