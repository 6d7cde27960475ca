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

/**
 * Removes the names and counts of clusters that the caller may not see from responses, including from the reasons why
 * other clusters wait.
 */
final class Discretion {

    /**
     * The kinds of withhold reason that mention only the cluster itself, its wave and its plan, and so need no
     * redaction.
     */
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

    /** Returns the wave with only the clusters that the caller may see, and with their wait reasons redacted. */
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

    /**
     * Returns the caller's part of the timeline. A caller who may not see the whole fleet gets no forecast of the
     * program or its waves, and only the windows and freezes that apply to all clusters.
     */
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

    /** Returns the hold without its reason and without the number of other clusters that it affects. */
    static HoldView discreet(HoldView hold) {
        return new HoldView(hold.scope(), 1, CallerRights.KEPT, hold.until(), hold.setBy(), hold.setAt());
    }

    /**
     * Returns the explanation with its reason redacted if that may mention other clusters.
     *
     * @param reasonRedactor redacts the run's own reason, which may still quote a hold that has since been removed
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
