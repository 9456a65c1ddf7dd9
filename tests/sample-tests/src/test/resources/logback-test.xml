<?xml version="1.0" encoding="UTF-8"?>
<configuration>
	<include resource="org/springframework/boot/logging/logback/defaults.xml"/>
	<include resource="org/springframework/boot/logging/logback/console-appender.xml"/>
	<root level="INFO">
		<appender-ref ref="CONSOLE"/>
	</root>
	<!-- Verbose when Docker is missing, which the tests report themselves -->
	<logger name="org.testcontainers" level="OFF"/>
	<!-- One per image and container -->
	<logger name="tc" level="WARN"/>
</configuration>
