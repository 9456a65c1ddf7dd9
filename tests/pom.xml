<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>
	<parent>
		<groupId>io.macula</groupId>
		<artifactId>macula-gossip-parent</artifactId>
		<version>0.10.0</version>
	</parent>

	<artifactId>tests</artifactId>
	<packaging>pom</packaging>
	<name>tests</name>
	<description>Tests that need class paths of their own; never published</description>

	<modules>
		<module>compatibility-tests</module>
		<module>discovery-tests</module>
		<module>integration-tests</module>
		<module>kotlin-tests</module>
		<module>registry-tests</module>
		<module>sample-tests</module>
	</modules>

	<properties>
		<maven.deploy.skip>true</maven.deploy.skip>
		<maven.install.skip>true</maven.install.skip>
		<!-- Failsafe runs the *IT here, because some need the packaged jars -->
		<further.tests>**/*Tests.java</further.tests>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.macula</groupId>
			<artifactId>fixtures</artifactId>
			<version>${project.version}</version>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-failsafe-plugin</artifactId>
			</plugin>

			<!-- the class path of the instances that run as processes -->
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-dependency-plugin</artifactId>
				<executions>
					<execution>
						<phase>package</phase>
						<goals>
							<goal>build-classpath</goal>
						</goals>
						<configuration>
							<includeScope>runtime</includeScope>
							<outputFile>${project.build.directory}/runtime-classpath.txt</outputFile>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>
</project>
