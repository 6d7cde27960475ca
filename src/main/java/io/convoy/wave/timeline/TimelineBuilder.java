package io.convoy.wave.timeline;

import static java.util.stream.Collectors.toSet;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.ClusterAdmission;
import io.convoy.program.decide.ClusterProgress;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.decide.ProgramSituation;
import io.convoy.program.decide.WithholdReason;
import io.convoy.program.model.ProgramMember;
import io.convoy.program.times.ChangeFreeze;
import io.convoy.program.times.Span;
import io.convoy.program.times.Window;
import io.convoy.simulation.forecast.ChainLink;
import io.convoy.simulation.forecast.ExpectedSchedule;
import io.convoy.simulation.forecast.TimePercentiles;
import io.convoy.wave.admission.WaveReports;
import io.convoy.wave.admission.WaveReports.Waits;
import io.convoy.wave.service.ForecastSnapshot;
import io.convoy.wave.timeline.Timeline.Bar;
import io.convoy.wave.timeline.Timeline.Lane;
import io.convoy.wave.timeline.Timeline.Outcome;
import io.convoy.wave.timeline.Timeline.Progress;
import io.convoy.wave.timeline.Timeline.Wave;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link Timeline} from the stored state of the fleet's migration and its forecast.
 *
 * <p>The timeline is shown as a Gantt chart. A {@code Bar} is one cluster's migration, and a {@code Lane} is one
 * maintenance window or change freeze. An {@code Outcome} is an end time, with its median ({@code likely}) and 90th
 * percentile ({@code latest}). The roster lists the scheduled clusters (members), and the situation is a snapshot of
 * their progress.
 */
final class TimelineBuilder {

    /**
     * The longest time range for which the timeline includes maintenance windows. In a longer range, a nightly window
     * would produce too many entries.
     */
    private static final Duration MAX_RANGE_FOR_WINDOWS = Duration.ofDays(100);

    private final ProgramRoster roster;
    private final ProgramSituation situation;
    private final Map<ClusterName, Instant> runStarts;
    private final Optional<ForecastSnapshot> forecastSnapshot;
    private final Map<ClusterName, WithholdReason> withholdReasons;
    private final Set<ClusterName> criticalClusters;

    /**
     * Creates a builder.
     *
     * @param runStarts the start of each cluster's latest run
     */
    TimelineBuilder(
            ProgramRoster roster,
            ProgramSituation situation,
            Map<ClusterName, Instant> runStarts,
            Optional<ForecastSnapshot> forecastSnapshot) {
        this.roster = roster;
        this.situation = situation;
        this.runStarts = runStarts;
        this.forecastSnapshot = forecastSnapshot;
        withholdReasons = WaveReports.withholdReasonsByCluster(ClusterAdmission.decideAll(roster, situation));
        criticalClusters = forecastSnapshot.stream()
                .flatMap(snapshot -> snapshot.expectedSchedule().criticalChain().stream())
                .map(ChainLink::cluster)
                .collect(toSet());
    }

    Timeline build(Span range) {
        Map<String, List<ProgramMember>> members = roster.members().stream()
                .collect(java.util.stream.Collectors.groupingBy(
                        member -> member.wave().name()));
        return new Timeline(
                situation.now(),
                forecastSnapshot.map(ForecastSnapshot::startedAt),
                forecastSnapshot
                        .map(snapshot -> toOutcome(snapshot.forecast().end()))
                        .orElse(Outcome.UNKNOWN),
                roster.program().waves().stream()
                        .map(wave -> buildWave(wave.name(), members.getOrDefault(wave.name(), List.of())))
                        .toList(),
                windowLanes(range),
                roster.program().freezes().stream().map(TimelineBuilder::toLane).toList(),
                situation.holds().stream()
                        .filter(hold -> hold.isActiveAt(situation.now()))
                        .toList());
    }

    private Wave buildWave(String name, List<ProgramMember> members) {
        List<Bar> bars = members.stream().map(this::buildBar).toList();
        Optional<Outcome> forecast = forecastSnapshot
                .map(snapshot -> snapshot.forecast().waves().get(name))
                .map(TimelineBuilder::toOutcome);
        Wave wave = new Wave(name, situation.waveStatusOf(name).state(), forecast.orElse(Outcome.UNKNOWN), bars);
        return wave.isOver() ? new Wave(name, wave.state(), latestEnd(bars), bars) : wave;
    }

    private static Outcome latestEnd(List<Bar> bars) {
        return bars.stream()
                .flatMap(bar -> bar.end().latest().stream())
                .max(Instant::compareTo)
                .map(Outcome::exactlyAt)
                .orElse(Outcome.UNKNOWN);
    }

    private Bar buildBar(ProgramMember member) {
        ClusterProgress clusterProgress = situation.progressOf(member);
        Optional<WithholdReason> withholdReason = Optional.ofNullable(withholdReasons.get(member.cluster()));
        Outcome end = estimateEnd(member, clusterProgress);
        return new Bar(
                member.cluster(),
                toProgress(clusterProgress, end),
                findStart(member, clusterProgress),
                end,
                findMilestone(member, ExpectedSchedule::cutovers),
                findMilestone(member, ExpectedSchedule::pointsOfNoReturn),
                criticalClusters.contains(member.cluster()),
                situation.holds().stream()
                        .anyMatch(hold ->
                                hold.isActiveAt(situation.now()) && hold.scope().covers(member)),
                withholdReason.map(Waits::of));
    }

    private Optional<Instant> findMilestone(
            ProgramMember member, Function<ExpectedSchedule, Map<ClusterName, Instant>> milestonesOf) {
        return situation.progressOf(member).phase() == Phase.SUCCEEDED
                ? Optional.empty()
                : forecastSnapshot
                        .map(ForecastSnapshot::expectedSchedule)
                        .map(milestonesOf)
                        .map(timesByCluster -> timesByCluster.get(member.cluster()));
    }

    private Progress toProgress(ClusterProgress clusterProgress, Outcome end) {
        return switch (clusterProgress.phase()) {
            case SUCCEEDED -> Progress.MOVED;
            case MOVING -> clusterProgress.needsAttention() ? Progress.NEEDS_ATTENTION : Progress.MOVING;
            case ROLLED_BACK -> Progress.ROLLED_BACK;
            case SKIPPED -> Progress.SKIPPED;
            case NOT_STARTED ->
                forecastSnapshot.isPresent() && end.likely().isEmpty() ? Progress.NEVER : Progress.EXPECTED;
        };
    }

    private Optional<Instant> findStart(ProgramMember member, ClusterProgress clusterProgress) {
        return switch (clusterProgress.phase()) {
            case MOVING -> Optional.of(clusterProgress.since());
            case SUCCEEDED, ROLLED_BACK -> Optional.ofNullable(runStarts.get(member.cluster()));
            case SKIPPED -> Optional.empty();
            case NOT_STARTED ->
                forecastSnapshot
                        .flatMap(snapshot ->
                                Optional.ofNullable(snapshot.forecast().starts().get(member.cluster())))
                        .flatMap(percentiles -> unlessNever(percentiles.p50()));
        };
    }

    private Outcome estimateEnd(ProgramMember member, ClusterProgress clusterProgress) {
        return switch (clusterProgress.phase()) {
            case SUCCEEDED, ROLLED_BACK -> Outcome.exactlyAt(clusterProgress.since());
            case SKIPPED -> Outcome.UNKNOWN;
            case MOVING, NOT_STARTED ->
                forecastSnapshot
                        .map(snapshot -> snapshot.forecast().ends().get(member.cluster()))
                        .map(TimelineBuilder::toOutcome)
                        .orElse(Outcome.UNKNOWN);
        };
    }

    static Outcome toOutcome(@Nullable TimePercentiles percentiles) {
        return percentiles == null
                ? Outcome.UNKNOWN
                : new Outcome(unlessNever(percentiles.p50()), unlessNever(percentiles.p90()));
    }

    private static Optional<Instant> unlessNever(Instant instant) {
        return Optional.of(instant).filter(candidate -> !candidate.equals(Instant.MAX));
    }

    private List<Lane> windowLanes(Span range) {
        return Duration.between(range.from(), range.to()).compareTo(MAX_RANGE_FOR_WINDOWS) > 0
                ? List.of()
                : roster.program().windows().stream()
                        .map(window -> toLane(window, range))
                        .toList();
    }

    private static Lane toLane(Window window, Span range) {
        List<Span> spans = window.openingsBetween(range.from().minus(Window.MAX_LENGTH), range.to()).stream()
                .filter(span -> span.to().isAfter(range.from()))
                .toList();
        return new Lane(window.name(), window.select().map(Object::toString), Optional.empty(), spans);
    }

    private static Lane toLane(ChangeFreeze freeze) {
        return new Lane(freeze.name(), freeze.select().map(Object::toString), freeze.reason(), List.of(freeze.span()));
    }
}
