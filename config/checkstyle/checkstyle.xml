<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
		"https://checkstyle.org/dtds/configuration_1_3.dtd">
<module name="com.puppycrawl.tools.checkstyle.Checker">
	<module name="io.spring.javaformat.checkstyle.SpringChecks">
		<property name="headerType" value="none"/>
		<property name="excludes" value="com.puppycrawl.tools.checkstyle.checks.javadoc.JavadocTypeCheck, com.puppycrawl.tools.checkstyle.checks.javadoc.JavadocMethodCheck"/>
	</module>
	<!-- Internal lists of constants whose names need no comment -->
	<module name="com.puppycrawl.tools.checkstyle.filters.SuppressionSingleFilter">
		<property name="files" value="(CacheLibrary|CloudLibrary|FeatureModule|Operation|OptionalClass|RateLimitedLog)\.java"/>
		<property name="checks" value="JavadocVariable"/>
	</module>
	<module name="com.puppycrawl.tools.checkstyle.TreeWalker">
		<module name="io.spring.javaformat.checkstyle.check.SpringJUnit5Check"/>
		<module name="com.puppycrawl.tools.checkstyle.checks.regexp.RegexpSinglelineJavaCheck">
			<property name="format" value="Thread\.sleep|TimeUnit\.[A-Z]+\.sleep"/>
			<property name="message" value="Do not sleep. Use Awaitility or inject a clock."/>
			<property name="ignoreComments" value="true"/>
		</module>
	</module>
</module>
