package io.convoy.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.PlantedBug;
import io.convoy.simulation.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Replays the scenarios of the known failures, the planted bugs and the fixed faults. */
@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class RecordedScenariosTest {

    private static final Path REGRESSIONS = Path.of("src/test/resources/simulation/regressions");

    /** A regression that wasted time without breaking an invariant names a text that its trace must not have. */
    private static final Pattern FORBIDDEN_TEXT = Pattern.compile("(?m)^# never shows (.+)$");

    /** A run may end in several valid ways, so a regression can name a text that its trace must have. */
    private static final Pattern REQUIRED_TEXT = Pattern.compile("(?m)^# shows (.+)$");

    @Test
    void eachKnownFailureStillFails() {
        assertThat(KnownFailure.listAll()).allSatisfy(known -> assertThat(Simulation.run(known.scenario()))
                .as("%s (if it is fixed, move its file to the regressions)", known.name())
                .matches(known::hasMessageOf));
    }

    @Test
    void theScenariosThatCatchThePlantedBugsPassWithoutThem() {
        assertThat(PlantedBug.listAll().stream()
                        .map(PlantedBug::findWitnessFile)
                        .distinct())
                .isNotEmpty()
                .allSatisfy(file -> {
                    if (file.startsWith(REGRESSIONS)) {
                        assertRegressionPasses(file);
                    } else {
                        assertThat(Simulation.run(Scenario.parse(Files.readString(file)))
                                        .violation())
                                .isEmpty();
                    }
                });
    }

    @Test
    void theScenariosOfFaultsFixedSinceTheLastReleasePass() throws IOException {
        List<Path> released = listReleasedRegressions();
        try (Stream<Path> files = Files.list(REGRESSIONS)) {
            assertThat(files)
                    .containsAll(released)
                    .filteredOn(file -> !released.contains(file))
                    .allSatisfy(RecordedScenariosTest::assertRegressionPasses);
        }
    }

    @Test
    @Tag("release")
    void theScenariosOfFaultsFixedInEarlierReleasesPass() throws IOException {
        assertThat(listReleasedRegressions()).isNotEmpty().allSatisfy(RecordedScenariosTest::assertRegressionPasses);
    }

    private static List<Path> listReleasedRegressions() throws IOException {
        return Files.readAllLines(REGRESSIONS.resolveSibling("released-regressions.txt")).stream()
                .map(REGRESSIONS::resolve)
                .toList();
    }

    private static void assertRegressionPasses(Path file) throws IOException {
        String text = Files.readString(file);
        Scenario scenario = Scenario.parse(text);
        Simulation.Result result = Simulation.run(scenario);
        String trace = result.trace().stream().map(Trace.Line::text).collect(Collectors.joining("\n", "\n", "\n"));

        assertThat(result.violation()).isEmpty();
        assertThat(REQUIRED_TEXT.matcher(text).results().map(required -> required.group(1)))
                .allMatch(trace::contains, "in the trace");
        assertThat(FORBIDDEN_TEXT.matcher(text).results().map(forbidden -> forbidden.group(1)))
                .noneMatch(trace::contains);
        assertThat(scenario.events()).allMatch(event -> trace.contains("\nFAULT " + event + "\n"), "injected");
    }
}
