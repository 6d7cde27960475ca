package io.convoy.program.scheduling.triage;

import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.NO;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.POSSIBLY;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.UNKNOWN;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.YES;
import static io.convoy.program.scheduling.triage.TriageRig.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.condition.ScheduleCode;
import io.convoy.migration.execution.latency.LatencyStore.LatencySample;
import io.convoy.migration.execution.notes.NetworkFault;
import io.convoy.migration.execution.notes.NetworkStatus;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.JsonNotes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RunSignalsTest {

    private final TriageRig rig = new TriageRig(JsonNotes.empty(), notes -> List.of());

    @Test
    void aGateOfAHealthyClusterCanWait() {
        rig.report(List.of(RunCode.ANSWER_AWAITED.toCondition("Ready?")));
        assertThat(rig.assess()).containsExactly(NO, NO, YES);
    }

    @Test
    void onlyAReportedRiskThatConvoyDoesNotHandleMustBeRuledOut() {
        NetworkStatus.recordCheck(rig.notes, List.of(), false, NOW);
        assertThat(rig.read(Condition.Audience.FLEET).assessWaiting().reason())
                .contains("No check of the servers")
                .doesNotContain("risk");

        Condition drift = RunCode.CLUSTER_DRIFTED.toCondition("A keyspace is new");
        rig.report(List.of(drift.withEffect(Effect.WAIT)));
        assertThat(rig.read(Condition.Audience.FLEET).assessWaiting().reason())
                .contains(drift.text())
                .doesNotContain("risk");

        rig.report(List.of(drift));
        assertThat(rig.read(Condition.Audience.FLEET).assessWaiting().reason()).contains("risk");
    }

    @Test
    void anUnclassifiedFailureIsUnknownAlsoIfAnEarlierReleaseStoredIt() {
        rig.state = rig.state.needsAttention("No space left on device");
        assertThat(rig.assess()).containsExactly(UNKNOWN, UNKNOWN, POSSIBLY);
        rig.report(List.of(RunCode.STEP_FAILED.toCondition("No space left on device")));
        assertThat(rig.assess()).containsExactly(UNKNOWN, UNKNOWN, POSSIBLY);
    }

    @Test
    void aNewNodeWithoutAuthenticationCannotWait() {
        rig.report(List.of(RunCode.NEW_NODE_UNSAFE.toCondition("new-1 accepts any client")));
        assertThat(rig.assess()).containsExactly(POSSIBLY, POSSIBLY, NO);
    }

    @Test
    void failingSlowAndVanishedRequestsAreReported() {
        rig.sample = new LatencySample(NOW, TriageRig.latency(30, 1000, 5));
        assertThat(rig.assess()).containsExactly(POSSIBLY, NO, POSSIBLY);
        rig.sample = new LatencySample(NOW, TriageRig.latency(61, 1000, 0));
        assertThat(rig.assess()).containsExactly(POSSIBLY, NO, POSSIBLY);
        rig.sample = new LatencySample(NOW, TriageRig.latency(30, 20, 0));
        assertThat(rig.assess()).containsExactly(POSSIBLY, NO, POSSIBLY);
    }

    @Test
    void oldObservationsProveNothing() {
        rig.sample = new LatencySample(NOW.minusSeconds(301), rig.sample.latency());
        assertThat(rig.assess()).containsExactly(UNKNOWN, NO, POSSIBLY);
        rig.reported = rig.reported.withReport(RunConditions.Source.WATCHERS, List.of(), NOW.minusSeconds(601));
        assertThat(rig.assess()).containsExactly(UNKNOWN, UNKNOWN, POSSIBLY);
    }

    @Test
    void aCutLinkIsNotDeniedWhileItsCheckHangsFailsOrAwaitsConfirmation() {
        NetworkStatus.recordCheck(rig.notes, List.of(), true, NOW.minusSeconds(66));
        assertThat(rig.assess()).containsExactly(UNKNOWN, UNKNOWN, POSSIBLY);
        NetworkStatus.recordCheck(rig.notes, List.of(), false, NOW);
        assertThat(rig.assess()).containsExactly(UNKNOWN, UNKNOWN, POSSIBLY);
        rig.findFaults(10, fault(NetworkFault.Kind.SITES_CUT_OFF));
        assertThat(rig.assess()).containsExactly(UNKNOWN, UNKNOWN, POSSIBLY);
    }

    @Test
    void partitionsWithoutALeaderAffectClients() {
        rig.findFaults(20, fault(NetworkFault.Kind.SITES_CUT_OFF), fault(NetworkFault.Kind.NO_LEADER));
        assertThat(rig.assess()).containsExactly(YES, POSSIBLY, NO);
    }

    @Test
    void aStoredAnswerNeedsNoPerson() {
        rig.report(List.of(RunCode.POINT_OF_NO_RETURN.toCondition("Waits to be confirmed")));
        assertThat(rig.read(Condition.Audience.FLEET).conditions()).hasSize(1);

        rig.answeredAt = Optional.of(NOW);
        assertThat(rig.read(Condition.Audience.FLEET).conditions()).isEmpty();
    }

    @Test
    void aPauseDoesNotHideWhyTheRunHadStopped() {
        rig.state = rig.state.paused("Paused by ann");
        assertThat(rig.assess()).containsExactly(NO, NO, YES);

        rig.hasDrift = true;
        assertThat(rig.assess()).containsExactly(NO, POSSIBLY, POSSIBLY);

        rig.hasDrift = false;
        rig.hasFailed = true;
        assertThat(rig.assess()).containsExactly(UNKNOWN, UNKNOWN, POSSIBLY);

        rig.hasFailed = false;
        new RestoredRecord(NOW, false).saveTo(rig.notes);
        assertThat(rig.assess()).containsExactly(UNKNOWN, UNKNOWN, POSSIBLY);
    }

    @Test
    void aRestoredRunDeniesNothingBeforeItsFirstClientGate() {
        new RestoredRecord(NOW, true).saveTo(rig.notes);
        assertThat(rig.assess()).containsExactly(UNKNOWN, NO, POSSIBLY);
        rig.hasGates = false;
        assertThat(rig.assess()).containsExactly(UNKNOWN, UNKNOWN, POSSIBLY);
    }

    @Test
    void healthyRequestsDoNotReplaceTheWatchersOfTheClients() {
        rig.reported = RunConditions.NONE;

        assertThat(rig.assess()).containsExactly(UNKNOWN, UNKNOWN, POSSIBLY);
    }

    @Test
    void aTenantLearnsThatAHealthCheckFailsButNotWhich() {
        rig.report(List.of(ScheduleCode.HEALTH_CHECK_FAILING
                .toCondition("check:rival", "rival is down")
                .withAudience(Condition.Audience.FLEET)));

        assertThat(rig.read(Condition.Audience.CLUSTER).assessClients().reason())
                .contains("health check")
                .doesNotContain("rival");
    }

    @Test
    void clientsThatAreOnlyAskedToStopArePossiblyAffected() {
        rig.state = new RunState.Running(1);

        assertThat(rig.assess()).containsExactly(POSSIBLY, NO, NO);
    }

    @Test
    void aDowntimeCannotWait() {
        rig.state = new RunState.Running(2);
        assertThat(rig.assess()).containsExactly(YES, NO, NO);
    }

    @Test
    void aDeadNodeCannotWaitAndAnUnreachableClusterIsUnknown() {
        rig.findFaults(20, fault(NetworkFault.Kind.NODE_DOWN));
        assertThat(rig.assess()).containsExactly(POSSIBLY, POSSIBLY, NO);
        rig.findFaults(20, fault(NetworkFault.Kind.CONVOY_CUT_OFF));
        assertThat(rig.assess()).containsExactly(UNKNOWN, UNKNOWN, POSSIBLY);
    }

    @Test
    void aHealthCheckConcernsTheClientsAndDriftTheData() {
        rig.isHeldByCheck = true;
        assertThat(rig.assess()).containsExactly(POSSIBLY, NO, POSSIBLY);
        rig.report(List.of(RunCode.CLUSTER_DRIFTED.toCondition("A keyspace is new")));
        assertThat(rig.assess()).containsExactly(POSSIBLY, POSSIBLY, POSSIBLY);
    }

    @Test
    void aTenantReadsNothingOfAConditionForTheFleet() {
        rig.report(List.of(ScheduleCode.HELD
                .toCondition("wave:rival", "outage at rival")
                .withRemedy("Call rival")
                .withAudience(Condition.Audience.FLEET)));
        assertThat(rig.read(Condition.Audience.FLEET).conditions().toString()).contains("rival");
        assertThat(rig.read(Condition.Audience.CLUSTER).conditions().toString())
                .contains("HELD")
                .doesNotContain("rival");
    }

    @Test
    void everyKindOfNetworkFaultIsAWarning() {
        assertThat(NetworkFault.Kind.values())
                .allMatch(kind -> fault(kind).toCondition().effect() == Effect.WARN);
    }

    private static NetworkFault fault(NetworkFault.Kind kind) {
        return new NetworkFault(kind, "silent", "check it", "");
    }
}
