package io.convoy.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** The network between Convoy and everything that it calls. Simulated servers and provisioners consult it at each call. */
public final class ConvoyLink {

    private Instant cutUntil = Instant.MIN;
    private int answersToLose;
    private Consumer<String> observer = change -> {};

    /** Whether Convoy was killed in the middle of its work. The thread goes on, but must have no further effect. */
    boolean isCallerDead;

    Runnable onLostAnswer = () -> {};

    public boolean isOpen() {
        return !isCallerDead && !VirtualTime.now().isBefore(cutUntil);
    }

    /** Reports a call that has changed the cluster, and returns whether its answer arrives. */
    public boolean acknowledge(String change) {
        boolean isLost = answersToLose > 0;
        if (isLost) {
            answersToLose--;
            onLostAnswer.run();
        }
        observer.accept(isLost ? change + " (the answer is lost)" : change);
        return !isLost;
    }

    public void cut(Duration time) {
        cutUntil = Collections.max(List.of(cutUntil, VirtualTime.now().plus(time)));
    }

    /** Loses the answers to the next changes, which still take effect. */
    public void loseAnswers(int count) {
        answersToLose += count;
    }

    public void observeChanges(Consumer<String> next) {
        observer = observer.andThen(next);
    }
}
