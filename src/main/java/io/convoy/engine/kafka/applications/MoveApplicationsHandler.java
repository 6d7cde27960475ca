package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.twoclusters.IncompleteCopies;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.inventory.applications.ApplicationCatalog;
import io.convoy.migration.execution.applications.ApplicationCutover;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.InterruptionCause;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications.Scope;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Moves each application of a Kafka cluster to the second cluster, or back, as soon as its own predecessors allow. */
@Singleton
class MoveApplicationsHandler implements StatelessHandler<MoveApplications> {

    private static final String READERS_TITLE = "Move the consumers";
    private static final String READERS_QUESTION = "May the applications that write move now?";
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    private final ApplicationCatalog catalog;
    private final Clock clock;
    private final Function<StepContext, ClusterPair> clusterFactory;

    @Inject
    MoveApplicationsHandler(
            ApplicationCatalog catalog, KafkaConnections connections, MirrorMakerReconciler reconciler, Clock clock) {
        this(catalog, context -> new LiveClusterPair(connections, reconciler, context), clock);
    }

    MoveApplicationsHandler(
            ApplicationCatalog catalog, Function<StepContext, ClusterPair> clusterFactory, Clock clock) {
        this.clock = clock;
        this.catalog = catalog;
        this.clusterFactory = clusterFactory;
    }

    @Override
    public Outcome advance(MoveApplications step, StepContext context) {
        try {
            return moveApplications(step, context);
        } catch (UnreachableKafkaException e) {
            // A closed gate waits for a cluster without failing the step.
            return new Outcome.Blocked(
                    RunCode.NODES_UNREADABLE,
                    context.windDown()
                            .find(InterruptionCause.CLOSED_GATE)
                            .orElseThrow(() -> e)
                            .describeForOwners(),
                    POLL_INTERVAL);
        }
    }

    private Outcome moveApplications(MoveApplications step, StepContext context) {
        CutoverPoll poll = new CutoverPoll(
                step,
                context,
                clusterFactory.apply(context),
                catalog.listFor(context.cluster().name()));
        for (String name : poll.listVanished()) {
            ApplicationCutover.of(context, name).markAccepted("No longer an application of this cluster");
            ApplicationProgress.remove(context.notes(), name);
        }
        ProgressWatcher.observeSource(poll.clusters().readConsumption(step.source()), context);
        List<ApplicationMover> movers = poll.graph().applications().stream()
                .map(application -> new ApplicationMover(poll, application))
                .toList();
        // Requests come first, so that no writer is released in the poll in which one of its readers turns back.
        movers.forEach(ApplicationMover::takeGoBackRequest);
        if (step.scope() != Scope.BACK) {
            advanceAll(movers);
        } else if (ignoresDestination(poll)) {
            movers.forEach(ApplicationMover::returnWithoutDestination);
        } else {
            try {
                if (!poll.isMirrored()) {
                    FinishedReads.record(poll.clusters(), step.destination(), context);
                }
                advanceAll(movers);
                return summarize(poll, movers);
            } catch (UnreachableKafkaException e) {
                return StepObjections.raise(
                                KafkaCode.OFFSETS_UNREADABLE,
                                context,
                                "Convoy cannot read the offsets in " + step.destination()
                                        + ". With a waiver, consumers continue at their old offsets, and miss records that are only there",
                                List.of(toUnreadable(step, String.valueOf(e.getMessage()))),
                                POLL_INTERVAL)
                        .orElseThrow();
            }
        }
        return summarize(poll, movers);
    }

    /** Proofs are repeated first, so that no writer is released on an earlier poll's proof of its readers. */
    private static void advanceAll(List<ApplicationMover> movers) {
        movers.forEach(ApplicationMover::repeatProof);
        movers.forEach(ApplicationMover::advance);
    }

    private static boolean ignoresDestination(CutoverPoll poll) {
        return StepObjections.isWaived(
                poll.context(), toUnreadable(poll.step(), "").name());
    }

    private static StepObjection toUnreadable(MoveApplications step, String reason) {
        return StepObjection.waivable("offsets", step.destination(), reason);
    }

    private static Stream<Instant> listWriterStops(CutoverPoll poll) {
        return poll.graph().applications().stream()
                .filter(ApplicationUse::isWriter)
                .map(poll::moveOf)
                .filter(move -> move.stage() == ApplicationMove.Stage.STOPPED)
                .map(ApplicationMove::since);
    }

    private Outcome summarize(CutoverPoll poll, List<ApplicationMover> movers) {
        MoveApplications step = poll.step();
        StepContext context = poll.context();
        movers.forEach(ApplicationMover::publishWayBack);
        if (context.windDown().isRequested() && movers.stream().anyMatch(ApplicationMover::isInTransit)) {
            context.windDown().reportWorkInFlight();
        }
        Optional<Outcome> incomplete = poll.incompleteCopies()
                .raise(step.destination(), context, POLL_INTERVAL)
                .or(() -> poll.incompleteCopies().awaitRepetition(step.destination(), POLL_INTERVAL));
        boolean mayEndEarly = context.confirmation().isPresent()
                || poll.graph().applications().stream().allMatch(ApplicationUse::isWriter);
        if (step.scope() == Scope.READERS
                && mayEndEarly
                && poll.findGateClosure().isEmpty()
                && incomplete.isEmpty()
                && movers.stream().noneMatch(ApplicationMover::isInTransit)) {
            movers.forEach(ApplicationMover::defer);
        }
        Duration interval = movers.stream().anyMatch(ApplicationMover::needsFastPolls)
                ? FastPolls.chooseDelay(context.now(), clock.instant(), listWriterStops(poll))
                : POLL_INTERVAL;
        Outcome outcome = ApplicationCutover.summarize(
                context,
                poll.graph().applications().stream().map(ApplicationUse::name).toList(),
                interval);
        if (outcome instanceof Outcome.Done) {
            outcome = findReasonToContinue(poll).orElse(outcome);
        }

        List<StepObjection> overdue = Stream.concat(
                        poll.listRemovalObjections().stream(),
                        movers.stream().flatMap(mover -> mover.listOverdueObjections().stream()))
                .distinct()
                .toList();
        boolean needsConfirmation = step.scope() == Scope.READERS && !mayEndEarly;
        boolean hasObjections = !overdue.isEmpty()
                || incomplete.isPresent()
                || poll.findGateClosure()
                        .filter(closure -> !closure.objections().isEmpty())
                        .isPresent();
        return needsConfirmation || (hasObjections && !(outcome instanceof Outcome.Done))
                ? addRequests(outcome, overdue, incomplete, needsConfirmation, context, interval)
                : outcome;
    }

    private static Optional<Outcome> findReasonToContinue(CutoverPoll poll) {
        MoveApplications step = poll.step();
        if (poll.findGateClosure().isPresent()) {
            return Optional.of(Outcome.waiting("All applications are done, but the gate is closed", POLL_INTERVAL));
        }
        if (!poll.incompleteCopies().isEmpty()) {
            // The point of no return may come next, and would rule out a rollback.
            return Optional.of(Outcome.waiting("All applications are done", POLL_INTERVAL));
        }
        if (step.scope() == Scope.ALL
                && !poll.graph().applications().stream().map(poll::moveOf).allMatch(ApplicationMove::hasMoved)) {
            return Optional.of(Outcome.waiting("An application has gone back to " + step.source(), Duration.ZERO));
        }
        if (step.scope() != Scope.BACK || poll.isMirrored() || ignoresDestination(poll)) {
            return Optional.empty();
        }
        Set<String> topics = poll.clusters()
                .readConsumption(step.destination())
                .endOffsetSums()
                .keySet();
        return StepObjections.raise(
                KafkaCode.RECORDS_OUTSTANDING,
                poll.context(),
                "Groups have not read the records that were written to " + step.destination(),
                new LastRecords(poll.clusters(), step.destination(), step.source(), false, poll.context())
                        .findUnread(topics, group -> true, group -> 0),
                POLL_INTERVAL);
    }

    /** Adds what the operator can do to what the applications' owners are asked. */
    private static Outcome addRequests(
            Outcome outcome,
            List<StepObjection> overdue,
            Optional<Outcome> incompleteCopies,
            boolean needsConfirmation,
            StepContext context,
            Duration interval) {
        Progress progress = outcome instanceof Outcome.Waiting waiting
                ? waiting.progress()
                : Progress.unmeasured("No application has an open question");
        List<String> instructions = new ArrayList<>();
        if (outcome instanceof Outcome.NeedsOperator asked) {
            progress = asked.progress();
            instructions.addAll(asked.request().instructions());
        }
        List<Condition> obstacles = new ArrayList<>();
        Set<StepObjection> objections = new LinkedHashSet<>();
        Optional<Interruption> closure = context.windDown().find(InterruptionCause.CLOSED_GATE);
        closure.ifPresent(gate -> {
            obstacles.addAll(gate.conditions());
            objections.addAll(gate.objections());
        });
        incompleteCopies.ifPresent(raised -> {
            obstacles.addAll(raised.conditions());
            objections.addAll(StepObjections.listIn(raised));
        });
        objections.addAll(overdue);
        StepObjections.raise(KafkaCode.APPLICATION_HELD_UP, context, progress.detail(), overdue, interval)
                .ifPresent(raised -> obstacles.addAll(raised.conditions()));
        instructions.addAll(StepObjections.listInstructions(
                context,
                List.copyOf(objections),
                obstacles.stream().map(Condition::remedy).toList()));
        incompleteCopies
                .filter(Outcome.Waiting.class::isInstance)
                .ifPresent(repetition -> objections.add(IncompleteCopies.REPETITION));
        progress = incompleteCopies
                .map(raised -> raised.conditions().get(0).text())
                .map(progress::appendDetail)
                .orElse(progress);
        progress = closure.map(Interruption::describeForOwners)
                .map(progress::prependDetail)
                .orElse(progress);
        List<Condition> conditions = new ArrayList<>(obstacles);
        conditions.addAll(outcome.conditions());
        if (needsConfirmation) {
            conditions.add(RunCode.ANSWER_AWAITED.toCondition(READERS_QUESTION).withTitle(READERS_TITLE));
            instructions.add(
                    "Answer this step when the applications that write may move. Consumers that have not moved by then are asked again after the point of no return.");
        }
        OperatorRequest correction = OperatorRequest.ofCorrection(
                conditions.stream()
                        .findFirst()
                        .map(Condition::title)
                        .orElse(KafkaCode.APPLICATION_HELD_UP.definition().title()),
                instructions,
                List.copyOf(objections));
        OperatorRequest request = needsConfirmation
                ? OperatorRequest.ofConfirmation(READERS_TITLE, READERS_QUESTION, List.of())
                        .withObjectionsOf(correction)
                : correction;
        return new Outcome.NeedsOperator(conditions, progress, request, interval);
    }
}
