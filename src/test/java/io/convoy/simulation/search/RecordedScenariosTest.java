package io.convoy.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Replays the scenarios of the known failures and of the fixed faults. */
@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class RecordedScenariosTest {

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
    void theScenariosOfFixedFaultsPass() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/simulation/regressions"))) {
            assertThat(files).isNotEmpty().allSatisfy(file -> {
                Scenario scenario = Scenario.parse(Files.readString(file));
                Simulation.Result result = Simulation.run(scenario);
                assertThat(result.violation()).isEmpty();
                REQUIRED_TEXT.matcher(Files.readString(file)).results().forEach(required -> assertThat(result.trace())
                        .anyMatch(line -> line.text().contains(required.group(1))));
                FORBIDDEN_TEXT.matcher(Files.readString(file)).results().forEach(forbidden -> assertThat(result.trace())
                        .noneMatch(line -> line.text().contains(forbidden.group(1))));
                assertThat(result.trace())
                        .extracting(Trace.Line::text)
                        .containsAll(scenario.events().stream()
                                .map(event -> "FAULT " + event)
                                .toList());
            });
        }
    }
}
