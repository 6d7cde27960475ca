package io.convoy.program.rules.admission;

import static io.convoy.program.rules.admission.ProgramFixtures.NOON;
import static io.convoy.program.rules.admission.ProgramFixtures.cluster;
import static io.convoy.program.rules.admission.ProgramFixtures.clusters;
import static io.convoy.program.rules.admission.ProgramFixtures.findWithholdReason;
import static io.convoy.program.rules.admission.ProgramFixtures.listStartedClusters;
import static io.convoy.program.rules.admission.ProgramFixtures.migratedAt;
import static io.convoy.program.rules.admission.ProgramFixtures.migrating;
import static io.convoy.program.rules.admission.ProgramFixtures.situation;
import static io.convoy.program.rules.admission.ProgramFixtures.wave;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Reason;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.model.Limits;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.selection.Dimension;
import io.convoy.program.rules.selection.SchedulingSubject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterAdmissionTest {

    @Test
    void startsNoMoreClustersThanTheLimitAllowsIncludingRunningOnes() {
        ProgramRoster roster =
                roster("limits: {clusters: 2}\nwaves: [{name: pilot, clusters: [a, b, c]}]", clusters("a", "b", "c"));

        List<AdmissionDecision> decisions =
                ClusterAdmission.decideAll(roster, situation(roster, Map.of("a", migrating())));

        assertThat(listStartedClusters(decisions)).containsExactly("b");
        assertThat(findWithholdReason("c", decisions).description())
                .isEqualTo("The limit of 2 clusters at once is reached (2 used, 1 wanted)");
    }

    @Test
    void theUsageOfEachLimitIsReported() {
        ProgramRoster roster =
                roster("limits: {clusters: 2}\nwaves: [{name: pilot, clusters: [a, b, c]}]", clusters("a", "b", "c"));

        assertThat(LimitUse.of(roster, situation(roster, Map.of("a", migrating()))))
                .containsExactly(new LimitUse("limit of 2 clusters at once", 1, 2, "CLUSTERS:2:fleet", "fleet"));
        assertThat(LimitUse.of(roster, situation(roster, Map.of("a", migrating(), "b", migrating()))))
                .allMatch(LimitUse::isReached);
    }

    @Test
    void aLimitOfARegionLeavesRoomForOthers() {
        ProgramRoster roster = roster(
                """
                limits: {clusters: 5, rules: [{by: region, clusters: 1}]}
                waves: [{name: all, select: ""}]
                """,
                List.of(
                        cluster("a", Map.of(Dimension.REGION, "aws/one")),
                        cluster("b", Map.of(Dimension.REGION, "aws/one")),
                        cluster("c", Map.of(Dimension.REGION, "aws/two"))));

        List<AdmissionDecision> decisions = ClusterAdmission.decideAll(roster, situation(roster, Map.of()));

        assertThat(listStartedClusters(decisions)).containsExactly("a", "c");
        assertThat(findWithholdReason("b", decisions).description())
                .isEqualTo("The limit of 1 cluster at once in region aws/one is reached (1 used, 1 wanted)");
    }

    @Test
    void nodesAreCountedAsWellAsClusters() {
        ProgramRoster roster = roster(
                "limits: {rules: [{by: fleet, nodes: 7}]}\nwaves: [{name: all, select: ''}]", clusters("a", "b", "c"));

        assertThat(listStartedClusters(ClusterAdmission.decideAll(roster, situation(roster, Map.of()))))
                .containsExactly("a", "b");
    }

    @Test
    void aClusterThatExceedsALimitOnItsOwnIsReported() {
        ProgramRoster roster =
                roster("limits: {rules: [{by: fleet, nodes: 2}]}\nwaves: [{name: all, select: ''}]", clusters("a"));

        assertThat(findWithholdReason("a", ClusterAdmission.decideAll(roster, situation(roster, Map.of())))
                        .kind())
                .isEqualTo("OVER_LIMIT");
    }

    @Test
    void aProgramIsWrittenWithoutRounding() {
        Program program = ProgramSerializer.parse("limits: {rules: [{by: link, bytesPerSecond: 1040MiB}]}");

        assertThat(ProgramSerializer.parse(ProgramSerializer.toJson(program))).isEqualTo(program);
        assertThat(ProgramSerializer.parse(ProgramSerializer.toYaml(program))).isEqualTo(program);
    }

    @Test
    void twoIdenticalLimitsAreCountedOnce() {
        ProgramRoster roster = roster(
                "limits: {clusters: 2, onCall: {people: 1, clustersEach: 2}}\nwaves: [{name: all, select: ''}]",
                clusters("a", "b", "c"));

        assertThat(listStartedClusters(ClusterAdmission.decideAll(roster, situation(roster, Map.of()))))
                .containsExactly("a", "b");
    }

    @Test
    void aPausedWaveStartsNothing() {
        ProgramRoster roster = roster("waves: [{name: pilot, clusters: [a]}]", clusters("a"));
        ProgramSituation paused = new ProgramSituation(
                situation(roster, Map.of()).clusterProgress(),
                Map.of("pilot", new WaveControlState(WaveState.PAUSED, 0)),
                List.of(),
                NOON);

        assertThat(findWithholdReason("a", ClusterAdmission.decideAll(roster, paused))
                        .description())
                .isEqualTo("Its wave pilot is paused: convoy wave resume pilot");
    }

    @Test
    void aHoldWithholdsItsScopeAndReportsItsEnd() {
        ProgramRoster roster = roster(
                "waves: [{name: pilot, clusters: [a]}]",
                List.of(cluster("a", Map.of(Dimension.REGION, "aws/us-east-1"))));
        Hold hold = new Hold(
                HoldScope.parse("region:aws/us-east-1"), "incident", Optional.of(NOON.plusSeconds(60)), "ada", NOON);

        WithholdReason withholdReason =
                findWithholdReason("a", ClusterAdmission.decideAll(roster, situation(roster, Map.of(), hold)));

        assertThat(withholdReason.description()).isEqualTo("Held (region:aws/us-east-1) by ada: incident");
        assertThat(withholdReason.releaseTime()).contains(NOON.plusSeconds(60));
    }

    @Test
    void anExpiredHoldWithholdsNothing() {
        ProgramRoster roster = roster("waves: [{name: pilot, clusters: [a]}]", clusters("a"));
        Hold hold = new Hold(HoldScope.parse("program"), "lunch", Optional.of(NOON), "ada", NOON.minusSeconds(60));

        assertThat(listStartedClusters(ClusterAdmission.decideAll(roster, situation(roster, Map.of(), hold))))
                .containsExactly("a");
    }

    @Test
    void aClusterWhoseRunHasEndedGetsNoDecision() {
        ProgramRoster roster = roster("waves: [{name: pilot, clusters: [a]}]", clusters("a"));

        assertThat(ClusterAdmission.decideAll(roster, situation(roster, Map.of("a", migratedAt(NOON)))))
                .isEmpty();
    }

    @Test
    void aClusterWithoutAnApprovedPlanSaysSo() {
        ProgramRoster roster = roster("waves: [{name: pilot, clusters: [a]}]", clusters("a"));
        ProgramSituation unapproved =
                situation(roster, Map.of("a", ClusterProgress.notStarted(Optional.of(Reason.of("No approved plan")))));

        assertThat(findWithholdReason("a", ClusterAdmission.decideAll(roster, unapproved))
                        .description())
                .isEqualTo("No approved plan");
    }

    @Test
    void aClusterThatSoaksStillCounts() {
        ProgramRoster roster =
                roster("waves: [{name: pilot, clusters: [a, b], clusterSoak: PT1H}]", clusters("a", "b"));

        WithholdReason withholdReason = findWithholdReason(
                "b",
                ClusterAdmission.decideAll(roster, situation(roster, Map.of("a", migratedAt(NOON.minusSeconds(60))))));

        assertThat(withholdReason.kind()).isEqualTo("AT_LIMIT");
        assertThat(withholdReason.releaseTime()).contains(NOON.minusSeconds(60).plus(Duration.ofHours(1)));
    }

    @Test
    void theRestOfAWaveWaitsForItsPilots() {
        ProgramRoster roster = roster(
                "limits: {clusters: 9}\nwaves: [{name: one, clusters: [a, b, c], pilots: 1}]", clusters("a", "b", "c"));

        List<AdmissionDecision> decisions = ClusterAdmission.decideAll(roster, situation(roster, Map.of()));

        assertThat(listStartedClusters(decisions)).containsExactly("a");
        assertThat(findWithholdReason("c", decisions).description())
                .isEqualTo("1 of the 1 pilots of wave one have not moved yet");
    }

    @Test
    void aWaveWaitsForTheOneBeforeItAndForItsSoak() {
        ProgramRoster roster = roster("""
                limits: {clusters: 9}
                waves:
                  - {name: one, clusters: [a], soak: P1D}
                  - {name: two, clusters: [b], after: [one]}
                """, clusters("a", "b"));

        List<AdmissionDecision> before =
                ClusterAdmission.decideAll(roster, situation(roster, Map.of("a", migrating())));
        List<AdmissionDecision> soaking =
                ClusterAdmission.decideAll(roster, situation(roster, Map.of("a", migratedAt(NOON))));
        List<AdmissionDecision> after = ClusterAdmission.decideAll(
                roster, situation(roster, Map.of("a", migratedAt(NOON.minus(Duration.ofDays(1))))));

        assertThat(findWithholdReason("b", before).kind()).isEqualTo("WAVE_AFTER");
        assertThat(findWithholdReason("b", soaking).releaseTime()).contains(NOON.plus(Duration.ofDays(1)));
        assertThat(listStartedClusters(after)).containsExactly("b");
    }

    @Test
    void aClusterWaitsForThoseThatShareItsApplication() {
        Dimension app = Dimension.ofLabel("app");
        ProgramRoster roster = roster(
                """
                limits: {clusters: 9}
                waves: [{name: all, select: ""}]
                dependencies: [{clusters: kind=cassandra, after: kind=kafka, sharing: label:app}]
                """,
                List.of(
                        cluster("a", Map.of(Dimension.KIND, "cassandra", app, "shop")),
                        cluster("b", Map.of(Dimension.KIND, "cassandra", app, "blog")),
                        cluster("c", Map.of(Dimension.KIND, "kafka", app, "shop"))));

        List<AdmissionDecision> decisions = ClusterAdmission.decideAll(roster, situation(roster, Map.of()));

        assertThat(listStartedClusters(decisions)).containsExactly("b", "c");
        assertThat(findWithholdReason("a", decisions).description())
                .isEqualTo("It comes after c, which has not started");
    }

    @Test
    void tooManyFailuresStopNewStartsUntilTheyAreAcknowledged() {
        ProgramRoster roster = roster(
                "limits: {clusters: 9}\nwaves: [{name: one, clusters: [a, b], failures: {count: 0}}]",
                clusters("a", "b"));
        ProgramSituation failed = situation(roster, Map.of("a", ClusterProgress.of(Phase.ROLLED_BACK, NOON)));
        ProgramSituation borne = new ProgramSituation(
                failed.clusterProgress(), Map.of("one", new WaveControlState(WaveState.STARTED, 1)), List.of(), NOON);

        assertThat(findWithholdReason("b", ClusterAdmission.decideAll(roster, failed))
                        .kind())
                .isEqualTo("TOO_MANY_FAILURES");
        assertThat(FailureThresholds.findBreaches(roster, failed)).hasSize(1);
        assertThat(listStartedClusters(ClusterAdmission.decideAll(roster, borne)))
                .containsExactly("b");
        assertThat(FailureThresholds.findBreaches(roster, borne)).isEmpty();
    }

    @Test
    void outsideItsWindowAClusterWaitsForTheNextOne() {
        ProgramRoster roster = roster("""
                windows: [{name: nights, timeZone: Europe/Berlin, from: "22:00", to: "04:00"}]
                waves: [{name: one, clusters: [a]}]
                """, clusters("a"));

        WithholdReason withholdReason =
                findWithholdReason("a", ClusterAdmission.decideAll(roster, situation(roster, Map.of())));

        assertThat(withholdReason.kind()).isEqualTo("CLOSED");
        assertThat(withholdReason.releaseTime()).contains(java.time.Instant.parse("2026-11-20T21:00:00Z"));
    }

    @Test
    void clustersThatWaitForEachOtherFormACycle() {
        ProgramRoster roster = roster("""
                waves: [{name: one, clusters: [a, b]}]
                dependencies: [{clusters: name=a, after: name=b}, {clusters: name=b, after: name=a}]
                """, clusters("a", "b"));

        assertThat(roster.findDependencyCycle()).containsExactlyInAnyOrder(new ClusterName("a"), new ClusterName("b"));
    }

    @Test
    void aClusterThatWaitsForOneInALaterWaveIsInACycle() {
        ProgramRoster roster = roster("""
                waves: [{name: one, clusters: [a]}, {name: two, clusters: [b], after: [one]}]
                dependencies: [{clusters: name=a, after: name=b}]
                """, clusters("a", "b"));

        assertThat(roster.findDependencyCycle()).containsExactlyInAnyOrder(new ClusterName("a"), new ClusterName("b"));
    }

    @Test
    void aClusterThatHasBegunToPassItsPointOfNoReturnIsNotCountedTwice() {
        ProgramRoster roster = roster(
                "limits: {clusters: 9, rules: [{by: fleet, pastReturn: 1}]}\nwaves: [{name: one, clusters: [a, b]}]",
                clusters("a", "b"));
        ClusterProgress passing = new ClusterProgress(Phase.MOVING, NOON, true, false, Optional.empty());
        ProgramSituation situation = situation(roster, Map.of("a", passing, "b", migrating()));

        assertThat(StepAdmission.checkPointOfNoReturnLimits(
                        roster, situation, roster.members().get(0)))
                .isEmpty();
        assertThat(StepAdmission.checkPointOfNoReturnLimits(
                        roster, situation, roster.members().get(1)))
                .isPresent();
    }

    @Test
    void aClusterThatAWaveNamesIsNotSelectedByAnEarlierOne() {
        ProgramRoster roster =
                roster("waves: [{name: one, select: ''}, {name: two, clusters: [a]}]", clusters("a", "b"));

        assertThat(roster.findMember(new ClusterName("a")).orElseThrow().wave().name())
                .isEqualTo("two");
        assertThat(wave("x", "a").clusters()).hasSize(1);
    }

    @Test
    void aClusterAddedToAStartedWaveWaitsUntilTheWaveIsStartedAgain() {
        ProgramRoster roster = ProgramRoster.of(
                Program.of(
                        new Limits(Optional.of(9), Optional.empty(), List.of()),
                        List.of(ProgramFixtures.wave("one", "early", "late"))),
                ProgramFixtures.clusters("early", "late"));
        ProgramSituation all = ProgramFixtures.situation(roster, Map.of());
        WaveControlState early =
                new WaveControlState(WaveState.STARTED, 0, Optional.of(java.util.Set.of(new ClusterName("early"))));

        List<AdmissionDecision> decisions = ClusterAdmission.decideAll(
                roster, new ProgramSituation(all.clusterProgress(), Map.of("one", early), List.of(), NOON));

        assertThat(ProgramFixtures.listStartedClusters(decisions)).containsExactly("early");
        assertThat(ProgramFixtures.findWithholdReason("late", decisions).description())
                .contains("start the wave again");
    }

    private static ProgramRoster roster(String program, List<SchedulingSubject> fleet) {
        return ProgramRoster.of(ProgramSerializer.parse(program), fleet);
    }
}
