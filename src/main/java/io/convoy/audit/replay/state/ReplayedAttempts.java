package io.convoy.audit.replay.state;

import java.util.Optional;

/**
 * Tracks the attempts at one step of a migration run in one direction (execution or rollback), while the audit log is
 * replayed.
 */
public final class ReplayedAttempts {

    private final String step;
    private final RecordedDirection direction;
    private long lastAttemptNumber;
    /** Whether an attempt has started and not yet ended. */
    private boolean open;
    /** A description of the audit entry that completed the step; empty if none has. */
    private Optional<String> completedBy = Optional.empty();

    ReplayedAttempts(String step, RecordedDirection direction) {
        this.step = step;
        this.direction = direction;
    }

    public String step() {
        return step;
    }

    public RecordedDirection direction() {
        return direction;
    }

    /** Returns the number of the last attempt, or 0 if there was none. */
    public long lastAttemptNumber() {
        return lastAttemptNumber;
    }

    public boolean isOpen() {
        return open;
    }

    public Optional<String> completedBy() {
        return completedBy;
    }

    public void recordStart(long attemptNumber) {
        lastAttemptNumber = attemptNumber;
        open = true;
    }

    public void recordFailure() {
        open = false;
    }

    public void recordSuccess(HistoryEvent event) {
        open = false;
        completedBy = Optional.of(event.describeEntry());
    }

    void recordCancellation() {
        open = false;
        completedBy = Optional.empty();
    }
}
