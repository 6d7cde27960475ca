package io.convoy.execution.run;

/**
 * Recognises a migration run that was stopped because Convoy's database was restored from a backup. Such a run has no
 * state of its own: it needs an operator's attention, and its reason begins with a fixed text.
 */
public final class RestoreStop {

    /** The beginning of the run's reason. It is stored with the run, so it must not change. */
    public static final String REASON_PREFIX = "Convoy was restored from a backup of ";

    private RestoreStop() {}

    public static boolean isStoppedByRestore(RunState state) {
        return state instanceof RunState.NeedsAttention && state.reason().startsWith(REASON_PREFIX);
    }
}
