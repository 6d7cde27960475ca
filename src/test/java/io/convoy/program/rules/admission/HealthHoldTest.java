package io.convoy.program.rules.admission;

import static io.convoy.program.rules.admission.ProgramFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.plan.model.WorkInFlight;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.model.HealthCheck;
import io.convoy.program.rules.selection.Selector;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HealthHoldTest {

    private static final HealthCheck CHECK = new HealthCheck(
            "errors",
            Optional.of(Selector.parse("name=a")),
            "errors < 1",
            Optional.of(Duration.ofSeconds(30)),
            Optional.empty());
    private static final HealthResult PASSED = new HealthResult(Optional.empty(), Set.of("a"), Set.of());
    private static final HealthResult FAILED = HealthResult.withoutData("no data");

    @Test
    void aFailedSeriesMustPassAgainOrBeReleased() {
        HealthResult both = new HealthResult(Optional.empty(), Set.of("a", "b"), Set.of());
        HealthState vanished = HealthState.unevaluated(CHECK, NOON)
                .withResult(new HealthResult(Optional.of("false"), both.series(), Set.of("b")), NOON)
                .withResult(FAILED, after(5))
                .withResult(both, after(10))
                .withResult(PASSED, after(20))
                .withResult(PASSED, after(60));

        assertThat(vanished.findHold(after(60))).isPresent();
        assertThat(vanished.withResult(both, after(70))
                        .withResult(both, after(100))
                        .withResult(PASSED, after(110))
                        .findHold(after(110)))
                .isEmpty();
        assertThat(vanished.withOverride(after(60))
                        .withResult(PASSED, after(4000))
                        .findHold(after(4000)))
                .isEmpty();
    }

    @Test
    void aCheckWithoutARecentResultHolds() {
        HealthState saved = HealthState.unevaluated(CHECK, NOON);
        HealthState healthy = saved.withResult(PASSED, NOON);

        assertThat(saved.findHold(NOON)).isPresent();
        assertThat(healthy.findHold(after(60))).isEmpty();
        assertThat(healthy.findHold(after(61))).isPresent();
    }

    @Test
    void theHoldEndsOnlyAfterAnUnbrokenHealthyTime() {
        HealthState recovering = failAt(NOON).withResult(PASSED, after(10));

        assertThat(recovering.withResult(PASSED, after(39)).findHold(after(39))).isPresent();
        assertThat(recovering.withResult(PASSED, after(40)).findHold(after(40))).isEmpty();
        assertThat(recovering
                        .withResult(FAILED, after(20))
                        .withResult(PASSED, after(40))
                        .findHold(after(40)))
                .isPresent();
        assertThat(recovering.withResult(PASSED, after(600)).findHold(after(600)))
                .as("after Convoy was down")
                .isPresent();
    }

    @Test
    void anOverrideEndsAfterAnHourOrWithTheRecovery() {
        HealthState ignored = failAt(NOON).withOverride(NOON);

        assertThat(ignored.withResult(FAILED, after(3590)).findHold(after(3599)))
                .isEmpty();
        assertThat(ignored.withResult(FAILED, after(3590)).findHold(after(3600)))
                .isPresent();
        assertThat(ignored.withResult(PASSED, after(10))
                        .withResult(PASSED, after(40))
                        .withResult(FAILED, after(50))
                        .findHold(after(50)))
                .isPresent();
    }

    @Test
    void theHoldStopsNeitherARollbackNorADowntimeUnderWay() {
        NextStep forward = new NextStep(true, true, Duration.ZERO, false);

        assertThat(isHeld(0, forward)).isTrue();
        assertThat(isHeld(1, forward)).as("a cluster that is not selected").isFalse();
        assertThat(isHeld(0, forward.inDowntime(false, Duration.ZERO))).isTrue();
        assertThat(isHeld(0, forward.inDowntime(true, Duration.ZERO))).isFalse();
        assertThat(isHeld(0, new NextStep(true, false, Duration.ZERO, true))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "limits: {clusters: 9}, waves: [{name: x, clusters: [a], soak: 1h}, {name: z, clusters: [b], after: [x]}]",
                "limits: {clusters: 9}, waves: [{name: x, clusters: [a, b], pilots: 1, clusterSoak: 1h}]",
                "limits: {clusters: 9}, waves: [{name: x, clusters: [a, b], clusterSoak: 1h}], dependencies: [{clusters: name=b, after: name=a}]",
                "limits: {clusters: 1}, waves: [{name: x, clusters: [a, b], clusterSoak: 1h}]"
            })
    void aFailureDuringASoakKeepsItFromEnding(String program) {
        assertThat(listStarted(program)).containsExactly("b");
        assertThat(listStarted(program, holdSince(after(-3601)))).isEmpty();
        assertThat(listStarted(program, holdSince(after(-3599))))
                .as("a failure after the soak")
                .containsExactly("b");
    }

    private static List<String> listStarted(String program, Hold... holds) {
        ProgramRoster roster = toRoster(program);
        return ProgramFixtures.listStartedClusters(ClusterAdmission.decideAll(
                roster,
                ProgramFixtures.situation(roster, Map.of("a", ProgramFixtures.migratedAt(after(-7200))), holds)));
    }

    private static boolean isHeld(int place, NextStep step) {
        return StepAdmission.findReasonToRest(
                        toRoster("waves: [{name: x, clusters: [a, b]}]")
                                .members()
                                .get(place),
                        List.of(holdSince(NOON)),
                        step,
                        step.interruptible() || !step.started() ? WorkInFlight.NONE : WorkInFlight.STOPPED_CLIENTS,
                        NOON)
                .isPresent();
    }

    private static ProgramRoster toRoster(String program) {
        return ProgramRoster.of(ProgramSerializer.parse("{" + program + "}"), ProgramFixtures.clusters("a", "b"));
    }

    private static Hold holdSince(Instant at) {
        return failAt(at).findHold(NOON).orElseThrow();
    }

    private static HealthState failAt(Instant at) {
        return HealthState.unevaluated(CHECK, at).withResult(FAILED, at);
    }

    private static Instant after(int seconds) {
        return NOON.plusSeconds(seconds);
    }
}
