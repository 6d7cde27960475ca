package io.convoy.program.scheduling.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.program.rules.admission.ClusterProgress;
import io.convoy.program.rules.admission.Phase;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.admission.ProgramSituation;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.selection.ClusterTraits;
import io.convoy.program.rules.selection.Dimension;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.scheduling.store.BaselineEntry;
import io.convoy.program.scheduling.timeline.MidwayTimeline;
import io.convoy.program.simulation.run.RandomPrograms;
import io.convoy.program.simulation.run.RandomnessModel;
import io.convoy.program.simulation.run.Scenario;
import io.convoy.program.simulation.run.TestSubjects;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProgramScheduleTest {

    private static final Instant MONDAY = Instant.parse("2027-01-04T00:00:00Z");
    private static final String THREE_IN_A_ROW =
            "limits: {clusters: 1}\nwaves: [{name: one, clusters: [a, b]}, {name: two, clusters: [c]}]\n";

    @Test
    void theDatesOfGeneratedProgramsAreInOrderAndKeepAgreedDates() {
        long firstSeed = Long.getLong("convoy.seed", 1);
        Set<AgreedDate.Status> seen = new HashSet<>();
        for (long seed = firstSeed; seed < firstSeed + Long.getLong("convoy.programs", 300); seed++) {
            Scenario scenario = RandomPrograms.of(seed);
            for (ClusterDates dates : scheduleOf(scenario, List.of()).clusters()) {
                assertInOrder(dates, "seed " + seed);
                dates.agreed().ifPresent(agreed -> {
                    seen.add(agreed.status());
                    dates.cutover().ifPresent(cutover -> {
                        assertThat(cutover).isAfterOrEqualTo(agreed.from());
                        assertThat(agreed.problem().isEmpty()).isEqualTo(cutover.isBefore(agreed.until()));
                    });
                });
            }
        }
        assertThat(seen).contains(AgreedDate.Status.ON_TIME, AgreedDate.Status.LATE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2023-03-01T00:00:00Z", "2023-06-14T09:00:00Z", "2023-07-16T17:00:00Z"})
    void theDatesOfTheSampleFleetAreInOrder(Instant now) {
        ProgramSchedule schedule = MidwayTimeline.snapshotAt(now).schedule();

        assertThat(schedule.status()).isEqualTo(ProgramSchedule.Status.SCHEDULED);
        assertThat(schedule.clusters()).hasSize(212).allSatisfy(dates -> assertInOrder(dates, "sample fleet"));
        assertThat(schedule.waves().stream()
                        .flatMap(wave -> wave.end().stream())
                        .max(Instant::compareTo))
                .isEqualTo(schedule.end());
    }

    @Test
    void aClusterWithAnAgreedDateStartsInTimeAndWaitsForIt() {
        ClusterDates dates = datesOf(
                "a",
                THREE_IN_A_ROW
                        + "cutovers: [{cluster: a, date: '2027-02-17T09:00', timeZone: Europe/Berlin, lead: 2d}]");

        assertThat(dates.start()).hasValue(Instant.parse("2027-02-15T08:00:00Z"));
        assertThat(dates.cutover()).hasValue(Instant.parse("2027-02-17T08:00:00Z"));
        assertThat(dates.agreed())
                .hasValue(new AgreedDate(
                        Instant.parse("2027-02-15T08:00:00Z"),
                        Instant.parse("2027-02-17T08:00:00Z"),
                        Instant.parse("2027-02-17T23:00:00Z"),
                        AgreedDate.Status.ON_TIME,
                        Optional.empty()));
    }

    @Test
    void aClusterWithAnAgreedDateGoesBeforeTheOthers() {
        assertThat(datesOf("c", THREE_IN_A_ROW + "cutovers: [{cluster: c, date: 2027-01-04}]")
                        .start())
                .hasValue(MONDAY);
    }

    @Test
    void aDateOnWhichNoWindowOpensIsReported() {
        ClusterDates dates = datesOf(
                "a",
                THREE_IN_A_ROW
                        + "windows: [{name: w, days: [MONDAY], from: '00:00', to: '20:00'}]\ncutovers: [{cluster: a, date: 2027-01-06}]");

        assertThat(dates.agreed().flatMap(AgreedDate::problem).orElseThrow().toString())
                .contains("agreed for 2027-01-06", "scheduled for 2027-01-11", "allow no work on that day");
    }

    @Test
    void aRunThatHasReachedItsCutoverWaitsForTheDateUnlessTheStepHasBegun() {
        Scenario start = scenarioOf("waves: [{name: one, clusters: [a]}]\ncutovers: [{cluster: a, date: 2027-03-01}]");
        ProgramSituation moving =
                new ProgramSituation(List.of(ClusterProgress.of(Phase.MOVING, MONDAY)), Map.of(), List.of(), MONDAY);
        Function<Duration, ClusterDates> afterElapsed = elapsed -> scheduleOf(
                        Scenario.fromSituation(
                                start.roster(),
                                moving,
                                List.of(start.schedules().get(0).withPosition(5, elapsed)),
                                RandomnessModel.DEFAULT),
                        List.of())
                .clusters()
                .get(0);

        assertThat(afterElapsed.apply(Duration.ZERO).cutover()).hasValue(Instant.parse("2027-03-01T00:00:00Z"));
        ClusterDates begun = afterElapsed.apply(Duration.ofMinutes(1));
        assertThat(begun.agreed().map(AgreedDate::status)).hasValue(AgreedDate.Status.PASSED);
        assertThat(begun.end().orElseThrow()).isBefore(MONDAY.plus(Duration.ofDays(1)));
    }

    @Test
    void slipIsMeasuredAgainstTheBaselineAndTheDeadline() {
        ProgramSchedule schedule = delayedSchedule();

        assertThat(schedule.slip()).hasValue(Duration.ofHours(60));
        assertThat(schedule.waves())
                .extracting(wave -> wave.slip().orElseThrow().toHours())
                .containsExactly(0L, 60L);
        assertThat(schedule.clusters())
                .extracting(dates -> dates.slip().orElseThrow().toHours())
                .containsExactly(0L, 0L, 60L);
        assertThat(schedule.deadline())
                .hasValue(new ProgramSchedule.Deadline(
                        LocalDate.of(2027, 1, 5), false, Optional.of(Duration.ofHours(-30))));
    }

    @Test
    void theBurnUpCountsTheScheduleAndTheBaselineByDay() {
        List<BurnUp.Point> points = BurnUp.of(delayedSchedule()).points();

        assertThat(points).extracting(BurnUp.Point::planned).containsExactly(2, 2, 2, 3);
        assertThat(points).extracting(point -> point.baseline().orElseThrow()).containsExactly(3, 3, 3, 3);
        assertThat(points.stream().flatMap(point -> point.actual().stream())).containsExactly(0);
    }

    @Test
    void theBurnUpOfThePastShowsActualResults() {
        ProgramSchedule schedule =
                MidwayTimeline.snapshotAt(Instant.parse("2023-06-14T23:59:59Z")).schedule();
        List<BurnUp.Point> points = BurnUp.of(schedule).points();

        assertThat(points)
                .filteredOn(point -> point.actual().isPresent())
                .hasSizeGreaterThan(100)
                .allMatch(point -> point.actual().orElseThrow() == point.planned());
        assertThat(points.get(points.size() - 1).planned()).isEqualTo(212);
    }

    @Test
    void aPartOfTheScheduleHasItsOwnEndAndNothingOfTheRest() {
        ProgramSchedule part =
                delayedSchedule().restrictTo(cluster -> cluster.value().equals("a"), "hidden");

        assertThat(part.end()).hasValue(MONDAY.plus(Duration.ofHours(6))).isEqualTo(part.baselineEnd());
        assertThat(part.waves())
                .extracting(ProgramSchedule.WaveDates::name, ProgramSchedule.WaveDates::end)
                .containsExactly(org.assertj.core.groups.Tuple.tuple("one", part.end()));
        assertThat(part.deadline()).isEmpty();
    }

    @Test
    void aProgramThatCannotEndNamesTheCauseAndNotTheClustersWaitingForIt() {
        Scenario start = scenarioOf("""
            waves: [{name: last, clusters: [c], after: [first]}, {name: first, clusters: [a, b]}]
            dependencies: [{clusters: team=b, after: team=a}]
            deadline: 2030-01-01
            """);
        ClusterProgress waiting = ClusterProgress.notStarted(Optional.empty());
        ProgramSituation situation = new ProgramSituation(
                List.of(waiting, ClusterProgress.of(Phase.ROLLED_BACK, MONDAY), waiting), Map.of(), List.of(), MONDAY);

        ProgramSchedule schedule = scheduleOf(
                Scenario.fromSituation(start.roster(), situation, start.schedules(), RandomnessModel.DEFAULT),
                List.of());

        assertThat(schedule.status()).isEqualTo(ProgramSchedule.Status.NEVER_ENDS);
        assertThat(schedule.end()).isEmpty();
        assertThat(schedule.neverBecause().orElseThrow().toString())
                .startsWith("b: It comes after a, which was rolled back")
                .contains("2 clusters");
        assertThat(schedule.deadline().orElseThrow().met()).isFalse();
        assertThat(schedule.restrictTo(cluster -> cluster.value().equals("b"), "hidden")
                        .toString())
                .doesNotContain("comes after");
    }

    @Test
    void aStepThatFitsIntoNoWindowIsNamedAsTheCause() {
        assertThat(datesOf("a", THREE_IN_A_ROW + "windows: [{name: w, from: '01:00', to: '01:30'}]")
                        .neverBecause()
                        .orElseThrow()
                        .remedy())
                .contains("add one that is long enough");
    }

    @Test
    void aWaveThatBeginsInTwoYearsStillEnds() {
        assertThat(datesOf("a", "waves: [{name: one, clusters: [a], notBefore: 2029-01-01T00:00:00Z}]")
                        .end())
                .hasValue(Instant.parse("2029-01-01T06:00:00Z"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "deadline: soon | /deadline",
                "deadline: +999999999-12-31 | /deadline",
                "cutovers: [{cluster: a, date: 2027-02-30}] | /cutovers/0",
                "cutovers: [{cluster: a, date: +99999-01-01}] | /cutovers/0",
                "cutovers: [{cluster: a}] | /cutovers/0",
                "cutovers: [{cluster: a, date: 2027-02-01, lead: -PT1H}] | /cutovers/0",
                "cutovers: [{cluster: a, date: 2027-02-01}, {cluster: a, date: 2027-02-02}] | /cutovers/1/cluster"
            })
    void aBadDateIsRefusedWithItsPlace(String program, String pointer) {
        assertThatThrownBy(() -> ProgramSerializer.parse(program))
                .isInstanceOfSatisfying(Refusal.class, refusal -> assertThat(
                                refusal.problems().get(0).pointer())
                        .startsWith(pointer));
    }

    private static void assertInOrder(ClusterDates dates, String origin) {
        List<Instant> times = Stream.of(dates.start(), dates.cutover(), dates.noReturn(), dates.end())
                .flatMap(Optional::stream)
                .toList();
        assertThat(times).as("%s: %s", origin, dates).isSorted();
        if (dates.phase() == Phase.NOT_STARTED && dates.neverBecause().isEmpty()) {
            assertThat(times).as("%s: %s", origin, dates).hasSize(4);
        }
    }

    /** Each cluster takes six hours. The last one starts 60 hours later than in the baseline. */
    private static ProgramSchedule delayedSchedule() {
        List<BaselineEntry> baseline = scheduleOf(scenarioOf(THREE_IN_A_ROW), List.of()).clusters().stream()
                .map(dates -> new BaselineEntry(
                        dates.cluster().value(),
                        dates.wave(),
                        dates.start().orElseThrow(),
                        dates.end().orElseThrow(),
                        MONDAY,
                        "ann"))
                .toList();
        return scheduleOf(
                scenarioOf(
                        THREE_IN_A_ROW.replace("[c]", "[c], notBefore: 2027-01-07T00:00:00Z") + "deadline: 2027-01-05"),
                baseline);
    }

    private static ClusterDates datesOf(String cluster, String program) {
        return scheduleOf(scenarioOf(program), List.of())
                .findCluster(new ClusterName(cluster))
                .orElseThrow();
    }

    static ProgramSchedule scheduleOf(Scenario scenario, List<BaselineEntry> baseline) {
        return ScheduleSnapshot.of(scenario.initialSituation(), scenario, Map.of(), baseline)
                .schedule();
    }

    static Scenario scenarioOf(String program) {
        List<SchedulingSubject> fleet = Stream.of("a", "b", "c")
                .map(name -> TestSubjects.of(
                        new ClusterName(name),
                        new ClusterTraits(Map.of(Dimension.FLEET, Set.of("fleet"), Dimension.TEAM, Set.of(name))),
                        3,
                        0))
                .toList();
        return Scenario.fromStart(
                ProgramRoster.of(ProgramSerializer.parse(program), fleet), MONDAY, RandomnessModel.DEFAULT);
    }
}
