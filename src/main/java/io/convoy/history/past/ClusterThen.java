package io.convoy.history.past;

import java.time.Instant;
import java.util.Optional;

/** The state of a cluster as reconstructed from the audit entries replayed so far. */
public final class ClusterThen {

    private final String name;
    private Optional<SubjectThen> subject = Optional.empty();
    private Optional<Approved> approved = Optional.empty();
    private Optional<Approved> approvedBefore = Optional.empty();
    private Optional<RunThen> run = Optional.empty();
    private Optional<Ending> ending = Optional.empty();
    private Optional<Act> skipped = Optional.empty();
    private Optional<String> wave = Optional.empty();
    private boolean takenUpAgain;
    private long lastAdmission;

    /**
     * An approval of a plan.
     *
     * @param endedBy the event that withdrew or replaced the approval, if any
     */
    public record Approved(String digest, Instant at, Optional<Act> endedBy) {}

    /** The end of a run, with the event that ended it. */
    public record Ending(String run, boolean succeeded, Act by) {}

    public ClusterThen(String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }

    /**
     * Returns the attributes recorded at the cluster's last admission, or empty if an inventory import has changed the
     * cluster since.
     */
    public Optional<SubjectThen> subject() {
        return subject;
    }

    public void isChanged() {
        subject = Optional.empty();
    }

    public Optional<Approved> approved() {
        return approved;
    }

    /** Returns the approval that was last withdrawn or replaced. */
    public Optional<Approved> approvedBefore() {
        return approvedBefore;
    }

    public void approved(Act act) {
        withdrawn(act);
        approved = Optional.of(new Approved(act.text("digest"), act.at(), Optional.empty()));
    }

    public void withdrawn(Act act) {
        approvedBefore = approved.map(one -> new Approved(one.digest(), one.at(), Optional.of(act)));
        approved = Optional.empty();
    }

    public void skipped(Act act) {
        skipped = Optional.of(act);
    }

    public void takenUpAgain() {
        skipped = Optional.empty();
        takenUpAgain = true;
    }

    public Optional<Act> skipped() {
        return skipped;
    }

    public Optional<RunThen> run() {
        return run;
    }

    /** Returns the sequence number of the cluster's last admission, or 0 if it was never admitted. */
    public long lastAdmission() {
        return lastAdmission;
    }

    public void runs(RunThen begun) {
        run = Optional.of(begun);
    }

    public void admitted(Act act, SubjectThen as) {
        subject = Optional.of(as);
        lastAdmission = act.sequence();
        takenUpAgain = false;
        ending = Optional.empty();
    }

    /** Records the wave in which the cluster is admitted, and returns its previous wave. */
    public Optional<String> joinedWave(String next) {
        Optional<String> before = wave;
        wave = Optional.of(next);
        return before;
    }

    public Optional<Ending> lastRun() {
        return ending;
    }

    public void ended(RunThen ended, boolean succeeded, Act by) {
        run = Optional.empty();
        ending = Optional.of(new Ending(ended.id(), succeeded, by));
    }

    /**
     * Returns since when the cluster has been finished or skipped, or empty if the program still has work to do on it.
     */
    public Optional<Instant> settledSince() {
        if (run.isPresent()) {
            return Optional.empty();
        }
        return skipped.or(() -> isToGoAgain() ? Optional.empty() : ending.map(Ending::by))
                .map(Act::at);
    }

    public Optional<Instant> succeededAt() {
        boolean moves = run.isPresent() || skipped.isPresent() || isToGoAgain();
        return moves
                ? Optional.empty()
                : ending.filter(Ending::succeeded).map(end -> end.by().at());
    }

    /** Returns whether an operator has retried or approved the cluster again since its last run ended. */
    public boolean isToGoAgain() {
        return ending.filter(end -> takenUpAgain || isApprovedSince(end)).isPresent();
    }

    private boolean isApprovedSince(Ending end) {
        Instant since = end.by().at().minus(Grace.OF_DECISIONS);
        return approved.or(() -> approvedBefore)
                .filter(one -> one.at().isAfter(since))
                .isPresent();
    }
}
