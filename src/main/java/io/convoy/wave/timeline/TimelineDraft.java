package io.convoy.wave.timeline;

import static java.util.stream.Collectors.toSet;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.Admission;
import io.convoy.program.decide.ClusterProgress;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Situation;
import io.convoy.program.decide.WithholdReason;
import io.convoy.program.model.Member;
import io.convoy.program.times.Freeze;
import io.convoy.program.times.Span;
import io.convoy.program.times.Window;
import io.convoy.simulation.forecast.ChainLink;
import io.convoy.simulation.forecast.Expectation;
import io.convoy.simulation.forecast.Percentiles;
import io.convoy.wave.admission.WaveReports;
import io.convoy.wave.admission.WaveReports.Waits;
import io.convoy.wave.people.Prospect;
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

/** Builds a {@link Timeline} from a program's stored state and its forecast. */
final class TimelineDraft {

    /** Windows are omitted for longer ranges, because a nightly window would produce too many spans. */
    private static final Duration MOST_WINDOWS = Duration.ofDays(100);

    private final Roster roster;
    private final Situation situation;
    private final Map<ClusterName, Instant> begins;
    private final Optional<Prospect> prospect;
    private final Map<ClusterName, WithholdReason> keepers;
    private final Set<ClusterName> critical;

    /**
     * Creates a builder.
     *
     * @param runStarts the start of each cluster's latest run
     */
    TimelineDraft(Roster roster, Situation situation, Map<ClusterName, Instant> begins, Optional<Prospect> prospect) {
        this.roster = roster;
        this.situation = situation;
        this.begins = begins;
        this.prospect = prospect;
        keepers = WaveReports.keepers(Admission.decide(roster, situation));
        critical = prospect.stream()
                .flatMap(known -> known.expected().chain().stream())
                .map(ChainLink::cluster)
                .collect(toSet());
    }

    Timeline of(Span view) {
        Map<String, List<Member>> members = roster.members().stream()
                .collect(java.util.stream.Collectors.groupingBy(
                        member -> member.wave().name()));
        return new Timeline(
                situation.now(),
                prospect.map(Prospect::at),
                prospect.map(known -> outcome(known.forecast().end())).orElse(Outcome.UNKNOWN),
                roster.program().waves().stream()
                        .map(wave -> wave(wave.name(), members.getOrDefault(wave.name(), List.of())))
                        .toList(),
                windows(view),
                roster.program().freezes().stream().map(TimelineDraft::lane).toList(),
                situation.holds().stream()
                        .filter(hold -> hold.standsAt(situation.now()))
                        .toList());
    }

    private Wave wave(String name, List<Member> members) {
        List<Bar> bars = members.stream().map(this::bar).toList();
        Optional<Outcome> forecast =
                prospect.map(known -> known.forecast().waves().get(name)).map(TimelineDraft::outcome);
        Wave wave = new Wave(name, situation.wave(name).state(), forecast.orElse(Outcome.UNKNOWN), bars);
        return wave.isOver() ? new Wave(name, wave.state(), last(bars), bars) : wave;
    }

    private static Outcome last(List<Bar> bars) {
        return bars.stream()
                .flatMap(bar -> bar.end().latest().stream())
                .max(Instant::compareTo)
                .map(Outcome::at)
                .orElse(Outcome.UNKNOWN);
    }

    private Bar bar(Member member) {
        ClusterProgress standing = situation.of(member);
        Optional<WithholdReason> keeper = Optional.ofNullable(keepers.get(member.cluster()));
        Outcome end = end(member, standing);
        return new Bar(
                member.cluster(),
                progress(standing, end),
                start(member, standing),
                end,
                milestone(member, Expectation::cutovers),
                milestone(member, Expectation::pointsOfNoReturn),
                critical.contains(member.cluster()),
                situation.holds().stream()
                        .anyMatch(hold ->
                                hold.standsAt(situation.now()) && hold.scope().covers(member)),
                keeper.map(Waits::of));
    }

    private Optional<Instant> milestone(Member member, Function<Expectation, Map<ClusterName, Instant>> which) {
        return situation.of(member).phase() == Phase.SUCCEEDED
                ? Optional.empty()
                : prospect.map(Prospect::expected).map(which).map(moments -> moments.get(member.cluster()));
    }

    private Progress progress(ClusterProgress standing, Outcome end) {
        return switch (standing.phase()) {
            case SUCCEEDED -> Progress.MOVED;
            case MOVING -> standing.needsAttention() ? Progress.NEEDS_ATTENTION : Progress.MOVING;
            case ROLLED_BACK -> Progress.ROLLED_BACK;
            case SKIPPED -> Progress.SKIPPED;
            case NOT_STARTED -> prospect.isPresent() && end.likely().isEmpty() ? Progress.NEVER : Progress.EXPECTED;
        };
    }

    private Optional<Instant> start(Member member, ClusterProgress standing) {
        return switch (standing.phase()) {
            case MOVING -> Optional.of(standing.since());
            case SUCCEEDED, ROLLED_BACK -> Optional.ofNullable(begins.get(member.cluster()));
            case SKIPPED -> Optional.empty();
            case NOT_STARTED ->
                prospect.flatMap(known ->
                                Optional.ofNullable(known.forecast().starts().get(member.cluster())))
                        .flatMap(moments -> known(moments.p50()));
        };
    }

    private Outcome end(Member member, ClusterProgress standing) {
        return switch (standing.phase()) {
            case SUCCEEDED, ROLLED_BACK -> Outcome.at(standing.since());
            case SKIPPED -> Outcome.UNKNOWN;
            case MOVING, NOT_STARTED ->
                prospect.map(known -> known.forecast().ends().get(member.cluster()))
                        .map(TimelineDraft::outcome)
                        .orElse(Outcome.UNKNOWN);
        };
    }

    static Outcome outcome(@Nullable Percentiles moments) {
        return moments == null ? Outcome.UNKNOWN : new Outcome(known(moments.p50()), known(moments.p90()));
    }

    private static Optional<Instant> known(Instant moment) {
        return Optional.of(moment).filter(one -> !one.equals(Instant.MAX));
    }

    private List<Lane> windows(Span view) {
        return Duration.between(view.from(), view.to()).compareTo(MOST_WINDOWS) > 0
                ? List.of()
                : roster.program().windows().stream()
                        .map(window -> lane(window, view))
                        .toList();
    }

    private static Lane lane(Window window, Span view) {
        List<Span> spans = window.openings(view.from().minus(Window.LONGEST), view.to()).stream()
                .filter(span -> span.to().isAfter(view.from()))
                .toList();
        return new Lane(window.name(), window.select().map(Object::toString), Optional.empty(), spans);
    }

    private static Lane lane(Freeze freeze) {
        return new Lane(freeze.name(), freeze.select().map(Object::toString), freeze.reason(), List.of(freeze.span()));
    }
}
