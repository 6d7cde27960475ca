package io.convoy;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.GeneralCodingRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Enforces the layering that {@code docs/development.md} describes. */
class ArchitectureTest {

    private static final String ROOT = "io.convoy.";

    private static final Map<String, Set<String>> MAY_IMPORT = Map.ofEntries(
            Map.entry("base", Set.of()),
            Map.entry("jmx", Set.of()),
            Map.entry("database", Set.of()),
            Map.entry("audit", Set.of("base", "database")),
            Map.entry("identity", Set.of("base", "database", "audit")),
            Map.entry("inventory", Set.of("base", "database", "audit")),
            Map.entry("plan", Set.of("base", "database", "inventory", "audit")),
            Map.entry("hooks", Set.of("base", "database", "inventory", "audit")),
            Map.entry("nodestatus", Set.of("base", "database", "inventory", "hooks")),
            Map.entry("execution", Set.of("base", "database", "inventory", "plan", "hooks", "audit")),
            Map.entry("evidence", Set.of("base", "audit", "plan", "execution")),
            Map.entry("program", Set.of("base", "inventory")),
            Map.entry("history", Set.of("base", "audit")),
            Map.entry("simulation", Set.of("base", "inventory", "audit", "execution", "program")),
            Map.entry(
                    "wave",
                    Set.of(
                            "base",
                            "database",
                            "inventory",
                            "plan",
                            "hooks",
                            "nodestatus",
                            "execution",
                            "audit",
                            "program",
                            "simulation")),
            Map.entry(
                    "sandbox",
                    Set.of(
                            "base",
                            "aftercare",
                            "people",
                            "readiness",
                            "cost",
                            "database",
                            "audit",
                            "inventory",
                            "plan",
                            "hooks",
                            "nodestatus",
                            "execution",
                            "program",
                            "simulation",
                            "wave")),
            Map.entry(
                    "notify",
                    Set.of(
                            "base",
                            "database",
                            "audit",
                            "inventory",
                            "plan",
                            "hooks",
                            "execution",
                            "program",
                            "wave",
                            "people")),
            Map.entry(
                    "monitoring", Set.of("base", "inventory", "plan", "hooks", "nodestatus", "execution", "aftercare")),
            Map.entry(
                    "report",
                    Set.of(
                            "base",
                            "database",
                            "audit",
                            "inventory",
                            "plan",
                            "hooks",
                            "execution",
                            "evidence",
                            "program",
                            "wave",
                            "chart",
                            "notify",
                            "cost",
                            "readiness",
                            "people",
                            "aftercare")),
            Map.entry("people", Set.of("base", "database", "audit", "inventory", "program", "wave")),
            Map.entry("cost", Set.of("base", "database", "audit", "inventory", "program", "wave")),
            Map.entry("readiness", Set.of("base", "database", "audit", "inventory", "execution", "program", "wave")),
            Map.entry(
                    "aftercare",
                    Set.of(
                            "base",
                            "database",
                            "audit",
                            "inventory",
                            "plan",
                            "execution",
                            "program",
                            "wave",
                            "people",
                            "provision")),
            Map.entry("customer", Set.of("base", "inventory", "plan", "execution", "wave", "notify")),
            Map.entry(
                    "export",
                    Set.of("base", "database", "audit", "inventory", "hooks", "execution", "program", "wave")),
            Map.entry("chart", Set.of("base", "program", "simulation", "wave")),
            Map.entry("provision", Set.of("base", "inventory", "plan", "execution")),
            Map.entry(
                    "cassandra",
                    Set.of(
                            "base",
                            "aftercare",
                            "database",
                            "jmx",
                            "audit",
                            "inventory",
                            "plan",
                            "hooks",
                            "nodestatus",
                            "execution",
                            "provision")),
            Map.entry(
                    "kafka",
                    Set.of(
                            "base",
                            "aftercare",
                            "database",
                            "jmx",
                            "audit",
                            "inventory",
                            "plan",
                            "hooks",
                            "nodestatus",
                            "execution",
                            "provision")),
            Map.entry(
                    "kubernetes",
                    Set.of(
                            "base",
                            "database",
                            "audit",
                            "inventory",
                            "plan",
                            "hooks",
                            "nodestatus",
                            "execution",
                            "provision")),
            Map.entry("lab", Set.of("base", "inventory", "provision")),
            Map.entry(
                    "api",
                    Set.of(
                            "base",
                            "export",
                            "aftercare",
                            "customer",
                            "readiness",
                            "people",
                            "report",
                            "notify",
                            "cost",
                            "database",
                            "audit",
                            "identity",
                            "inventory",
                            "plan",
                            "hooks",
                            "nodestatus",
                            "execution",
                            "evidence",
                            "program",
                            "simulation",
                            "history",
                            "wave",
                            "provision")),
            Map.entry(
                    "ui",
                    Set.of(
                            "base",
                            "export",
                            "aftercare",
                            "customer",
                            "readiness",
                            "people",
                            "report",
                            "notify",
                            "cost",
                            "chart",
                            "database",
                            "audit",
                            "identity",
                            "inventory",
                            "plan",
                            "hooks",
                            "nodestatus",
                            "execution",
                            "evidence",
                            "program",
                            "simulation",
                            "history",
                            "wave",
                            "api")),
            Map.entry(
                    "cli",
                    Set.of(
                            "base",
                            "export",
                            "customer",
                            "cost",
                            "database",
                            "chart",
                            "inventory",
                            "audit",
                            "api",
                            "plan",
                            "hooks",
                            "execution",
                            "evidence",
                            "wave",
                            "sandbox",
                            "lab",
                            "provision",
                            "program",
                            "simulation",
                            "history")));

    /** The packages that may use each library. */
    private static final Map<String, Set<String>> LIBRARY_USERS = Map.ofEntries(
            Map.entry("com.datastax.oss.driver..", Set.of("cassandra", "lab")),
            Map.entry("javax.management..", Set.of("jmx", "cassandra", "kafka", "lab")),
            Map.entry("jakarta.ws.rs..", Set.of("api", "ui")),
            Map.entry("io.quarkus.qute..", Set.of("ui", "evidence", "report")),
            Map.entry("io.quarkus.mailer..", Set.of("notify")),
            Map.entry("picocli..", Set.of("cli")),
            Map.entry("io.micrometer..", Set.of("api")),
            Map.entry("io.zonky..", Set.of("cli")),
            Map.entry("org.quartz..", Set.of("execution")),
            Map.entry("com.unboundid..", Set.of("identity")),
            Map.entry("biweekly..", Set.of("program", "wave")),
            Map.entry("com.github.difflib..", Set.of("program")),
            Map.entry("org.snakeyaml..", Set.of("inventory")),
            Map.entry("org.apache.hc..", Set.of("export", "hooks", "lab")),
            Map.entry("io.cloudevents..", Set.of("hooks")),
            Map.entry("eu.maveniverse..", Set.of("lab")),
            Map.entry("software.amazon..", Set.of("export")),
            Map.entry("org.apache.kafka..", Set.of("export", "kafka", "lab")),
            Map.entry("org.apache.zookeeper..", Set.of("kafka")),
            Map.entry("io.fabric8..", Set.of("kubernetes", "lab")));

    private static final JavaClasses CONVOY = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.convoy");

    @Test
    void everyPackageImportsOnlyWhatTheTableAllows() {
        Set<String> violations = new TreeSet<>();
        for (JavaClass from : CONVOY) {
            from.getDirectDependenciesFromSelf().stream()
                    .map(dependency -> dependency.getTargetClass())
                    .filter(target -> target.getPackageName().startsWith(ROOT))
                    .filter(target -> !isAllowed(feature(from), feature(target)))
                    .forEach(target -> violations.add(from.getName() + " → " + target.getName()));
        }

        assertThat(violations).isEmpty();
    }

    @Test
    void everyPackageIsInTheTable() {
        assertThat(CONVOY.stream().map(ArchitectureTest::feature).collect(Collectors.toSet()))
                .isSubsetOf(MAY_IMPORT.keySet());
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.convoy.(*)..").should().beFreeOfCycles().check(CONVOY);
    }

    @Test
    void everySubpackageImportsOnlyWhatItsTableAllows() {
        Set<String> violations = new TreeSet<>();
        for (JavaClass from : CONVOY) {
            from.getDirectDependenciesFromSelf().stream()
                    .map(dependency -> dependency.getTargetClass())
                    .filter(target -> target.getPackageName().startsWith(ROOT))
                    .filter(target ->
                            !PackageRules.isImportAllowed(PackageRules.packageOf(from), PackageRules.packageOf(target)))
                    .forEach(target -> violations.add(from.getName() + " → " + target.getName()));
        }

        assertThat(violations).isEmpty();
    }

    @Test
    void everySubpackageIsInItsTable() {
        assertThat(CONVOY.stream().map(PackageRules::packageOf).filter(name -> name.contains(".")))
                .allMatch(PackageRules.ALLOWED_IMPORTS::containsKey);
    }

    @Test
    void subpackagesHaveNoCycles() {
        slices().matching("io.convoy.(*).(*)..").should().beFreeOfCycles().check(CONVOY);
    }

    @Test
    void purePackagesKnowNeitherClocksNorFilesNorFrameworks() {
        String[] pure = PackageRules.PURE_PACKAGES.stream().map(ROOT::concat).toArray(String[]::new);
        classes()
                .that()
                .resideInAnyPackage(pure)
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "io.convoy..",
                        "java.lang..",
                        "java.math..",
                        "java.nio",
                        "java.time..",
                        "java.util..",
                        "org.jspecify..")
                .check(CONVOY);
        noClasses()
                .that()
                .resideInAnyPackage(pure)
                .should()
                .dependOnClassesThat()
                .areAssignableTo(java.time.Clock.class)
                .check(CONVOY);
    }

    @Test
    void foreignLibrariesAreUsedOnlyByTheirPackages() {
        LIBRARY_USERS.forEach((library, homes) -> {
            List<String> others = new ArrayList<>(MAY_IMPORT.keySet());
            others.removeAll(homes);
            noClasses()
                    .that()
                    .resideInAnyPackage(
                            others.stream().map(other -> ROOT + other + "..").toArray(String[]::new))
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage(library)
                    .check(CONVOY);
        });
    }

    @Test
    void timeComesFromTheClock() {
        noClasses()
                .should()
                .callMethod(java.time.Instant.class, "now")
                .orShould()
                .callMethod(java.time.LocalDateTime.class, "now")
                .check(CONVOY);
    }

    @Test
    void nothingSleepsOrPrintsOutsideTheCommandLineAndTheLab() {
        ArchRule sleeps = noClasses()
                .that()
                .resideOutsideOfPackages(ROOT + "cli..", ROOT + "lab..")
                .should()
                .callMethod(Thread.class, "sleep", long.class);
        sleeps.check(CONVOY);
        noClasses()
                .that()
                .resideOutsideOfPackages(ROOT + "cli..", ROOT + "lab..")
                .should(GeneralCodingRules.ACCESS_STANDARD_STREAMS)
                .check(CONVOY);
    }

    @Test
    void dependenciesComeThroughConstructors() {
        noFields()
                .should()
                .beAnnotatedWith(jakarta.inject.Inject.class)
                .orShould()
                .beAnnotatedWith(org.eclipse.microprofile.config.inject.ConfigProperty.class)
                .check(CONVOY);
    }

    @Test
    void decisionsAreFreeOfFrameworks() {
        classes()
                .that()
                .haveFullyQualifiedName("io.convoy.execution.run.RunState")
                .or()
                .haveFullyQualifiedName("io.convoy.execution.engine.ClaimDecision")
                .or()
                .haveFullyQualifiedName("io.convoy.execution.engine.Settlement")
                .or()
                .haveFullyQualifiedName("io.convoy.program.decide.ClusterAdmission")
                .or()
                .haveFullyQualifiedName("io.convoy.cassandra.planning.AddDatacenterPlanBuilder")
                .or()
                .haveFullyQualifiedName("io.convoy.cassandra.streams.RebuildPlan")
                .or()
                .haveFullyQualifiedName("io.convoy.kafka.reassignment.ReassignmentPlanner")
                .or()
                .haveNameMatching("io.convoy.(cassandra|kafka).*[.]Expected.*")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("io.convoy..", "java..", "org.jspecify..")
                .check(CONVOY);
    }

    private static boolean isAllowed(String from, String to) {
        return from.equals(to) || MAY_IMPORT.getOrDefault(from, Set.of()).contains(to);
    }

    private static String feature(JavaClass type) {
        String rest = type.getPackageName()
                .substring(Math.min(ROOT.length(), type.getPackageName().length()));
        return rest.contains(".") ? rest.substring(0, rest.indexOf('.')) : rest;
    }
}
