package io.macula.gossip;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import io.macula.gossip.autoconfigure.scan.PackageScan;
import io.macula.gossip.distribution.LinkLayer;
import io.macula.gossip.feature.NamedClass;
import io.macula.gossip.testing.Project;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the dependencies between packages. The rules cover the core, the
 * auto-configuration and the features.
 */
class ArchitectureIT {

	private static final String ROOT = "io.macula.gossip";

	private static final List<String> TOP_TO_BOTTOM = List.of("autoconfigure.diagnostics", "autoconfigure.beam",
			"autoconfigure.cloud", "autoconfigure.grpc", "autoconfigure.dashboard", "autoconfigure.event",
			"autoconfigure.cache", "autoconfigure.bus", "autoconfigure.hazelcast", "autoconfigure.leader",
			"autoconfigure", "autoconfigure.check", "autoconfigure.lifecycle", "autoconfigure.metadata",
			"autoconfigure.condition", "autoconfigure.binding", "autoconfigure.handler", "autoconfigure.scan",
			"actuate", "beam", "grpc", "cloud", "cache.annotation", "cache.direct", "cache.eviction", "cache.marks",
			"cache.coverage", "cache.store", "cache.key", "cache.digest", "cache.library", "cache", "bus",
			"leader.runner", "leader.election", "leader.report", "leader.proxy", "leader.job", "leader.task",
			"leader.gate", "leader", "event", "hazelcast", "broadcast", "broadcast.order", "broadcast.send",
			"broadcast.receive", "broadcast.wire", "broadcast.channel", "routing", "reactive", "service",
			"service.runtime", "service.linking", "service.loop", "service.dispatch", "service.diagnostics",
			"service.config", "service.peers", "transport", "multicast", "distribution.node", "distribution.process",
			"distribution.link", "distribution", "distribution.tls", "distribution.frame", "distribution.epmd",
			"distribution.handshake", "membership", "announcement", "json.jackson2", "json.jackson3", "json", "feature",
			"message", "etf", "support", "support.conversion", "support.context", "support.logging", "net",
			"concurrent");

	private static final JavaClasses CLASSES = new ClassFileImporter()
		.withImportOption(new ImportOption.DoNotIncludeTests())
		.withImportOption((location) -> !location.contains("/gossip/testing/") && !location.contains("/gossip/boot3/"))
		.importPackages(ROOT);

	private static final DescribedPredicate<JavaClass> PLAIN_VALUE = DescribedPredicate
		.describe("a value of the root package that depends only on the JDK", ArchitectureIT::isPlainValue);

	@Test
	void announcementAndMembershipPackagesShouldDependOnlyOnJdkAndValueTypes() {
		check(ArchRuleDefinition.classes()
			.that()
			.resideInAnyPackage(ROOT + ".announcement..", ROOT + ".membership..")
			.should()
			.onlyDependOnClassesThat(JavaClass.Predicates
				.resideInAnyPackage("java..", "javax.crypto..", "org.jspecify..", ROOT + ".announcement..",
						ROOT + ".membership..")
				.or(PLAIN_VALUE)));
	}

	@Test
	void announcementAndMembershipPackagesShouldNotDependOnEachOther() {
		check(ArchRuleDefinition.noClasses()
			.that()
			.resideInAPackage(ROOT + ".announcement..")
			.should()
			.dependOnClassesThat()
			.resideInAPackage(ROOT + ".membership.."));
		check(ArchRuleDefinition.noClasses()
			.that()
			.resideInAPackage(ROOT + ".membership..")
			.should()
			.dependOnClassesThat()
			.resideInAPackage(ROOT + ".announcement.."));
	}

	@Test
	void etfPackageShouldDependOnlyOnJdk() {
		check(ArchRuleDefinition.classes()
			.that()
			.resideInAPackage(ROOT + ".etf..")
			.should()
			.onlyDependOnClassesThat(
					JavaClass.Predicates.resideInAnyPackage("java..", "org.jspecify..", ROOT + ".etf..")));
	}

	@Test
	void netPackageShouldDependOnlyOnJdk() {
		check(ArchRuleDefinition.classes()
			.that()
			.resideInAPackage(ROOT + ".net..")
			.should()
			.onlyDependOnClassesThat(JavaClass.Predicates
				.resideInAnyPackage("java..", "org.jspecify..", ROOT + ".net..", ROOT + ".concurrent..")
				.or(JavaClass.Predicates.type(Internal.class))));
	}

	@Test
	void multicastAndDistributionPackagesShouldNotDependOnEachOther() {
		check(ArchRuleDefinition.noClasses()
			.that()
			.resideInAPackage(ROOT + ".multicast..")
			.should()
			.dependOnClassesThat()
			.resideInAPackage(ROOT + ".distribution.."));
		check(ArchRuleDefinition.noClasses()
			.that()
			.resideInAPackage(ROOT + ".distribution..")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage(ROOT + ".multicast..", ROOT + ".membership..", ROOT + ".announcement.."));
	}

	@Test
	void handshakeAndEpmdPackagesShouldNotDependOnOtherDistributionPackages() {
		checkDependsOnNoOtherDistributionPackage("handshake");
		checkDependsOnNoOtherDistributionPackage("epmd");
	}

	@Test
	void multicastAndDistributionPackagesShouldNotDependOnSpring() {
		check(ArchRuleDefinition.noClasses()
			.that()
			.resideInAnyPackage(ROOT + ".multicast..", ROOT + ".distribution..")
			.should()
			.dependOnClassesThat()
			.resideInAPackage("org.springframework.."));
	}

	@Test
	void onlyAutoConfigurationAndActuatorShouldDependOnSpringBoot() {
		check(ArchRuleDefinition.noClasses()
			.that()
			.resideOutsideOfPackages(ROOT + ".autoconfigure..", ROOT + ".actuate..", ROOT + ".cloud..",
					ROOT + ".event..")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("org.springframework.boot..", "io.micrometer.."));
	}

	@Test
	void noPackageShouldDependOnAutoConfiguration() {
		check(ArchRuleDefinition.noClasses()
			.that()
			.resideOutsideOfPackage(ROOT + ".autoconfigure..")
			.should()
			.dependOnClassesThat()
			.resideInAPackage(ROOT + ".autoconfigure.."));
	}

	@Test
	void discoveryShouldUseOnlyPublicApiAndSharedUtilities() {
		check(ArchRuleDefinition.noClasses()
			.that()
			.resideInAPackage(ROOT + ".cloud..")
			.should()
			.dependOnClassesThat(JavaClass.Predicates.resideInAPackage(ROOT + ".*..")
				.and(JavaClass.Predicates.resideOutsideOfPackages(ROOT + ".cloud..", ROOT + ".routing",
						ROOT + ".feature", ROOT + ".net..", ROOT + ".concurrent", ROOT + ".support.."))));
	}

	@Test
	void integrationsShouldUseOnlyPublicApiAndSharedUtilities() {
		String[] integrations = Stream.of("event", "cache", "bus", "broadcast", "leader", "hazelcast")
			.map((name) -> ROOT + "." + name + "..")
			.toArray(String[]::new);
		check(ArchRuleDefinition.noClasses()
			.that()
			.resideInAnyPackage(integrations)
			.should()
			.dependOnClassesThat(JavaClass.Predicates.resideInAPackage(ROOT + ".*..")
				.and(JavaClass.Predicates.resideOutsideOfPackages(integrations))
				.and(JavaClass.Predicates.resideOutsideOfPackages(ROOT + ".etf", ROOT + ".concurrent",
						ROOT + ".feature", ROOT + ".reactive", ROOT + ".json..", ROOT + ".support.."))));
	}

	@Test
	void featuresShouldNotUseTheCoresImplementation() {
		check(ArchRuleDefinition.noClasses()
			.that(DescribedPredicate.describe("are in a feature's module",
					(JavaClass type) -> type.getSource()
						.orElseThrow()
						.getUri()
						.toString()
						.matches(".*/macula-gossip-(events|cache|leader|discovery|beam|hazelcast)/.*")))
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage(ROOT + ".service..", ROOT + ".distribution..", ROOT + ".membership.."));
	}

	@Test
	void rootPackageShouldNotDependOnOtherPackages() {
		check(ArchRuleDefinition.noClasses()
			.that()
			.resideInAPackage(ROOT)
			.should()
			.dependOnClassesThat()
			.resideInAPackage(ROOT + ".*.."));
	}

	/**
	 * {@link PackageScan} may load classes by name, because it loads only classes that it
	 * has found on the class path. So does {@code ClassCode}.
	 */
	@Test
	void onlyAllowedHelpersShouldLoadClassesByName() {
		check(ArchRuleDefinition.noClasses()
			.that()
			.doNotBelongToAnyOf(NamedClass.class, PackageScan.class)
			.and()
			.doNotHaveFullyQualifiedName(ROOT + ".cache.direct.ClassCode")
			.should()
			.accessTargetWhere(DescribedPredicate.describe("a look-up by name", (access) -> access.getTarget()
				.getFullName()
				.matches(
						".*\\.(Class\\.forName|ClassUtils\\.(isPresent|forName|resolveClassName)|loadClass|findClass)\\(.*"))));
	}

	@Test
	void packagesShouldHaveNoCycles() {
		check(SlicesRuleDefinition.slices().matching(ROOT + ".(**)").should().beFreeOfCycles());
	}

	@Test
	void packagesShouldNotDependOnHigherLayers() {
		for (int i = 1; i < TOP_TO_BOTTOM.size(); i++) {
			String[] above = TOP_TO_BOTTOM.subList(0, i)
				.stream()
				.map((name) -> ROOT + "." + name)
				.toArray(String[]::new);
			check(ArchRuleDefinition.noClasses()
				.that()
				.resideInAPackage(ROOT + "." + TOP_TO_BOTTOM.get(i))
				.should()
				.dependOnClassesThat()
				.resideInAnyPackage(above));
		}
	}

	@Test
	void processAndLinkPackagesShouldNotDependOnTheLinkLayerClass() {
		check(ArchRuleDefinition.noClasses()
			.that()
			.resideInAnyPackage(ROOT + ".distribution.process", ROOT + ".distribution.link")
			.should()
			.dependOnClassesThat()
			.belongToAnyOf(LinkLayer.class));
	}

	/**
	 * This test reads the source files, because class files omit some imports. They omit
	 * imports that are used only for Javadoc links or inlined constants.
	 */
	@Test
	void sourcesShouldNotImportFromHigherLayers() throws IOException {
		Pattern imported = Pattern.compile("import " + Pattern.quote(ROOT) + "\\.([a-z.]+)\\.[A-Z]");
		for (String name : TOP_TO_BOTTOM) {
			List<String> allowed = TOP_TO_BOTTOM.subList(TOP_TO_BOTTOM.indexOf(name), TOP_TO_BOTTOM.size());
			List<Path> directories = Project.SOURCES.stream()
				.map((sources) -> sources.resolve((ROOT + "." + name).replace('.', '/')))
				.filter((directory) -> Files.exists(directory.resolve("package-info.java")))
				.toList();
			assertThat(directories).as("modules that contain the package (the module path allows only one)").hasSize(1);
			Path directory = directories.get(0);
			try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.java")) {
				for (Path file : files) {
					assertThat(imported.matcher(Files.readString(file)).results().map((match) -> match.group(1)))
						.as("%s imports only from its own layer and lower layers", file)
						.isSubsetOf(allowed);
				}
			}
		}
	}

	@Test
	void everyPackageShouldBeAssignedToALayer() {
		assertThat(CLASSES.stream()
			.map(JavaClass::getPackageName)
			.distinct()
			.filter((name) -> !name.equals(ROOT))
			.map((name) -> name.substring(ROOT.length() + 1))).containsExactlyInAnyOrderElementsOf(TOP_TO_BOTTOM);
	}

	@Test
	void archUnitShouldFindTheProductionClasses() {
		assertThat(CLASSES.contain(NodeName.class)).isTrue();
		assertThat(isPlainValue(CLASSES.get(NodeName.class))).isTrue();
		assertThat(isPlainValue(CLASSES.get(NodeUpEvent.class))).isFalse();
		assertThat(CLASSES).hasSizeGreaterThan(40);
	}

	private static boolean isPlainValue(JavaClass candidate) {
		return candidate.getPackageName().equals(ROOT) && isPlain(candidate, new HashSet<>());
	}

	private static boolean isPlain(JavaClass candidate, Set<JavaClass> seen) {
		if (!seen.add(candidate)) {
			return true;
		}
		return candidate.getDirectDependenciesFromSelf().stream().map(Dependency::getTargetClass).allMatch((target) -> {
			JavaClass type = target.getBaseComponentType();
			String name = type.getPackageName();
			return type.isPrimitive() || name.startsWith("java.") || name.startsWith("org.jspecify.")
					|| (name.equals(ROOT) && isPlain(type, seen));
		});
	}

	private static void checkDependsOnNoOtherDistributionPackage(String part) {
		String own = ROOT + ".distribution." + part + "..";
		check(ArchRuleDefinition.noClasses()
			.that()
			.resideInAPackage(own)
			.should()
			.dependOnClassesThat(JavaClass.Predicates.resideInAPackage(ROOT + ".distribution..")
				.and(JavaClass.Predicates.resideOutsideOfPackage(own))));
	}

	private static void check(ArchRule rule) {
		rule.check(CLASSES);
	}

}
