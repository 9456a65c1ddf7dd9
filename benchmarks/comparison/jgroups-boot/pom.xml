<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>io.macula</groupId>
		<artifactId>comparison</artifactId>
		<version>0.10.0</version>
	</parent>

	<artifactId>comparison-jgroups-boot</artifactId>
	<name>comparison-jgroups-boot</name>
	<description>A JGroups node in an application without a web server</description>

	<dependencies>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>comparison-jgroups</artifactId>
			<version>${project.version}</version>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter</artifactId>
		</dependency>
	</dependencies>
</project>
