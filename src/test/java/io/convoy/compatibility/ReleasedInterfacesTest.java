package io.convoy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.plan.model.StepTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the interfaces that need no running server with those of the releases. {@link ReleaseUpgradeIT} compares the others. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedInterfacesTest {
    private static final Path CHART = Path.of("k8s/chart/convoy");
    private static final String RELEASES = "io.convoy.compatibility.Release#all";

    private InterfaceDescription build;
    private Set<String> commands;
    private Set<String> settings;
    private Set<String> storedTypes;

    @BeforeAll
    void readTheBuild() throws Exception {
        build = new InterfaceDescription();
        commands = build.listCommands();
        settings = build.listSettings();
        storedTypes = build.listStoredTypes();
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void commandsAndFlagsAreKept(Release release) throws IOException {
        assertKept(release, release.readLines("commands.txt"), commands);
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void settingsAndTheirDefaultsAreKept(Release release) throws IOException {
        assertKept(release, release.readLines("settings.txt"), settings);
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void plansStepsAndStepMemoryKeepTheirJson(Release release) throws IOException {
        assertKept(release, release.readLines("stored-types.txt"), storedTypes);
    }

    @Test
    void helmValuesAreKept() throws IOException {
        Set<String> current = SchemaFacts.ofHelmValues(
                Release.parse(Files.readString(CHART.resolve("values.schema.json"))),
                Release.parseYaml(Files.readString(CHART.resolve("values.yaml"))));
        for (Release release : Release.all()) {
            if (Files.exists(release.file("helm-values.yaml"))) {
                Set<String> released = SchemaFacts.ofHelmValues(
                        Release.parse(release.read("helm-values.schema.json")),
                        Release.parseYaml(release.read("helm-values.yaml")));
                assertKept(release, released, current);
            }
        }
    }

    /** Makes every change of stored JSON visible in review, also for types that no release has written yet. */
    @Test
    void theJsonOfAllStoredTypesIsPinned() throws Exception {
        Path pinned = Release.ROOT.resolve("stored-types.txt");
        Path actual = Path.of("target/stored-types.txt");
        List<String> current = new ArrayList<>(storedTypes);
        StoredRecords.listShapes(build).forEach(shape -> current.add("record " + shape));
        current.addAll(StoredRecords.listNotes(build));
        Files.write(actual, current);

        assertThat(Facts.findBreaks(Files.readAllLines(pinned), current))
                .as("Keep a stored name with @JsonProperty. If stored data still opens, copy %s to %s", actual, pinned)
                .isEmpty();
    }

    @Test
    void everyKindOfStepHasAHandler() {
        assertThat(build.findHandlers().keySet()).containsAll(StepTypes.allTypes());
    }

    /** The runs of a fixture connect to its addresses while other tests have clusters in the lab. */
    @Test
    void fixturesAndOtherTestsShareNoAddress() throws IOException {
        String[] reserved = IntStream.rangeClosed(240, 246)
                .mapToObj(block -> "127." + block + ".")
                .toArray(String[]::new);
        for (Release release : Release.all()) {
            assertThat(release.read("database.sql"))
                    .doesNotContainPattern("\\b127\\.(?!24[0-6]\\.|0\\.0\\.1\\b)\\d+\\.");
        }
        try (Stream<Path> files = Files.walk(Path.of("src"))) {
            assertThat(files.filter(file -> file.toString().matches("(?!.*compatibility).*\\.(java|yaml|py|sh)")))
                    .allSatisfy(file -> assertThat(Files.readString(file)).doesNotContain(reserved));
        }
    }

    private static void assertKept(Release release, Collection<String> released, Collection<String> current)
            throws IOException {
        assertThat(released).isNotEmpty();
        assertThat(release.withoutExplained(Facts.findBreaks(released, current)))
                .as("Restore these, or give a reason in %s", release.file("differences.txt"))
                .isEmpty();
    }
}
