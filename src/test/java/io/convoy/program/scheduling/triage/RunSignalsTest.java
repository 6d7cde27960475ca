package io.convoy.program.scheduling.triage;

import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.NO;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.POSSIBLY;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.UNKNOWN;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.YES;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.StepId;
import io.convoy.migration.execution.latency.LatencyStore.LatencySample;
import io.convoy.migration.execution.notes.NetworkFault;
import io.convoy.migration.execution.notes.NetworkStatus;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.ClientLatency;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.RunReport.StepReport;
import io.convoy.migration.execution.store.RunReport.StepStatus;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Undo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunSignalsTest {

    private static final Instant NOW = Instant.parse("2027-01-05T03:00:00Z");
    private static final ClientLatency HEALTHY = latency(30, 1000, 0.001);

    private final RunNotes notes = JsonNotes.empty();
    private RunState.Active state = new RunState.Running(0).needsAttention("A stream has failed");
    private Progress progress = Progress.unmeasured("copying");
    private Instant sampledAt = NOW;
    private boolean hasDrift;
    private boolean isHeldByCheck;

    @Test
    void aFailedStepWithHealthyClientsCanWait() {
        assertThat(assess(HEALTHY)).containsExactly(NO, NO, YES);
    }

    @Test
    void failingSlowAndVanishedRequestsAreReported() {
        assertThat(assess(latency(30, 1000, 5))).containsExactly(YES, NO, NO);
        assertThat(assess(latency(61, 1000, 0))).containsExactly(POSSIBLY, NO, POSSIBLY);
        assertThat(assess(latency(30, 20, 0))).containsExactly(POSSIBLY, NO, POSSIBLY);
    }

    @Test
    void anOldMeasurementProvesNothing() {
        sampledAt = NOW.minusSeconds(301);
        assertThat(assess(HEALTHY)).containsExactly(UNKNOWN, NO, POSSIBLY);
    }

    @Test
    void aFailureWhileClientsAreStoppedCannotWait() {
        state = new RunState.Running(2).needsAttention("A repair has failed");
        assertThat(assess(HEALTHY)).containsExactly(YES, NO, NO);
    }

    @Test
    void aDeadNodeCannotWaitAndAnUnreachableClusterIsUnknown() {
        confirmFault(NetworkFault.Kind.NODE_DOWN);
        assertThat(assess(HEALTHY)).containsExactly(POSSIBLY, POSSIBLY, NO);
        confirmFault(NetworkFault.Kind.CONVOY_CUT_OFF);
        assertThat(assess(HEALTHY)).endsWith(UNKNOWN, POSSIBLY);
    }

    @Test
    void aGuardsObjectionIsARisk() {
        progress = progress.withRequest(new OperatorRequest(
                OperatorRequest.Need.CORRECTION,
                List.of(),
                Optional.of(List.of(StepObjection.loss("topic", "a", "only here")))));
        assertThat(assess(HEALTHY)).containsExactly(NO, POSSIBLY, POSSIBLY);
    }

    @Test
    void aHealthCheckConcernsTheClientsAndDriftTheData() {
        isHeldByCheck = true;
        assertThat(assess(HEALTHY)).containsExactly(POSSIBLY, NO, POSSIBLY);
        hasDrift = true;
        assertThat(assess(HEALTHY)).containsExactly(POSSIBLY, POSSIBLY, POSSIBLY);
    }

    private void confirmFault(NetworkFault.Kind kind) {
        List<NetworkFault> faults = List.of(new NetworkFault(kind, "silent", "check it", ""));
        NetworkStatus.recordCheck(notes, faults, true, NOW.minusSeconds(60));
        NetworkStatus.recordCheck(notes, faults, true, NOW);
    }

    /** Returns whether clients are affected, whether data is at risk, and whether the run can wait. */
    private List<Triage.TriageVerdict> assess(ClientLatency latest) {
        List<StepReport> steps = Stream.of("010-copy", "020-stop-clients", "030-finish", "040-start-clients")
                .map(id -> new StepReport(
                        RunRig.step(id, new GeneralStep.Gate(id), Undo.none("It stays.")),
                        StepStatus.UNDER_WAY,
                        List.of(Attempt.begin(new StepId(id), RunState.Direction.FORWARD, 1, 0, NOW)
                                .withProgress(progress, NOW))))
                .toList();
        RunSignals signals = new RunSignals(
                state,
                steps,
                notes,
                Optional.of(new LatencySample(Instant.EPOCH, HEALTHY)),
                Optional.of(new LatencySample(sampledAt, latest)),
                hasDrift,
                isHeldByCheck,
                NOW);
        return List.of(
                signals.assessClients().verdict(),
                signals.assessData().verdict(),
                signals.assessWaiting().verdict());
    }

    private static ClientLatency latency(int p99Millis, double requests, double failures) {
        return new ClientLatency(Duration.ofMillis(1), Duration.ofMillis(p99Millis), requests, failures);
    }
}
