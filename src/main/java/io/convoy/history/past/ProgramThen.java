package io.convoy.history.past;

import java.util.List;
import java.util.Optional;

/**
 * One version of the program document, as recorded in the audit log.
 *
 * @param sinceSequence the audit entry that introduced this version; 0 for the default program
 * @param nodeRate the assumed copy rate of one node, in bytes per second
 */
public record ProgramThen(
        long since,
        List<LimitThen> limits,
        List<WindowThen> windows,
        List<FreezeThen> freezes,
        List<WaveThen> waves,
        List<DependencyThen> dependencies,
        long nodeRate) {

    public ProgramThen {
        limits = List.copyOf(limits);
        windows = List.copyOf(windows);
        freezes = List.copyOf(freezes);
        waves = List.copyOf(waves);
        dependencies = List.copyOf(dependencies);
    }

    public Optional<WaveThen> wave(String name) {
        return waves.stream().filter(wave -> wave.name().equals(name)).findFirst();
    }

    /** Returns the wave that lists the cluster by name or, failing that, the first wave whose selector matches it. */
    public Optional<WaveThen> waveOf(SubjectThen subject) {
        Optional<WaveThen> naming = waves.stream()
                .filter(wave -> wave.clusters().contains(subject.name()))
                .findFirst();
        return naming.or(
                () -> waves.stream().filter(wave -> wave.selects(subject)).findFirst());
    }

    public boolean isIn(WaveThen wave, SubjectThen subject) {
        return waveOf(subject).filter(other -> other.name().equals(wave.name())).isPresent();
    }
}
