<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
		xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<!-- Without a parent: an application that imports this would import the parent's versions of Spring Boot too -->
	<groupId>io.macula</groupId>
	<artifactId>macula-gossip-bom</artifactId>
	<version>0.10.0</version>
	<packaging>pom</packaging>

	<name>macula-gossip-bom</name>
	<description>Bill of materials: one version for all artifacts of macula-gossip</description>
	<url>${release.url}</url>
	<licenses>
		<license>
			<name>Apache License, Version 2.0</name>
			<url>https://www.apache.org/licenses/LICENSE-2.0</url>
		</license>
	</licenses>
	<developers>
		<developer>
			<name>The contributors of macula-gossip</name>
		</developer>
	</developers>
	<scm>
		<connection>scm:git:${release.scm.url}</connection>
		<developerConnection>scm:git:${release.scm.url}</developerConnection>
		<url>${release.url}</url>
	</scm>

	<properties>
		<!-- The publisher sets these; see docs/maintainers/release.md -->
		<release.url/>
		<release.scm.url/>
	</properties>

	<dependencyManagement>
		<dependencies>
			<dependency>
				<groupId>io.macula</groupId>
				<artifactId>macula-gossip-core</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.macula</groupId>
				<artifactId>macula-gossip-autoconfigure</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.macula</groupId>
				<artifactId>macula-gossip-boot3</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.macula</groupId>
				<artifactId>macula-gossip-spring-boot-starter</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.macula</groupId>
				<artifactId>macula-gossip-spring-boot-starter-test</artifactId>
				<version>${project.version}</version>
			</dependency>
		</dependencies>
	</dependencyManagement>

	<build>
		<pluginManagement>
			<plugins>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-clean-plugin</artifactId>
					<version>3.5.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-deploy-plugin</artifactId>
					<version>3.1.4</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-install-plugin</artifactId>
					<version>3.1.4</version>
				</plugin>
			</plugins>
		</pluginManagement>
	</build>

	<profiles>
		<!-- Signs the artifacts with the key in gpg-agent -->
		<profile>
			<id>release</id>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-enforcer-plugin</artifactId>
						<version>3.7.0</version>
						<executions>
							<execution>
								<id>release-urls</id>
								<goals>
									<goal>enforce</goal>
								</goals>
								<configuration>
									<rules>
										<requireProperty>
											<property>release.url</property>
											<regex>https://.+</regex>
											<regexMessage>Set -Drelease.url to the project's https URL.</regexMessage>
										</requireProperty>
										<requireProperty>
											<property>release.scm.url</property>
											<regex>.+</regex>
											<regexMessage>Set -Drelease.scm.url to the URL of the Git repository.</regexMessage>
										</requireProperty>
									</rules>
								</configuration>
							</execution>
						</executions>
					</plugin>
					<!-- Maven would deploy the POM with its placeholders -->
					<plugin>
						<groupId>org.codehaus.mojo</groupId>
						<artifactId>flatten-maven-plugin</artifactId>
						<version>1.8.0</version>
						<inherited>false</inherited>
						<executions>
							<execution>
								<phase>process-resources</phase>
								<goals>
									<goal>flatten</goal>
								</goals>
								<configuration>
									<updatePomFile>true</updatePomFile>
									<outputDirectory>${project.build.directory}</outputDirectory>
									<pomElements>
										<url>expand</url>
										<name>keep</name>
										<description>keep</description>
										<developers>keep</developers>
										<properties>keep</properties>
										<dependencyManagement>keep</dependencyManagement>
										<scm>expand</scm>
									</pomElements>
								</configuration>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-gpg-plugin</artifactId>
						<version>3.2.8</version>
						<executions>
							<execution>
								<goals>
									<goal>sign</goal>
								</goals>
								<configuration>
									<bestPractices>true</bestPractices>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>
</project>
