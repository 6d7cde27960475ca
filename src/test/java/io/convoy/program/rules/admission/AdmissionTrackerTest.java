package io.convoy.program.rules.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.program.scheduling.timeline.MidwayTimeline;
import io.convoy.program.simulation.run.RandomPrograms;
import io.convoy.program.simulation.run.Scenario;
import io.convoy.program.simulation.run.SimulatedRun;
import io.convoy.program.simulation.run.SimulationListener;
import io.convoy.program.simulation.run.Simulator;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the simulator's incremental admission with {@link ClusterAdmission}, which the server uses. */
class AdmissionTrackerTest {

    private static final long FIRST_SEED = Long.getLong("convoy.seed", 1);
    private static final long PROGRAMS = Long.getLong("convoy.programs", 200);

    /** Fails if the simulator starts other clusters than the server would, or starts them later. */
    private static final class ServerComparison implements SimulationListener {
        private final ProgramRoster roster;
        private final Deque<ClusterName> expectedStarts = new ArrayDeque<>();
        private @Nullable ProgramSituation settled;
        private int starts;

        ServerComparison(ProgramRoster roster) {
            this.roster = roster;
        }

        @Override
        public void beforeAdmission(ProgramSituation situation) {
            assertThat(expectedStarts).isEmpty();
            expectedStarts.addAll(listStarts(ClusterAdmission.decideAll(roster, situation)));
        }

        @Override
        public void onRunAction(Instant at, SimulatedRun run, String action, Actor actor) {
            if (action.equals("run.admitted")) {
                assertThat(run.member.cluster()).isEqualTo(expectedStarts.poll());
                starts++;
            }
        }

        @Override
        public void onInstantSettled(ProgramSituation situation) {
            assertThat(expectedStarts).isEmpty();
            assertNoStartUntil(situation.now());
            settled = new ProgramSituation(
                    List.copyOf(situation.clusterProgress()),
                    Map.copyOf(situation.waves()),
                    List.copyOf(situation.holds()),
                    situation.now());
        }

        /** Follows the times at which reasons to wait end, from the last settled instant to the given one. */
        void assertNoStartUntil(Instant end) {
            ProgramSituation last = settled;
            for (Instant time = last == null ? end : last.now(); last != null && time.isBefore(end); ) {
                List<AdmissionDecision> decisions = ClusterAdmission.decideAll(
                        roster, new ProgramSituation(last.clusterProgress(), last.waves(), last.holds(), time));
                assertThat(listStarts(decisions))
                        .as("clusters that could start at %s", time)
                        .isEmpty();
                time = decisions.stream()
                        .flatMap(decision -> ((AdmissionDecision.Withheld) decision).reason().releaseTime().stream())
                        .filter(time::isBefore)
                        .min(Instant::compareTo)
                        .orElse(end);
            }
        }

        private static List<ClusterName> listStarts(List<AdmissionDecision> decisions) {
            return decisions.stream()
                    .filter(AdmissionDecision.Start.class::isInstance)
                    .map(AdmissionDecision::cluster)
                    .toList();
        }
    }

    @Test
    void generatedProgramsStartTheSameClustersAtTheSameTimes() {
        assertThat(LongStream.range(FIRST_SEED, FIRST_SEED + PROGRAMS)
                        .parallel()
                        .map(seed -> countComparedStarts(RandomPrograms.of(seed), seed))
                        .sum())
                .isGreaterThan(5 * PROGRAMS);
    }

    @Test
    void theSampleFleetStartsTheSameClustersAtTheSameTimesFromHalfwayThrough() {
        Scenario scenario =
                MidwayTimeline.snapshotAt(Instant.parse("2023-05-17T09:00:00Z")).scenario();

        assertThat(countComparedStarts(scenario, 1)).isGreaterThan(50);
    }

    private static int countComparedStarts(Scenario scenario, long seed) {
        ServerComparison comparison = new ServerComparison(scenario.roster());
        try {
            Simulator.simulate(scenario, seed, comparison);
            comparison.assertNoStartUntil(Instant.MAX);
        } catch (AssertionError e) {
            throw new AssertionError("Replay with -Dconvoy.seed=" + seed, e);
        }
        return comparison.starts;
    }
}
