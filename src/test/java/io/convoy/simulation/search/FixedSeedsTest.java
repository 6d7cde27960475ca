package io.convoy.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.run.RunState;
import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.Trace;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The part of the search that every build repeats. {@code .ci/simulate} shrinks a failure, and tries other seeds. */
@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class FixedSeedsTest {

    /** The number of seeds of each strategy that every change must pass. */
    private static final int SEEDS = 8;

    private static final int SEEDS_OF_A_RELEASE = 34;

    @Test
    void theFirstSeedsHaveOnlyKnownFailures() {
        assertOnlyKnownFailures(1, SEEDS);
    }

    @Test
    @Tag("release")
    void theNextSeedsHaveOnlyKnownFailures() {
        assertOnlyKnownFailures(SEEDS + 1, SEEDS_OF_A_RELEASE - SEEDS);
    }

    private static void assertOnlyKnownFailures(int firstSeed, int moves) {
        assertThat(Strategy.listAll()).isNotEmpty().allSatisfy(strategy -> assertThat(
                        new Search(strategy, false, System.out).run(firstSeed, moves))
                .isEmpty());
    }

    /** Among the invariants is that a tenant cannot read the reason of the program's hold. */
    @Test
    void aHoldBeforeAndDuringEveryStepBreaksNoInvariant() {
        assertThat(Strategy.listAll()).allSatisfy(strategy -> {
            Scenario plain = Scenario.parse(strategy.name() + " seed 1");
            List<String> steps = StepNames.listPositions(
                            strategy.createWorld(1, plain.options()).plan(), RunState.Direction.FORWARD)
                    .map(StepNames::nameOf)
                    .toList();
            Simulation.Result result = Simulation.run(plain.withEvents(steps.stream()
                    .flatMap(step -> Stream.of("at " + step + ": hold for=10m", "at " + step + " +11m: hold for=10m"))
                    .map(Event::parse)
                    .toList()));

            assertThat(result.violation()).isEmpty();
            assertThat(result.trace())
                    .extracting(Trace.Line::text)
                    .filteredOn(text -> text.contains(SimulatedConvoy.HOLD_REASON))
                    .hasSizeGreaterThan(steps.size() / 2);
        });
    }

    @Test
    void aTallyCountsEndsAndExemptionsAndNamesWhatWasNotReached() {
        Tally tally = new Tally();
        Stream.of("at cutover: power-failure link=slow", "at freeze-schema: rollback")
                .forEach(event -> tally.add(
                        Simulation.run(Scenario.parse("cassandra-add-datacenter seed 1 gigabytes=1\n" + event))));
        ByteArrayOutputStream printed = new ByteArrayOutputStream();

        tally.print(new PrintStream(printed, true, StandardCharsets.UTF_8));

        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains("ROLLED_BACK=1", "SUCCEEDED=1", "destroyed-by-fault=1", "Webhook", "Gate after Gate")
                .doesNotContain("RetireNodes");
    }

    @Test
    void aPrintedScenarioRepeatsItsMoveExactly() {
        for (Strategy strategy : Strategy.listAll()) {
            Scenario scenario = LongStream.iterate(1, seed -> seed + 1)
                    .mapToObj(seed -> ScenarioGenerator.generate(strategy, seed))
                    .filter(each -> each.listFaults().size() > 2)
                    .findFirst()
                    .orElseThrow();

            assertThat(Simulation.run(Scenario.parse(scenario.toString())).trace())
                    .isNotEmpty()
                    .isEqualTo(Simulation.run(scenario).trace());
        }
    }
}
