package io.convoy.execution.run;

/**
 * Recognises a migration run that was stopped because Convoy's database was restored from a backup. There is no
 * dedicated {@code RunState} for this. The run is in the state {@code NeedsAttention}, with a reason that begins with
 * {@code REASON_PREFIX}.
 */
public final class RestoreStop {

    /**
     * The beginning of the reason that is stored with a run that was stopped after a database restore. Such runs are
     * recognised by this text, so it must not change.
     */
    public static final String REASON_PREFIX = "Convoy was restored from a backup of ";

    private RestoreStop() {}

    public static boolean isStoppedByRestore(RunState state) {
        return state instanceof RunState.NeedsAttention && state.reason().startsWith(REASON_PREFIX);
    }
}
