package io.convoy.program.decide;

import io.convoy.program.model.Wave;
import java.util.List;

/** Determines which waves must be paused because too many clusters have failed. This class performs no I/O. */
public final class FailureThresholds {

    private FailureThresholds() {}

    /** A wave that must be paused, with the reason. */
    public record Breach(Wave wave, String reason) {}

    public static List<Breach> findBreaches(ProgramRoster roster, ProgramSituation situation) {
        WaveProgress progress = WaveProgress.of(roster, situation);
        return roster.program().waves().stream()
                .filter(wave -> situation.waveStatusOf(wave.name()).state() == WaveState.STARTED)
                .flatMap(wave -> progress.checkFailureLimits(wave).stream()
                        .map(reason -> new Breach(wave, reason.description())))
                .toList();
    }

    /**
     * Counts the failed clusters of a wave. When an operator resumes the wave, this number is stored as acknowledged,
     * so that only further failures count towards the failure limit.
     */
    public static int countFailedClusters(ProgramRoster roster, ProgramSituation situation, Wave wave) {
        return WaveProgress.of(roster, situation).countFailedClusters(wave);
    }
}
