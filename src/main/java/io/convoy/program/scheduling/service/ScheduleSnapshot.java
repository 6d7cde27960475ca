package io.convoy.program.scheduling.service;

import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.admission.ClusterProgress;
import io.convoy.program.rules.admission.Phase;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.admission.ProgramSituation;
import io.convoy.program.rules.admission.WaveControlState;
import io.convoy.program.scheduling.store.BaselineEntry;
import io.convoy.program.simulation.run.Scenario;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The schedule together with the state from which it was computed.
 *
 * @param situation the actual state of clusters, waves and holds; in contrast, {@code scenario} assumes that operators
 *     approve all plans and start all waves
 * @param runStarts the start of each cluster's latest run
 */
public record ScheduleSnapshot(
        ProgramSituation situation,
        Scenario scenario,
        Map<ClusterName, Instant> runStarts,
        List<BaselineEntry> baseline,
        ProgramSchedule schedule) {

    /** Creates a snapshot whose schedule is computed by simulating the scenario. */
    public static ScheduleSnapshot of(
            ProgramSituation situation,
            Scenario scenario,
            Map<ClusterName, Instant> runStarts,
            List<BaselineEntry> baseline) {
        return new ScheduleSnapshot(
                situation, scenario, runStarts, baseline, new ScheduleBuilder(scenario, runStarts, baseline).build());
    }

    /**
     * Returns whether a cluster's dates may be announced. The schedule assumes approvals and starts, so a cluster needs a
     * plan that can run, and a started wave or an agreed date. The dates of a failed run are unknown until it continues.
     */
    public boolean canAnnounce(ClusterDates dates) {
        ClusterProgress progress = progressOf(dates);
        if (progress.phase() != Phase.NOT_STARTED) {
            return !progress.needsAttention();
        }
        WaveControlState wave = situation.waveStatusOf(dates.wave());
        boolean isDecided =
                switch (wave.state()) {
                    case PLANNED -> dates.agreed().isPresent();
                    case STARTED ->
                        wave.includes(dates.cluster()) || dates.agreed().isPresent();
                    case PAUSED, ABORTED -> false;
                };
        return isDecided
                && progress.planProblem().isEmpty()
                && progress.unmetControl().isEmpty();
    }

    private ClusterProgress progressOf(ClusterDates dates) {
        return situation.progressOf(roster().findMember(dates.cluster()).orElseThrow());
    }

    public ProgramRoster roster() {
        return scenario.roster();
    }

    /** Returns the schedule that the same clusters would have under another migration program. */
    public ScheduleSnapshot withRoster(ProgramRoster other) {
        List<ClusterProgress> progress = other.members().stream()
                .map(member -> roster().findMember(member.cluster())
                        .map(situation::progressOf)
                        .orElseGet(() -> ClusterProgress.notStarted(Optional.empty())))
                .toList();
        return of(
                new ProgramSituation(progress, situation.waves(), situation.holds(), situation.now()),
                scenario.withRoster(other),
                runStarts,
                baseline);
    }
}
