package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.applications.ApplicationMove.Stage;
import io.convoy.engine.kafka.applications.OffsetProgress.Trend;
import io.convoy.inventory.applications.Application;
import io.convoy.migration.execution.applications.ApplicationCutover;
import io.convoy.migration.execution.applications.ApplicationQuestion;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.applications.WebhookProgress;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.plan.model.ClientGate.Action;
import io.convoy.migration.plan.model.GateWaits;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Advances one application as far as one poll allows. The way back has the same stages, with the clusters exchanged.
 *
 * <ol>
 * <li>It waits for its predecessors, and for backlogs that would prolong its pause.
 * <li>Its owner is asked to stop it, and its groups must be empty. The request lasts only as long as its conditions.
 * <li>Its unit must have stopped, the last records of their ordered topics must have arrived, and its offsets are moved.
 *     If that would take long, it starts again in the source.
 * <li>Its owner is asked to start it. Its groups must read their topics there, and it must have left the other cluster.
 * <li>In the destination, its commits must advance and its topics must grow, as far as their {@link Pace} promises that.
 * </ol>
 */
final class ApplicationMover {

    /** An application that has not been asked to stop loses nothing while a reader catches up. */
    static final Duration EXPECTED_DELAY_WHILE_RUNNING = Duration.ofMinutes(15);

    private final CutoverPoll poll;
    private final ApplicationUse application;
    private final ApplicationCutover dialogue;
    private final SourceRestart restart;
    private final ApplicationOffsets offsets;
    private final Instant now;
    private final List<StepObjection> objections = new ArrayList<>();
    private List<StepObjection> rateFalls = List.of();
    private boolean awaitsTurn;

    ApplicationMover(CutoverPoll poll, ApplicationUse application) {
        this.poll = poll;
        this.application = application;
        this.dialogue = ApplicationCutover.of(poll.context(), application.name());
        this.restart = new SourceRestart(poll, application, dialogue);
        this.offsets = new ApplicationOffsets(poll, application);
        this.now = poll.context().now();
    }

    /** Turns the application round if its owner or a rollback demands it. */
    void takeGoBackRequest() {
        if (poll.step().scope() == Scope.BACK
                || (dialogue.takeGoBackRequest()
                        && poll.findGoBackRefusal(application).isEmpty())) {
            poll.turnBack(application);
        }
    }

    void restartIfBlocked() {
        restart.advance();
    }

    void advance() {
        if (restart.isUnderWay()) {
            return;
        }

        if (!move().isReturning() && !move().hasReached(Stage.STOPPED)) {
            poll.store(move().withClients(
                            poll.findPatterns(application),
                            application.groups(),
                            checks().listActiveGroups(poll.step().source())));
        }
        if (move().stage() == Stage.PENDING) {
            begin();
        }
        if (move().stage() == Stage.STOPPING) {
            awaitStop();
        }
        if (move().stage() == Stage.STOPPED) {
            release();
        }
        if (move().stage() == Stage.RELEASED) {
            awaitStart();
        }
    }

    /** Brings the application back on its owner's word alone. */
    void returnWithoutDestination() {
        if (move().isReturning() && move().stage() == Stage.PENDING) {
            leavePending();
        }
        if (move().stage() == Stage.STOPPED
                || (move().stage() == Stage.STOPPING
                        && ask(Action.STOP, OwnerInstructions.toStop(checks())).isPresent())) {
            poll.store(move().enter(Stage.RELEASED, now));
        }
        if (move().isInSource()
                || (move().stage() == Stage.RELEASED && askToStart().isPresent())) {
            dialogue.markAccepted("Uses " + poll.step().source() + ", as its owner says; Convoy could not read "
                    + poll.step().destination());
        }
    }

    void publishWayBack() {
        poll.findGoBackRefusal(application).ifPresentOrElse(dialogue::refuseGoBack, dialogue::offerGoBack);
    }

    /** Returns whether the application may be down, or half way between the clusters. */
    boolean isInTransit() {
        if (move().stage() == Stage.STOPPING && !move().isReturning()) {
            return isAnswered() || restart.isUnderWay() || isWebhookAtWork() || !checks().isStillReadingSource();
        }
        return !move().isInSource() && !move().hasMoved();
    }

    /** The step may have been answered in advance, so that answer does not pass over a webhook that is yet to be called. */
    boolean mayBeDeferred() {
        boolean awaitsCall = poll.hasWebhook(application)
                && !awaitsTurn
                && !move().hasMoved()
                && !move().hasGoneBack()
                && WebhookProgress.find(poll.context().notes(), dialogue.status())
                        .isEmpty();
        return !awaitsCall && !isInTransit();
    }

    /** Returns whether the application waits for Convoy rather than for a person. */
    boolean needsFastPolls() {
        return move().stage() == Stage.STOPPED
                || (move().stage() == Stage.PROVEN ? move().since().equals(now) : isAnswered());
    }

    /** Notes since when the polls have objected to the move of an application that still runs. */
    void recordObjections() {
        boolean isRunning = !move().isReturning() && !move().hasReached(Stage.STOPPED) && !isAnswered();
        FirstObjection.record(application.name(), isRunning && !objections.isEmpty(), poll.context());
    }

    /** Finds what has held the application up for longer than expected. */
    Optional<ApplicationTrouble> findTrouble() {
        ApplicationStatus status = dialogue.status();
        Instant due = FirstObjection.find(application.name(), poll.context())
                .map(first -> first.plus(EXPECTED_DELAY_WHILE_RUNNING))
                .orElse(status.since().plus(AwaitLastRecordsHandler.EXPECTED_DELAY));
        if (!objections.isEmpty() && (!now.isBefore(due) || !rateFalls.isEmpty())) {
            return Optional.of(new ApplicationTrouble(status, objections));
        }
        return ApplicationProgress.find(poll.context().notes(), application.name())
                .filter(progress -> isAnswered() && progress.isFirstCommitLate())
                .map(progress -> new ApplicationTrouble(status, List.of()));
    }

    /** Returns the status, unless the application is done, or only waits for its turn or for the gate. */
    Optional<ApplicationStatus> findActivity() {
        return Optional.of(dialogue.status())
                .filter(status -> !status.state().isDone()
                        && !awaitsTurn
                        && (status.state() != ApplicationStatus.State.WAITING
                                || poll.findGateClosure().isEmpty()));
    }

    /** Leaves an application that has not moved to the next step. */
    void defer() {
        if (!move().hasMoved()) {
            dialogue.defer((move().hasGoneBack() ? "Went back, and stays in " : "Stays in ")
                    + poll.step().source() + " until after the point of no return");
        }
    }

    private void begin() {
        if (poll.step().scope() == Scope.BACK && !move().isReturning()) {
            dialogue.markAccepted("Has not left " + poll.step().source());
            return;
        }
        if (mayAsk(dialogue::waitFor)
                && passes(checks().recordConnectors(), dialogue::waitFor)
                && passes(SeenProducers.observe(checks()), dialogue::waitFor)) {
            leavePending();
        }
    }

    /** Returns whether the application may be asked to leave its cluster, and otherwise reports why not. */
    private boolean mayAsk(Consumer<String> report) {
        Optional<String> reason = poll.findReasonToWait(application)
                .or(() -> poll.findRestriction(application))
                .or(() -> poll.findOutdatedPredecessor(application));
        awaitsTurn = reason.isPresent();
        reason.ifPresent(report);
        return !awaitsTurn && passes(checks().checkBeforeAsking(), report);
    }

    private void leavePending() {
        FirstRequest.record(application.name(), poll.context());

        poll.store(move().enter(poll.graph().needsStop(application) ? Stage.STOPPING : Stage.RELEASED, now));
    }

    private Optional<String> askToStart() {
        return ask(
                poll.graph().needsStop(application) ? Action.START : Action.MOVE, OwnerInstructions.toStart(checks()));
    }

    private void awaitStop() {
        if (!dialogue.hasAnswer(move().questionKey())) {
            checks().recordConnectors();
            // A webhook that has been called may be stopping the application, so its reply is awaited.
            if (!isWebhookAtWork()
                    && !mayAsk(
                            reason -> dialogue.suspendQuestion(OwnerInstructions.toKeepRunning(checks()) + reason))) {
                return;
            }
        }
        if (ask(Action.STOP, OwnerInstructions.toStop(checks())).isPresent()
                && passes(checks().checkStop(), dialogue::observe)) {
            poll.store(move().enter(Stage.STOPPED, now));
        }
    }

    private void release() {
        if (poll.findReasonToWait(application).isPresent()
                && !(application.isWriter() && poll.hasReleasedMember(application))
                && poll.findGoBackRefusal(application).isEmpty()) {
            // A predecessor has gone back. The application runs in the source again instead of waiting for it.
            poll.turnBack(application);
        }
        Optional<String> obstacle = poll.findRunningUnitMembers(application)
                .map(names -> "Waits for the stop of " + names)
                .or(() -> poll.findReasonToWithhold(application)
                        .or(() -> poll.findOutdatedPredecessor(application))
                        .filter(reason -> !move().isReturning()));
        if (obstacle.isPresent()) {
            dialogue.waitFor(obstacle.get());
            return;
        }
        ApplicationChecks checks = checks();
        if (passes(checks.checkBeforeRelease(), dialogue::waitFor)
                && passes(offsets.moveRemaining(), dialogue::waitFor)) {
            LastRecords records = checks.lastRecords();
            Set<String> ordered = checks.listOrderedTopics();
            records.describeArrival(ordered).ifPresent(line -> poll.store(move().withEvidence(line)));
            observeProgress(false);
            poll.store(move().release(records.sumEnds(ordered), now));
        }
    }

    private void awaitStart() {
        boolean isStarted = askToStart().isPresent();
        Optional<ApplicationProgress> progress = observeProgress(isStarted);
        if (!isStarted && needsNoAnswer(progress)) {
            dialogue.answerByObservation();
            isStarted = askToStart().isPresent();
        }
        if (isStarted
                && passes(checks().checkArrival(), dialogue::observe)
                && passes(offsets.moveRemaining(), dialogue::observe)
                && progress.map(this::passesProgress).orElse(true)) {
            poll.store(move().enter(Stage.PROVEN, now));
            reportArrival(progress);
        }
    }

    private boolean needsNoAnswer(Optional<ApplicationProgress> progress) {
        return GateWaits.of(poll.context().cluster()).waivesPointOfNoReturn()
                && !poll.hasWebhook(application)
                && progress.isPresent()
                && new ArrivalReport(checks(), progress).isProof()
                && checks().checkArrival().isEmpty();
    }

    private boolean passesProgress(ApplicationProgress progress) {
        Trend trend = progress.judge(poll.context());
        if (trend == Trend.AWAITED) {
            dialogue.observe(progress.describe(trend, checks().to()));
            return false;
        }
        return passes(
                trend == Trend.STALLED ? List.of(progress.toObjection(checks().to())) : rateFalls, dialogue::observe);
    }

    void repeatProof(SharedTopics sharedTopics) {
        rateFalls = sharedTopics.findFalls(application, poll);
        if (move().stage() != Stage.PROVEN) {
            return;
        }
        Optional<ApplicationProgress> progress = observeProgress(true);
        ApplicationStatus.State shown = dialogue.status().state();
        if (move().isReturning() && poll.step().scope() != Scope.BACK) {
            poll.store(ApplicationMove.pending(application.name(), move().returns() + 1, now));
        } else if (!checks().findRelapses().isEmpty()
                || !offsets.moveRemaining().isEmpty()
                || !rateFalls.isEmpty()
                || progress.filter(seen -> seen.judge(poll.context()) == Trend.STALLED)
                        .isPresent()) {
            poll.store(move().enter(Stage.RELEASED, now));
        } else if (!shown.isDone()
                || (progress.isPresent()
                        && new ArrivalReport(checks(), progress).isProof()
                                != (shown == ApplicationStatus.State.PROVEN))) {
            reportArrival(progress);
        }
    }

    /** Progress is not observed on the way back, nor while an application that needs no stop may still use the source. */
    private Optional<ApplicationProgress> observeProgress(boolean isStarted) {
        return move().isReturning() || !(isStarted || poll.graph().needsStop(application))
                ? Optional.empty()
                : Optional.of(poll.observeProgress(application, isStarted));
    }

    private void reportArrival(Optional<ApplicationProgress> progress) {
        if (move().isReturning() && poll.step().scope() != Scope.BACK) {
            dialogue.waitFor("Has gone back to " + poll.step().source());
        } else {
            new ArrivalReport(checks(), progress).publish(dialogue);
        }
    }

    /**
     * After an application has gone back, only a person begins the next attempt. A webhook would begin it at once. The cluster's
     * webhook does not know Kafka Connect, and the producers that it stops would wait for Connect's owner.
     */
    private Optional<String> ask(Action action, String text) {
        boolean hasUnclaimedConnect = Application.isReserved(application.name())
                && !application.connectClusters().isEmpty();
        return (move().returns() > 0 || hasUnclaimedConnect) && !move().isReturning() && action != Action.START
                ? dialogue.askOwner(move().questionKey(), action, text)
                : dialogue.ask(move().questionKey(), action, text);
    }

    private boolean passes(List<StepObjection> found, Consumer<String> report) {
        if (!found.isEmpty()) {
            objections.addAll(found);
            report.accept("Waits for " + LastRecords.describe(found));
        }
        return found.isEmpty();
    }

    private boolean isWebhookAtWork() {
        return dialogue.status()
                        .findOpenQuestion()
                        .filter(ApplicationQuestion::callsWebhook)
                        .isPresent()
                && WebhookProgress.find(poll.context().notes(), dialogue.status())
                        .map(progress -> progress.nextCall().isPresent())
                        .orElse(false);
    }

    private boolean isAnswered() {
        return dialogue.status().state() == ApplicationStatus.State.ANSWERED;
    }

    private ApplicationMove move() {
        return poll.moveOf(application);
    }

    private ApplicationChecks checks() {
        return new ApplicationChecks(poll, application, move());
    }
}
