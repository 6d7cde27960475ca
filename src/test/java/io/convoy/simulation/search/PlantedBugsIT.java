package io.convoy.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.PlantedBug;
import io.convoy.simulation.WrongResults;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the simulator: for each planted bug, a scenario that otherwise passes must break an invariant, unless a second guard is named. */
@Tag("nightly")
@ExtendWith(OnVirtualTime.class)
class PlantedBugsIT {

    private static final int SEEDS = Integer.getInteger("convoy.seeds", 500);

    static Stream<String> bugs() {
        return PlantedBug.listAll().stream()
                .map(PlantedBug::name)
                .filter(Pattern.compile(System.getProperty("convoy.bug", "")).asPredicate());
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void anInvariantOrASecondGuardCatches(String name) throws IOException {
        PlantedBug bug = PlantedBug.listAll().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        Scenario witness = Scenario.parse(Files.readString(bug.findWitnessFile()));
        if (bug.secondGuard().isPresent()) {
            assertThat(bug.runWith(() -> Simulation.run(witness)).violation())
                    .as(bug.secondGuard().get())
                    .isEmpty();
            assertThat(WrongResults.hasChangedAny())
                    .as("the witness triggers the bug")
                    .isTrue();
            return;
        }
        Optional<Simulation.Result> caught = Stream.concat(
                        Stream.of(witness),
                        LongStream.rangeClosed(1, SEEDS)
                                .mapToObj(seed -> ScenarioGenerator.generate(witness.strategy(), seed)))
                .map(scenario -> bug.runWith(() -> Simulation.run(scenario)))
                .filter(result -> result.violation().isPresent() && !result.hasSymptom(Violation.CRASH))
                .filter(result -> Simulation.run(result.scenario()).violation().isEmpty())
                .findFirst();

        assertThat(caught)
                .as("a failure of the first %d seeds with the bug '%s'", SEEDS, name)
                .isPresent();
        System.out.printf(
                "%s: seed %d, %s%n",
                name, caught.get().scenario().seed(), caught.get().violation().orElseThrow().symptom);
    }
}
