package io.convoy.api.program;

import io.convoy.api.http.CallerRights;
import io.convoy.wave.admission.WaveReports.ClusterReport;
import io.convoy.wave.admission.WaveReports.Waits;
import io.convoy.wave.admission.WaveReports.WaveReport;
import io.convoy.wave.people.Explanation;
import io.convoy.wave.timeline.Timeline;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Keeps names and counts of clusters from callers who may not see them, also where these are why others wait. */
final class Discretion {

    /** Reasons that tell of nothing but the cluster itself, its wave and its plan. */
    private static final Set<String> OF_ITS_OWN = Set.of(
            "WAVE_STANDS",
            "JOINED_LATER",
            "WAVE_BEGINS",
            "CLOSED",
            "UNREADY",
            "BLOCKED",
            "STALE",
            "NOBODY",
            "OVER_LIMIT",
            "PAUSED",
            "NEEDS_ATTENTION",
            "ASKS");

    private Discretion() {}

    /** Such a caller's part of a wave. */
    static WaveReport part(WaveReport wave, CallerRights rights) {
        return new WaveReport(
                wave.name(),
                wave.state(),
                wave.clusters().stream()
                        .filter(report -> rights.see(report.cluster()))
                        .map(report -> new ClusterReport(
                                report.cluster(),
                                report.progress(),
                                report.waitsFor().map(Discretion::discreet)))
                        .toList());
    }

    /** Such a caller's part of the program on an axis of time: nothing that concerns all, and windows that are for everybody. */
    static Timeline part(Timeline timeline, CallerRights rights) {
        if (rights.seeAll()) {
            return timeline;
        }
        return new Timeline(
                timeline.now(),
                timeline.forecastAt(),
                Timeline.Outcome.UNKNOWN,
                timeline.waves().stream()
                        .map(wave -> part(wave, rights))
                        .filter(wave -> !wave.clusters().isEmpty() || rights.seeWave(wave.name()))
                        .toList(),
                forAll(timeline.windows()),
                forAll(timeline.freezes()),
                timeline.holds().stream()
                        .filter(hold -> HoldsResource.isVisible(hold.scope(), rights))
                        .toList());
    }

    private static List<Timeline.Lane> forAll(List<Timeline.Lane> lanes) {
        return lanes.stream().filter(lane -> lane.select().isEmpty()).toList();
    }

    private static Timeline.Wave part(Timeline.Wave wave, CallerRights rights) {
        List<Timeline.Bar> seen = wave.clusters().stream()
                .filter(bar -> rights.see(bar.cluster()))
                .map(bar -> new Timeline.Bar(
                        bar.cluster(),
                        bar.progress(),
                        bar.start(),
                        bar.end(),
                        bar.cutover(),
                        bar.noReturn(),
                        false,
                        bar.held(),
                        bar.waitsFor().map(Discretion::discreet)))
                .toList();
        return new Timeline.Wave(wave.name(), wave.state(), Timeline.Outcome.UNKNOWN, seen);
    }

    private static Waits discreet(Waits waits) {
        return OF_ITS_OWN.contains(waits.kind())
                ? waits
                : new Waits(waits.kind(), CallerRights.KEPT, waits.expectedRelease());
    }

    /** That there is one, and until when; neither why nor how many others it keeps still. */
    static HoldView discreet(HoldView hold) {
        return new HoldView(hold.scope(), 1, CallerRights.KEPT, hold.until(), hold.setBy(), hold.setAt());
    }

    /**
     * The same of an explanation.
     *
     * @param told what a run's own reason becomes: it may still be that of a hold which has gone meanwhile
     */
    static Explanation discreet(Explanation why, UnaryOperator<String> told) {
        boolean own = why.keptBy().filter(kind -> !OF_ITS_OWN.contains(kind)).isEmpty();
        return new Explanation(
                why.cluster(),
                why.moving(),
                own ? told.apply(why.reason()) : CallerRights.KEPT,
                why.keptBy(),
                why.expectedRelease(),
                why.expectedStart(),
                why.instructions());
    }
}
