package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.applications.ApplicationMove.Stage;
import io.convoy.migration.execution.applications.ApplicationCutover;
import io.convoy.migration.plan.model.ClientGate.Action;
import java.time.Instant;
import java.util.Optional;

/**
 * Gives up a stop that cannot end soon, and has the application start again in the source. Until its owner answers, the
 * application may be stopped or running, so its stage is {@link Stage#STOPPING} for the others.
 */
record SourceRestart(CutoverPoll poll, ApplicationUse application, ApplicationCutover dialogue) {

    private static final String QUESTION_KEY = "start-back-again";

    void advance() {
        Instant now = poll.context().now();
        if (BlockedStop.observe(application.name(), isBlocked(), poll)) {
            poll.store(move().enter(Stage.STOPPING, now));
            ask();
        } else if (isUnderWay() && ask().isPresent()) {
            poll.store(ApplicationMove.pending(application.name(), move().returns(), now));
            dialogue.waitFor("Runs in " + poll.step().source() + " again");
        }
    }

    boolean isUnderWay() {
        return move().stage() == Stage.STOPPING && dialogue.isLatestQuestion(QUESTION_KEY) && !move().isReturning();
    }

    /** At a closed gate this reads nothing, because the destination may be down. */
    private boolean isBlocked() {
        return move().stage() == Stage.STOPPED
                && !move().isReturning()
                && !poll.hasReleasedMember(application)
                && (poll.findReasonToWithhold(application).isPresent()
                        || !checks().checkBeforeAsking().isEmpty());
    }

    private Optional<String> ask() {
        return dialogue.ask(QUESTION_KEY, Action.START, OwnerInstructions.toRestart(checks()));
    }

    private ApplicationMove move() {
        return poll.moveOf(application);
    }

    private ApplicationChecks checks() {
        return new ApplicationChecks(poll, application, move());
    }
}
