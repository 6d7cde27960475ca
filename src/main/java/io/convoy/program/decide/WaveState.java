package io.convoy.program.decide;

/** The life cycle state of a wave. Clusters can start only in a started wave. */
public enum WaveState {
    PLANNED,
    STARTED,
    PAUSED,
    ABORTED
}
