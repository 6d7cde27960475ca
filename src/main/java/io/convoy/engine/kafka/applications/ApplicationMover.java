package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.applications.ApplicationMove.Stage;
import io.convoy.engine.kafka.applications.OffsetProgress.Trend;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.offsets.GroupMove;
import io.convoy.engine.kafka.offsets.MirrorRoute;
import io.convoy.engine.kafka.twoclusters.GroupWaivers;
import io.convoy.inventory.applications.Application;
import io.convoy.migration.execution.applications.ApplicationCutover;
import io.convoy.migration.execution.applications.ApplicationQuestion;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.applications.WebhookProgress;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.plan.model.ClientGate.Action;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications.Scope;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Advances one application as far as one poll allows. The way back has the same stages, with the clusters exchanged.
 *
 * <ol>
 * <li>It waits for its predecessors, and for backlogs that would prolong its pause.
 * <li>Its owner is asked to stop it, and its groups must be empty.
 * <li>Its unit must have stopped, the last records of their ordered topics must have arrived, and its offsets are moved.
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
    private final Instant now;
    private final List<StepObjection> objections = new ArrayList<>();

    ApplicationMover(CutoverPoll poll, ApplicationUse application) {
        this.poll = poll;
        this.application = application;
        this.dialogue = ApplicationCutover.of(poll.context(), application.name());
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

    void advance() {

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
            return isAnswered() || isWebhookAtWork() || !checks().isStillReadingSource();
        }
        return !move().isInSource() && !move().hasMoved();
    }

    /** Returns whether the application waits for Convoy rather than for a person. */
    boolean needsFastPolls() {
        return move().stage() == Stage.STOPPED
                || (move().stage() == Stage.PROVEN ? move().since().equals(now) : isAnswered());
    }

    /** Lists what has held the application up for longer than expected. */
    List<StepObjection> listOverdueObjections() {
        Instant due = move().stage() == Stage.PENDING && !move().isReturning()
                ? move().since().plus(EXPECTED_DELAY_WHILE_RUNNING)
                : dialogue.status().since().plus(AwaitLastRecordsHandler.EXPECTED_DELAY);
        return now.isBefore(due) ? List.of() : objections;
    }

    /** Leaves an application that has not moved to the next step. */
    void defer() {
        if (!move().hasMoved()) {
            dialogue.waitFor("");
            dialogue.markAccepted("Stays in " + poll.step().source() + " until after the point of no return");
        }
    }

    private void begin() {
        if (poll.step().scope() == Scope.BACK && !move().isReturning()) {
            dialogue.markAccepted("Has not left " + poll.step().source());
            return;
        }
        Optional<String> reason = findReasonToStay();
        if (reason.isPresent()) {
            // The wait for its turn does not count as being held up.
            poll.store(move().enter(Stage.PENDING, now.truncatedTo(ChronoUnit.MINUTES)));
            dialogue.waitFor(reason.get());
        } else if (passes(checks().checkBeforeAsking(), dialogue::waitFor)
                && passes(checks().recordConnectors(), dialogue::waitFor)
                && passes(SeenProducers.observe(checks()), dialogue::waitFor)) {
            leavePending();
        }
    }

    private Optional<String> findReasonToStay() {
        return poll.findReasonToWait(application)
                .or(() -> poll.findRestriction(application))
                .or(() -> poll.findOutdatedPredecessor(application));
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
        boolean isAnswered =
                ask(Action.STOP, OwnerInstructions.toStop(checks())).isPresent();
        if (!isAnswered) {
            checks().recordConnectors();
            // The question is not withdrawn when a predecessor goes back, because the stop may be under way.
            dialogue.observe(findReasonToStay()
                    .map(reason -> "Do not stop it yet. " + reason)
                    .orElse(""));
        } else if (passes(checks().checkStop(), dialogue::observe)) {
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
                .or(() -> poll.findGateClosure()
                        .map(Interruption::describeForOwners)
                        .or(() -> poll.describeIncompleteCopies(application))
                        .or(() -> poll.findOutdatedPredecessor(application))
                        .filter(reason -> !move().isReturning()));
        if (obstacle.isPresent()) {
            dialogue.waitFor(obstacle.get());
            return;
        }
        ApplicationChecks checks = checks();
        if (passes(checks.checkBeforeRelease(), dialogue::waitFor) && passes(moveOffsets(), dialogue::waitFor)) {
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
        if (isStarted
                && passes(checks().checkArrival(), dialogue::observe)
                && passes(moveOffsets(), dialogue::observe)
                && progress.map(this::passesProgress).orElse(true)) {
            poll.store(move().enter(Stage.PROVEN, now));
            reportArrival(progress);
        }
    }

    private boolean passesProgress(ApplicationProgress progress) {
        Trend trend = progress.judge(poll.context());
        if (trend == Trend.AWAITED) {
            dialogue.observe(progress.describe(trend, checks().to()));
            return false;
        }
        return passes(
                trend == Trend.STALLED ? List.of(progress.toObjection(checks().to())) : List.of(), dialogue::observe);
    }

    void repeatProof() {
        if (move().stage() != Stage.PROVEN) {
            return;
        }
        Optional<ApplicationProgress> progress = observeProgress(true);
        ApplicationStatus.State shown = dialogue.status().state();
        if (move().isReturning() && poll.step().scope() != Scope.BACK) {
            poll.store(ApplicationMove.pending(application.name(), move().returns() + 1, now));
        } else if (!checks().findRelapses().isEmpty()
                || !moveOffsets().isEmpty()
                || progress.filter(seen -> seen.judge(poll.context()) == Trend.STALLED)
                        .isPresent()) {
            poll.store(move().enter(Stage.RELEASED, now));
        } else if (!shown.isDone()
                || progress.filter(seen -> isProvenBy(seen) != (shown == ApplicationStatus.State.PROVEN))
                        .isPresent()) {
            reportArrival(progress);
        }
    }

    /** Progress is not observed on the way back, nor while an application that needs no stop may still use the source. */
    private Optional<ApplicationProgress> observeProgress(boolean isStarted) {
        return move().isReturning() || !(isStarted || poll.graph().needsStop(application))
                ? Optional.empty()
                : Optional.of(poll.observeProgress(application, isStarted));
    }

    private boolean isProvenBy(ApplicationProgress progress) {
        return progress.judge(poll.context()) == Trend.ADVANCING
                && !poll.graph().sharesAllWrites(application);
    }

    private void reportArrival(Optional<ApplicationProgress> progress) {
        List<String> evidence = new ArrayList<>(checks().describeArrival());
        progress.ifPresent(seen -> Stream.of(Trend.values())
                .map(trend -> seen.describe(trend, checks().to()))
                .filter(line -> !line.isEmpty())
                .forEach(evidence::add));
        String claim = "Its owner says that it uses " + checks().to();
        if (evidence.isEmpty()) {
            dialogue.markAccepted(claim
                    + (move().isReturning() && poll.isMirrored() && application.isWriter()
                            ? "; Convoy does not check its writes there"
                            : "; it has no active group or topic of its own that would show it"));
        } else if (progress.isPresent() && !isProvenBy(progress.get())) {
            dialogue.markAccepted(claim
                    + (poll.graph().sharesAllWrites(application) ? "; other applications write its topics too. " : ". ")
                    + String.join(". ", evidence));
        } else {
            dialogue.markProven(String.join(". ", evidence));
        }
    }

    /** Moves the offsets that are still in the cluster that the application leaves, also of groups that appeared late. */
    private List<StepObjection> moveOffsets() {
        boolean isReturning = move().isReturning();
        Set<String> due = new TreeSet<>(application.groups());
        // Before the proof, moved groups are checked again, because they may have committed in the source since.
        if (isReturning || move().stage() == Stage.PROVEN) {
            due.removeIf(group -> !hasOffsetsToMove(group));
        }
        if (move().hasReached(Stage.RELEASED)) {
            due.removeIf(group -> StepObjections.isWaived(
                    poll.context(), GroupWaivers.toObjection(group, "").name()));
        }
        List<StepObjection> unmoved = new ArrayList<>();
        if (poll.isMirrored() && !due.isEmpty()) {
            MirrorRoute route = new MirrorRoute(
                    poll.step().source(),
                    poll.step().destination(),
                    poll.step().prefix().orElseThrow());
            poll.clusters().moveOffsets(route, due, isReturning).forEach((group, result) -> {
                if (result.status() != GroupMove.Status.MOVED) {
                    unmoved.add(GroupWaivers.toObjection(group, result.detail()));
                } else if (hasOffsetsToMove(group)) {
                    Set<String> topics = poll.clusters()
                            .readConsumption(poll.step().source())
                            .findGroup(group)
                            .map(GroupState::topics)
                            .orElse(Set.of());
                    poll.store(move().withOffsetsMoved(group, topics)
                            .withEvidence("Group " + group + " " + result.detail()));
                }
            });
        }
        return LastRecords.withoutWaived(unmoved, poll.context());
    }

    private boolean hasOffsetsToMove(String group) {
        return move().movedGroups().containsKey(group) == move().isReturning();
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
        return poll.hasWebhook(application)
                && dialogue.status()
                        .findOpenQuestion()
                        .filter(ApplicationQuestion::callsWebhook)
                        .isPresent()
                && WebhookProgress.find(poll.context().notes(), dialogue.status())
                        .map(progress -> progress.nextCall().isPresent())
                        .orElse(true);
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
