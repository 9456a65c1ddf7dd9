<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>io.macula</groupId>
		<artifactId>comparison</artifactId>
		<version>0.1.0-SNAPSHOT</version>
		<relativePath>../comparison/pom.xml</relativePath>
	</parent>

	<artifactId>scale</artifactId>
	<name>scale</name>
	<description>Cluster size, memory and message throughput</description>

	<dependencies>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>comparison-driver</artifactId>
		</dependency>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>macula-gossip-autoconfigure</artifactId>
		</dependency>
	</dependencies>
</project>
