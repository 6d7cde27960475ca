package io.convoy.history.past;

import java.util.Optional;

/** Tracks the attempts at one step of a run in one direction, as the audit log records them. */
public final class Tries {

    private final String step;
    private final Way way;
    private long last;
    private boolean open;
    private Optional<String> doneBy = Optional.empty();

    Tries(String step, Way way) {
        this.step = step;
        this.way = way;
    }

    public String step() {
        return step;
    }

    public Way way() {
        return way;
    }

    /** Returns the number of the last attempt, or 0 if there was none. */
    public long last() {
        return last;
    }

    public boolean isOpen() {
        return open;
    }

    public Optional<String> doneBy() {
        return doneBy;
    }

    public void begun(long attempt) {
        last = attempt;
        open = true;
    }

    public void ended() {
        open = false;
    }

    public void done(Act act) {
        open = false;
        doneBy = Optional.of(act.place());
    }
}
