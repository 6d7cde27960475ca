package io.convoy.simulation.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.audit.AuditAction;
import io.convoy.audit.AuditEntry;
import io.convoy.base.Digest;
import io.convoy.history.rules.HistoryCheck;
import io.convoy.history.rules.HistoryReport;
import io.convoy.program.decide.AdmissionDecision;
import io.convoy.program.decide.ClusterAdmission;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.decide.ProgramSituation;
import io.convoy.simulation.run.RandomPrograms;
import io.convoy.simulation.run.Scenario;
import io.convoy.simulation.run.SimulationListener;
import io.convoy.simulation.run.SimulationResult;
import io.convoy.simulation.run.Simulator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Programs of every sort, each of one seed, all run to their end. {@code -Pnightly} runs 1,000,000 of them,
 * {@code -Dconvoy.programs=N} so many, {@code -Dconvoy.seed=N} begins at one.
 */
class SimulatedProgramsTest {

    private static final long FIRST = Long.getLong("convoy.seed", 1);
    private static final long PROGRAMS = Long.getLong("convoy.programs", 500);

    private static final Digest NO_CHAIN = Digest.of("simulated");

    /** Nothing could start that was not started, at any instant. */
    private record NothingIdle(ProgramRoster roster) implements SimulationListener {
        @Override
        public void onInstantSettled(ProgramSituation situation) {
            List<AdmissionDecision> idle = ClusterAdmission.decideAll(roster, situation).stream()
                    .filter(AdmissionDecision.Start.class::isInstance)
                    .toList();
            if (!idle.isEmpty()) {
                throw new AssertionError("Could start at " + situation.now() + " and did not: " + idle);
            }
        }
    }

    @Test
    void keepTheirLimitsAndLeaveNoCapacityIdle() {
        long ended = LongStream.range(FIRST, FIRST + PROGRAMS)
                .parallel()
                .filter(SimulatedProgramsTest::endsAsItShould)
                .count();

        assertThat(ended).as("programs all of whose clusters have ended").isGreaterThan(PROGRAMS / 2 - 1);
    }

    @Test
    void theSameSeedGivesTheSameWords() {
        assertThat(history(RandomPrograms.of(7), 7)).isEqualTo(history(RandomPrograms.of(7), 7));
        assertThat(history(RandomPrograms.of(7), 7)).isNotEqualTo(history(RandomPrograms.of(7), 8));
    }

    private static boolean endsAsItShould(long seed) {
        try {
            Scenario scenario = RandomPrograms.of(seed);
            SimulatedAuditLog trail = new SimulatedAuditLog(
                    scenario.roster(), scenario.randomness().calibration());
            SimulationListener both =
                    new CompositeSimulationListener(List.of(trail, new NothingIdle(scenario.roster())));
            SimulationResult result = Simulator.simulate(scenario, seed, both);
            checkLimit(scenario.roster(), trail.actions());
            checkHistory(trail.actions());
            return result.unfinished().isEmpty();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("Program of seed " + seed + "; replay it with -Dconvoy.seed=" + seed, e);
        }
    }

    private static void checkLimit(ProgramRoster roster, List<AuditAction> acts) {
        int most = roster.program().limits().clusters().orElseThrow();
        assertThat(FleetConcurrencyCounter.maxConcurrentClusters(roster, acts)).isLessThanOrEqualTo(most);
    }

    private static void checkHistory(List<AuditAction> acts) {
        HistoryCheck check = new HistoryCheck();
        long sequence = 0;
        for (AuditAction act : acts) {
            check.add(new AuditEntry(++sequence, act, NO_CHAIN, NO_CHAIN));
        }
        HistoryReport report = check.createReport(acts.get(acts.size() - 1).at());
        assertThat(report.violations()).isEmpty();
        assertThat(report.starts())
                .isEqualTo(acts.stream()
                        .filter(act -> act.act().equals("run.admitted"))
                        .count());
    }

    private static List<AuditAction> history(Scenario scenario, long seed) {
        SimulatedAuditLog trail =
                new SimulatedAuditLog(scenario.roster(), scenario.randomness().calibration());
        Simulator.simulate(scenario, seed, trail);
        return trail.actions();
    }
}
