package io.convoy.reporting.notification.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.audit.log.RecordingAuditLog;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.notes.NetworkFault;
import io.convoy.migration.execution.notes.NetworkStatus;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.plan.model.SamplePlans;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WarningAlertTest {

    private static final List<RunReport.StepReport> STEPS = List.of(new RunReport.StepReport(
            SamplePlans.gate("010-gate", "Ready?"), RunReport.StepStatus.UNDER_WAY, List.of()));

    private final RecordingAuditLog audit = new RecordingAuditLog();
    private final JsonNotes notes = JsonNotes.empty();
    private final Run working = new Run(
                    RunId.random(),
                    new ClusterName("orders"),
                    "all",
                    1,
                    Digest.of("plan"),
                    new RunState.Running(0),
                    1,
                    Instant.EPOCH,
                    Instant.EPOCH,
                    Actor.CONVOY)
            .withConditions(
                    RunConditions.Source.WATCHERS,
                    List.of(CassandraCode.REPAIRS_PAUSED_TOO_LONG.toCondition("Rows can return")),
                    Instant.EPOCH);

    @Test
    void aWarningAtAGateOrInAPauseGetsAnAlertOfItsOwn() {
        Run asking = working.withConditions(
                RunConditions.Source.STEP, List.of(RunCode.ANSWER_AWAITED.toCondition("Ready?")), Instant.EPOCH);
        Run paused = working.advanceTo(new RunState.Running(0).paused("Later"), Instant.EPOCH);

        assertThat(List.of(asking, paused))
                .allSatisfy(
                        run -> assertThat(findAlert(run).orElseThrow().reason()).contains("Rows can return"));
    }

    @Test
    void theWarningOfAWorkingStepIsLeftToItsRequest() {
        assertThat(findAlert(working)).isEmpty();
    }

    @Test
    void aConfirmedNetworkFaultAlertsWhileTheStepWorksAndBesideAnotherWarning() {
        List<NetworkFault> cut =
                List.of(new NetworkFault(NetworkFault.Kind.SITES_CUT_OFF, "The link is cut", "Repair it", ""));
        NetworkStatus.recordCheck(notes, cut, true, Instant.EPOCH);
        assertThat(findAlert(working)).isEmpty();

        NetworkStatus.recordCheck(notes, cut, true, Instant.EPOCH.plusSeconds(20));
        assertThat(findAlert(working).orElseThrow().reason()).contains("The link is cut");

        Run paused = working.advanceTo(new RunState.Running(0).paused("Later"), Instant.EPOCH);
        assertThat(RunWait.listWarnings(paused, notes, Instant.EPOCH.plusSeconds(20)))
                .extracting(Condition::code)
                .containsExactly("SITES_CUT_OFF", "REPAIRS_PAUSED_TOO_LONG");
    }

    @Test
    void anAlertDoesNotRepeatAWiderHoldThatAnEarlierReleaseQuoted() {
        RunState stopped = new RunState.Running(0).needsAttention("Last seen: Held (program) by ann: outage at rival");

        assertThat(RunWait.find(stopped, STEPS).orElseThrow().reason()).doesNotContain("rival");
    }

    @Test
    void aFaultIsAnnouncedOnceAcrossStepsAndThenEnded() {
        List<NetworkFault> down = List.of(new NetworkFault(NetworkFault.Kind.NODE_DOWN, "It is down", "Start it", ""));
        NetworkStatus.recordCheck(notes, down, true, Instant.EPOCH);
        NetworkStatus.recordCheck(notes, down, true, Instant.EPOCH.plusSeconds(20));
        assertThat(findAlert(working)).as("It may be a reboot").isEmpty();
        Map<String, String> open = createMonitor(working).compareWarnings(Map.of());
        WaitMonitor later = createMonitor(working.advanceTo(new RunState.Running(1), Instant.EPOCH));
        assertThat(later.compareWarnings(open)).isEqualTo(open);

        NetworkStatus.recordCheck(notes, List.of(), true, Instant.EPOCH.plusSeconds(30));

        assertThat(later.compareWarnings(open)).isEmpty();
        assertThat(audit.recorded)
                .extracting(entry -> entry.action() + " " + entry.details().get("run"))
                .containsExactly("action.waiting " + working.id(), "wait.ended " + working.id());
    }

    @SuppressWarnings("NullAway") // Warnings do not use the other collaborators.
    private WaitMonitor createMonitor(Run active) {
        RunService runs = new RunService(null, null, null, null, null, null) {
            @Override
            public List<Run> listActive() {
                return List.of(active);
            }

            @Override
            public List<RunReport.StepReport> listSteps(Run run) {
                return STEPS;
            }
        };
        AlertAnswers answers = new AlertAnswers(null, null, null) {
            @Override
            Map<String, String> toDetails(Run run) {
                return Map.of();
            }
        };
        NoteStore store = new NoteStore() {
            @Override
            public JsonNotes open(RunId run) {
                return notes;
            }
        };
        return new WaitMonitor(
                runs,
                null,
                null,
                audit,
                null,
                answers,
                store,
                Clock.fixed(Instant.EPOCH.plus(Duration.ofMinutes(15)), ZoneOffset.UTC));
    }

    private Optional<RunWait> findAlert(Run run) {
        return RunWait.listWarnings(run, notes, Instant.EPOCH.plusSeconds(20)).stream()
                .findFirst()
                .flatMap(warning -> RunWait.ofWarning(warning, run.state(), STEPS));
    }
}
