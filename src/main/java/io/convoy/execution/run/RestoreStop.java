package io.convoy.execution.run;

/** The state in which a run waits for an operator after Convoy's database has been restored from a backup. */
public final class RestoreStop {

    /** The beginning of the run's reason. It is stored with the run, so it must not change. */
    public static final String REASON_PREFIX = "Convoy was restored from a backup of ";

    private RestoreStop() {}

    public static boolean isStoppedByRestore(RunState state) {
        return state instanceof RunState.NeedsAttention && state.reason().startsWith(REASON_PREFIX);
    }
}
