package io.convoy;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.GeneralCodingRules;
import com.tngtech.archunit.library.cycle_detection.Cycle;
import com.tngtech.archunit.library.cycle_detection.CycleDetector;
import com.tngtech.archunit.library.cycle_detection.Edge;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Step;
import java.net.URL;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Enforces the layering that the manual's page on the architecture describes. Names are relative to {@code io.convoy}. */
@Tag("slow")
class ArchitectureTest {

    private static final String ROOT = "io.convoy.";

    /** Each line names an area, followed by the areas that it may import. The lab is not part of the product. */
    private static final Map<String, List<String>> AREAS = parseTable("""
            common
            audit      common
            identity   common audit
            inventory  common audit
            migration  common audit inventory
            engine     common audit inventory migration
            program    common audit inventory migration
            reporting  common audit inventory migration program
            web        common audit inventory migration program reporting identity
            cli        common audit inventory migration program reporting web lab
            lab        common inventory migration.provision
            """);

    /** Each line names a package, followed by everything that it may import, which is less than its area may. */
    private static final Map<String, List<String>> RESTRICTED_PACKAGES = parseTable("""
            audit.replay        common.base audit.log
            engine.cassandra    common audit inventory migration
            engine.kafka        common audit inventory migration
            engine.k8ssandra    common audit inventory migration
            program.rules       common.base inventory migration.execution.run migration.plan.model
            program.simulation  common.base audit.log inventory migration.execution migration.plan.model program.rules
            """);

    /** Each line names a library, followed by the packages that may use it. */
    private static final Map<String, List<String>> LIBRARY_USERS = parseTable("""
            biweekly                 program.rules program.scheduling
            com.datastax.oss.driver  engine.cassandra lab
            com.github.difflib       program.rules
            com.unboundid            identity
            eu.maveniverse           lab
            io.cloudevents           migration.webhook
            io.fabric8               engine.k8ssandra lab
            io.micrometer            web.api
            io.quarkus.mailer        reporting.notification
            io.quarkus.qute          web.console migration.evidence reporting.status
            io.zonky                 cli
            jakarta.ws.rs            web
            java.net.http            cli lab
            javax.management         common.jmx engine.cassandra engine.kafka lab
            org.apache.hc            common.http reporting.export.destination lab
            org.apache.kafka         reporting.export engine.kafka lab
            org.apache.zookeeper     engine.kafka
            org.quartz               migration.execution
            org.snakeyaml            inventory
            picocli                  cli
            software.amazon          reporting.export
            """);

    /** The packages with pure decision logic, which use no clock, files, network or framework. */
    private static final List<String> PURE_PACKAGES = List.of(
            "engine.cassandra.model",
            "engine.cassandra.preflight",
            "engine.cassandra.streams",
            "engine.k8ssandra.model",
            "engine.kafka.config",
            "engine.kafka.managed",
            "engine.kafka.model",
            "engine.kafka.placement",
            "engine.kafka.reassignment",
            "identity.roles",
            "inventory.importer.binding",
            "inventory.model",
            "migration.execution.condition",
            "migration.execution.run",
            "migration.plan.model",
            "program.cost.estimate",
            "program.cost.sizing",
            "program.rules.admission",
            "program.rules.estimate",
            "program.rules.model",
            "program.simulation.run");

    private static final List<String> OUTSIDE_THE_SERVER = List.of("cli", "lab");

    private static final JavaClasses CONVOY = ArchConfiguration.withThreadLocalScope(configuration -> {
        // The rules need only the names of the libraries' classes, and reading them would double the time.
        configuration.setResolveMissingDependenciesFromClassPath(false);
        return new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("io.convoy");
    });

    private static final List<Edge<JavaClass>> DEPENDENCIES = CONVOY.stream()
            .flatMap(from -> from.getDirectDependenciesFromSelf().stream()
                    .map(dependency -> dependency.getTargetClass().getBaseComponentType())
                    .distinct()
                    .map(to -> Edge.create(from, to)))
            .toList();

    @Test
    void everyClassIsInAnArea() {
        assertThat(CONVOY).allMatch(type -> isInAny(type, AREAS.keySet()));
    }

    /** The compatibility tests can pin only the keys that they find in constants. */
    @Test
    void noteKeysAreCreatedOnlyForConstants() {
        assertThat(CONVOY.get(NoteKey.class).getConstructorCallsToSelf())
                .isNotEmpty()
                .allMatch(call -> call.getOrigin().getName().equals("<clinit>")
                        || call.getOriginOwner().isEquivalentTo(NoteKey.class));
    }

    /** An engine declares its proofs on their keys, and asks its position or its notes what may have happened. */
    @Test
    void noEngineHandlesARestoreItself() {
        assertThat(findDependencies((from, to) -> isIn(from, "engine") && to.isEquivalentTo(RestoredRecord.class)))
                .isEmpty();
    }

    @Test
    void areasImportOnlyWhatTheTableAllows() {
        assertThat(findForbiddenImports(AREAS)).isEmpty();
    }

    @Test
    void restrictedPackagesImportOnlyWhatTheTableAllows() {
        assertThat(findForbiddenImports(RESTRICTED_PACKAGES)).isEmpty();
    }

    @Test
    void librariesAreUsedOnlyByTheirPackages() {
        assertThat(findDependencies((from, to) -> !to.getName().startsWith(ROOT)
                        && !to.getName().startsWith("java.lang.")
                        && LIBRARY_USERS.entrySet().stream()
                                .anyMatch(row ->
                                        to.getName().startsWith(row.getKey() + ".") && !isInAny(from, row.getValue()))))
                .isEmpty();
    }

    /** The libraries' table covers Apache's client and the JDK's. The SDKs of AWS and Kubernetes bring their own. */
    @Test
    void theServerHasNoOtherHttpClient() {
        String otherClients =
                "org[.]apache[.]http[.].*|okhttp3[.].*|jakarta[.]ws[.]rs[.]client[.].*|io[.]vertx[.].*[.](Http|Web)Client";
        assertThat(findDependencies((from, to) ->
                        !isInAny(from, OUTSIDE_THE_SERVER) && to.getName().matches(otherClients)))
                .isEmpty();
        noClasses()
                .that(describe("are in the server", type -> !isInAny(type, OUTSIDE_THE_SERVER)))
                .should()
                .callMethodWhere(target(owner(type(URL.class))).and(target(nameMatching("open.*|getContent"))))
                .check(CONVOY);
    }

    @Test
    void theServerStartsProcessesInOnePackage() {
        noClasses()
                .that(describe(
                        "are elsewhere in the server",
                        type -> !isInAny(type, OUTSIDE_THE_SERVER) && !isIn(type, "common.process")))
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(ProcessBuilder.class, Process.class)
                .orShould()
                .callMethodWhere(target(owner(type(Runtime.class))).and(target(nameMatching("exec"))))
                .check(CONVOY);
    }

    /** Other classes learn what a step means from its traits and the plan's outline. */
    @Test
    void onlyEnginesAndPlansKnowTheStepsOfAProduct() {
        List<String> packages = List.of("engine", "migration.plan.model", "migration.plan.document");
        List<String> exceptions = List.of(
                // The sandbox plans and executes real schema freezes, without an engine.
                "FreezeSchemaHandler",
                "ReleaseSchemaHandler",
                "PretendSteps",
                // An amendment rewrites the addresses in the steps of every product.
                "EntryChanges");
        assertThat(findDependencies((from, to) -> to.isAssignableTo(Step.class)
                        && !to.isEquivalentTo(Step.class)
                        && !to.isAssignableTo(GeneralStep.class)
                        && !isInAny(from, packages)
                        && !exceptions.contains(from.getSimpleName())))
                .isEmpty();
    }

    @Test
    void destructiveCallsRequireAProofOrGiveAReason() {
        assertThat(DestructiveCallRules.findViolations(CONVOY.stream().filter(type -> !isIn(type, "lab"))))
                .as("violations of docs/development/destructive-calls.md")
                .isEmpty();
    }

    @Test
    void packagesHaveNoCyclesAtAnyDepth() {
        int maxDepth = CONVOY.stream()
                .mapToInt(type -> type.getPackageName().split("[.]", -1).length)
                .max()
                .orElseThrow();
        for (int depth = 3; depth <= maxDepth; depth++) {
            Set<Edge<String>> edges = findPackageDependencies(depth);
            Set<String> packages = edges.stream()
                    .flatMap(edge -> Stream.of(edge.getOrigin(), edge.getTarget()))
                    .collect(toSet());

            assertThat(CycleDetector.detectCycles(packages, edges))
                    .extracting(Cycle::getEdges)
                    .isEmpty();
        }
    }

    @Test
    void onlyTheClassesBehindTheStreamGateStartStreams() {
        assertThat(CONVOY.stream()
                        .filter(type -> type.getPackageName().startsWith(ROOT + "engine")
                                && !type.getPackageName().endsWith(".connection"))
                        .filter(type -> type.getMethodCallsFromSelf().stream()
                                .anyMatch(call ->
                                        Set.of("startRepair", "startRebuild").contains(call.getName())))
                        .map(type -> type.getSimpleName()))
                .containsOnly("RepairCommandRunner", "NodeRebuildRunner", "RebuildPodsHandler");
    }

    @Test
    void purePackagesUseNoClockFileOrFramework() {
        String[] pure = PURE_PACKAGES.stream().map(ROOT::concat).toArray(String[]::new);
        assertThat(pure).allMatch(CONVOY::containPackage);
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
        noClasses()
                .that()
                .haveNameNotMatching("io[.]convoy[.](cli[.](?!sandbox)|lab[.]).*")
                .should(GeneralCodingRules.ACCESS_STANDARD_STREAMS)
                .orShould()
                .callMethod(Thread.class, "sleep", long.class)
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
        List<String> decisions = List.of(
                ROOT + "migration.execution.runner.ClaimDecision",
                ROOT + "migration.execution.runner.Settlement",
                ROOT + "engine.cassandra.planning.AddDatacenterPlanBuilder");
        assertThat(decisions).allMatch(CONVOY::contain);
        classes()
                .that()
                .haveNameMatching(String.join("|", decisions))
                .or()
                .haveNameMatching("io.convoy.engine.(cassandra|kafka).*[.]Expected.*")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("io.convoy..", "java..", "org.jspecify..")
                .check(CONVOY);
    }

    private static Set<String> findForbiddenImports(Map<String, List<String>> table) {
        return findDependencies((from, to) -> to.getName().startsWith(ROOT)
                && table.entrySet().stream()
                        .anyMatch(row ->
                                isIn(from, row.getKey()) && !isIn(to, row.getKey()) && !isInAny(to, row.getValue())));
    }

    private static Set<String> findDependencies(BiPredicate<JavaClass, JavaClass> condition) {
        return DEPENDENCIES.stream()
                .filter(edge -> condition.test(edge.getOrigin(), edge.getTarget()))
                .map(edge ->
                        edge.getOrigin().getName() + " → " + edge.getTarget().getName())
                .collect(toCollection(TreeSet::new));
    }

    /** Returns the dependencies between Convoy's packages, whose names are cut after {@code depth} parts. */
    private static Set<Edge<String>> findPackageDependencies(int depth) {
        Map<String, String> cutNames = new HashMap<>();
        Function<JavaClass, String> packageOf = type -> cutNames.computeIfAbsent(
                type.getPackageName(),
                name -> Arrays.stream(name.split("[.]")).limit(depth).collect(joining(".")));
        return DEPENDENCIES.stream()
                .filter(edge -> edge.getTarget().getName().startsWith(ROOT))
                .map(edge -> List.of(packageOf.apply(edge.getOrigin()), packageOf.apply(edge.getTarget())))
                .filter(pair -> !pair.get(0).equals(pair.get(1)))
                .distinct()
                .map(pair -> Edge.create(pair.get(0), pair.get(1)))
                .collect(toSet());
    }

    private static boolean isInAny(JavaClass type, Collection<String> packages) {
        return packages.stream().anyMatch(name -> isIn(type, name));
    }

    private static boolean isIn(JavaClass type, String packageName) {
        return type.getName().startsWith(ROOT + packageName + ".");
    }

    private static Map<String, List<String>> parseTable(String table) {
        return table.lines()
                .map(line -> Arrays.asList(line.split(" +")))
                .collect(toMap(columns -> columns.get(0), columns -> columns.subList(1, columns.size())));
    }
}
