package io.convoy.program.simulation.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.audit.log.AuditAction;
import io.convoy.audit.log.AuditEntry;
import io.convoy.audit.replay.rules.HistoryCheck;
import io.convoy.audit.replay.rules.HistoryReport;
import io.convoy.audit.replay.rules.Violation;
import io.convoy.common.base.Digest;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.plan.model.WorkInFlight;
import io.convoy.program.rules.admission.AdmissionDecision;
import io.convoy.program.rules.admission.ClusterAdmission;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.admission.ProgramSituation;
import io.convoy.program.rules.estimate.EstimatedStep;
import io.convoy.program.rules.estimate.StepTime;
import io.convoy.program.simulation.run.RandomPrograms;
import io.convoy.program.simulation.run.Scenario;
import io.convoy.program.simulation.run.SimulationListener;
import io.convoy.program.simulation.run.SimulationResult;
import io.convoy.program.simulation.run.Simulator;
import io.convoy.program.simulation.run.StepSchedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Programs of every sort, each of one seed, all run to their end. {@code -Pnightly} runs 1,000,000 of them,
 * {@code -Dconvoy.programs=N} so many, {@code -Dconvoy.seed=N} begins at one.
 */
@Tag("slow")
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
    void programsKeepTheirLimitsAndLeaveNoCapacityIdle() {
        long ended = LongStream.range(FIRST, FIRST + PROGRAMS)
                .parallel()
                .filter(SimulatedProgramsTest::endsAsItShould)
                .count();

        assertThat(ended).as("programs all of whose clusters have ended").isGreaterThan(PROGRAMS / 2 - 1);
    }

    @Test
    void aClientDowntimeIsNeverInterruptedAndTheHistoryCheckAgrees() {
        List<List<AuditAction>> histories = LongStream.rangeClosed(1, 100)
                .mapToObj(seed -> history(withDowntimes(RandomPrograms.of(seed)), seed))
                .toList();

        histories.forEach(SimulatedProgramsTest::checkHistory);
        histories.forEach(SimulatedProgramsTest::checkDowntimesAreUninterrupted);
        assertThat(listRulesBrokenAfterEdit(histories, "\"stop\":\"stop-clients\"", "\"stop\":\"never-begun\""))
                .as("steps that claim a downtime which has not begun")
                .contains("window", "hold");
        assertThat(listRulesBrokenAfterEdit(histories, "\"downtime\":{\"expected\":", "\"downtime\":{\"expected\":9"))
                .as("downtimes that do not fit their windows")
                .containsExactly("window");
        assertThat(listRulesBrokenAfterEdit(histories, "\"copy\":true", "\"copy\":false"))
                .as("other steps in copy windows")
                .containsExactly("window");
    }

    /** Inserts three steps before each cluster's cutover, which overrun their ten minutes. */
    private static Scenario withDowntimes(Scenario scenario) {
        ClientDowntime downtime = new ClientDowntime(5, 7, Duration.ofMinutes(30));
        List<EstimatedStep> inserted = Stream.of("stop-clients", "compare", "start-clients")
                .map(name -> new EstimatedStep(
                        name,
                        name,
                        Duration.ofMinutes(10),
                        StepTime.ofWork(Duration.ofMinutes(40)),
                        WorkInFlight.NONE,
                        name.equals("compare"),
                        false,
                        OptionalInt.empty(),
                        Optional.of(downtime)))
                .toList();
        List<StepSchedule> schedules = scenario.schedules().stream()
                .map(schedule -> {
                    List<EstimatedStep> steps = new ArrayList<>(schedule.steps());
                    steps.addAll(downtime.stop(), inserted);
                    return StepSchedule.of(steps);
                })
                .toList();
        return new Scenario(
                scenario.roster(),
                schedules,
                scenario.initialSituation(),
                scenario.interventions(),
                scenario.randomness());
    }

    /** Checks that, between the stop and the start, each completed step is followed by the next one at once. */
    private static void checkDowntimesAreUninterrupted(List<AuditAction> actions) {
        for (int index = 0; index < actions.size(); index++) {
            AuditAction action = actions.get(index);
            if (action.act().equals("step.done")
                    && action.details().matches(".*\"step\":\"(stop-clients|compare)\".*")) {
                assertThat(actions.get(index + 1))
                        .extracting(AuditAction::act, AuditAction::subject, AuditAction::at)
                        .containsExactly("step.begun", action.subject(), action.at());
            }
        }
    }

    private static List<String> listRulesBrokenAfterEdit(
            List<List<AuditAction>> histories, String text, String replacement) {
        return histories.stream()
                .map(actions -> actions.stream()
                        .map(action -> new AuditAction(
                                action.at(),
                                action.actor(),
                                action.act(),
                                action.subject(),
                                action.details().replace(text, replacement)))
                        .toList())
                .flatMap(actions -> replay(actions).violations().stream())
                .map(Violation::rule)
                .distinct()
                .toList();
    }

    @Test
    void theSameSeedGivesTheSameOutput() {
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

    private static HistoryReport replay(List<AuditAction> acts) {
        HistoryCheck check = new HistoryCheck();
        long sequence = 0;
        for (AuditAction act : acts) {
            check.add(new AuditEntry(++sequence, act, NO_CHAIN, NO_CHAIN));
        }
        return check.createReport(acts.get(acts.size() - 1).at());
    }

    private static void checkHistory(List<AuditAction> acts) {
        HistoryReport report = replay(acts);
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
