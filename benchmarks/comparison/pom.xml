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

	<artifactId>comparison</artifactId>
	<packaging>pom</packaging>
	<name>comparison</name>
	<description>Benchmarks against other systems; a separate build, to keep their dependencies out of the main build</description>

	<!-- One module for each class path, because the systems' dependencies conflict -->
	<modules>
		<module>../../tests/fixtures</module>
		<module>../../macula-gossip-core</module>
		<module>../../macula-gossip-autoconfigure</module>
		<module>../../macula-gossip-features</module>
		<module>../../macula-gossip-test</module>
		<module>../../tests/instances</module>
		<module>../../macula-gossip-boot3</module>
		<module>../../macula-gossip-spring-boot-starter</module>
		<module>driver</module>
		<module>bare</module>
		<module>boot</module>
		<module>boot-web</module>
		<module>jgroups</module>
		<module>jgroups-boot</module>
		<module>hazelcast</module>
		<module>scalecube</module>
		<module>pekko</module>
		<module>eureka-client</module>
		<module>eureka-server</module>
		<module>discovery</module>
		<module>integrations</module>
	</modules>

	<properties>
		<maven.deploy.skip>true</maven.deploy.skip>
		<maven.install.skip>true</maven.install.skip>
		<spring-cloud.version>2026.0.0</spring-cloud.version>
	</properties>

	<dependencyManagement>
		<dependencies>
			<dependency>
				<groupId>io.macula</groupId>
				<artifactId>comparison-driver</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.macula</groupId>
				<artifactId>comparison-boot</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>org.springframework.cloud</groupId>
				<artifactId>spring-cloud-dependencies</artifactId>
				<version>${spring-cloud.version}</version>
				<type>pom</type>
				<scope>import</scope>
			</dependency>
		</dependencies>
	</dependencyManagement>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-dependency-plugin</artifactId>
				<executions>
					<execution>
						<phase>package</phase>
						<goals>
							<goal>copy-dependencies</goal>
						</goals>
						<configuration>
							<includeScope>runtime</includeScope>
							<outputDirectory>${project.build.directory}/lib</outputDirectory>
							<overWriteSnapshots>true</overWriteSnapshots>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>
</project>
