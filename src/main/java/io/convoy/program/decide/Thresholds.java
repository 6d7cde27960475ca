package io.convoy.program.decide;

import io.convoy.program.model.Wave;
import java.util.List;

/** Determines which waves must be paused because too many clusters have failed. This class performs no I/O. */
public final class Thresholds {

    private Thresholds() {}

    /** A wave that must be paused, with the reason. */
    public record Breach(Wave wave, String reason) {}

    public static List<Breach> breached(Roster roster, Situation situation) {
        WaveProgress course = WaveProgress.of(roster, situation);
        return roster.program().waves().stream()
                .filter(wave -> situation.wave(wave.name()).state() == WaveState.STARTED)
                .flatMap(wave -> course.failures(wave).stream().map(keeper -> new Breach(wave, keeper.words())))
                .toList();
    }

    /** Counts the failed clusters of a wave. An operator who resumes the wave acknowledges this many failures. */
    public static int failed(Roster roster, Situation situation, Wave wave) {
        return WaveProgress.of(roster, situation).failed(wave);
    }
}
