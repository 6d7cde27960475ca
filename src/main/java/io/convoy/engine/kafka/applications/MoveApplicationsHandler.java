package io.convoy.engine.kafka.applications;

import io.convoy.common.base.DurationText;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.twoclusters.ClientQuietTime;
import io.convoy.engine.kafka.twoclusters.MirrorMakerReconciler;
import io.convoy.inventory.applications.ApplicationCatalog;
import io.convoy.migration.execution.applications.ApplicationCutover;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.InterruptionCause;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GateWaits;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications.Scope;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Moves each application of a Kafka cluster to the second cluster, or back, as soon as its own predecessors allow. */
@Singleton
class MoveApplicationsHandler implements StatelessHandler<MoveApplications> {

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
            // A closed gate waits for a cluster without failing the step. Webhooks are still called.
            return new Outcome.Blocked(
                            RunCode.NODES_UNREADABLE,
                            context.windDown()
                                    .find(InterruptionCause.CLOSED_GATE)
                                    .orElseThrow(() -> e)
                                    .describeForOwners(),
                            POLL_INTERVAL)
                    .toNeedsOperator();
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
            advanceAll(poll, movers);
        } else if (ignoresDestination(poll)) {
            movers.forEach(ApplicationMover::returnWithoutDestination);
        } else {
            try {
                if (!poll.isMirrored()) {
                    FinishedReads.record(poll.clusters(), step.destination(), context);
                }
                advanceAll(poll, movers);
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
    private static void advanceAll(CutoverPoll poll, List<ApplicationMover> movers) {
        movers.forEach(ApplicationMover::restartIfBlocked);
        SharedTopics sharedTopics = SharedTopics.observe(poll);
        movers.forEach(mover -> mover.repeatProof(sharedTopics));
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
                || poll.graph().applications().stream()
                        .allMatch(application -> application.isWriter() || needsNoAnswer(application, context));
        CutoverSummary summary = new CutoverSummary(poll, movers);
        // The point of no return may come next, and would rule out a rollback.
        if (poll.findGateClosure().isEmpty() && poll.incompleteCopies().isEmpty()) {
            if (step.scope() == Scope.READERS
                    && mayEndEarly
                    && movers.stream().allMatch(ApplicationMover::mayBeDeferred)) {
                movers.forEach(ApplicationMover::defer);
                DeferredReaders.record(poll);
                return summary.complete();
            }
            if (step.scope() != Scope.READERS
                    && summary.listStatuses().stream()
                            .allMatch(status -> status.state().isDone())) {
                return (step.scope() == Scope.ALL ? watchMovedWriters(poll) : findUnreadRecords(poll))
                        .orElseGet(summary::complete);
            }
        }
        Duration interval = movers.stream().anyMatch(ApplicationMover::needsFastPolls)
                ? FastPolls.chooseDelay(context.now(), clock.instant(), listWriterStops(poll))
                : POLL_INTERVAL;
        movers.forEach(ApplicationMover::recordObjections);
        return summary.describeWait(incomplete, step.scope() == Scope.READERS && !mayEndEarly, interval);
    }

    private static boolean needsNoAnswer(ApplicationUse reader, StepContext context) {
        return GateWaits.of(context.cluster()).waivesPointOfNoReturn()
                && ApplicationCutover.of(context, reader.name()).status().state() == ApplicationStatus.State.PROVEN;
    }

    private static Optional<Outcome> findUnreadRecords(CutoverPoll poll) {
        MoveApplications step = poll.step();
        if (poll.isMirrored() || ignoresDestination(poll)) {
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

    /** Keeps the way back open while a moved writer may yet turn out to fail. */
    private static Optional<Outcome> watchMovedWriters(CutoverPoll poll) {
        StepContext context = poll.context();
        List<ApplicationUse> writers = poll.graph().applications().stream()
                .filter(ApplicationUse::isWriter)
                .toList();
        // This poll may have taken a writer's answer since its first reading.
        SharedTopics sharedTopics = SharedTopics.observe(poll);
        return writers.stream()
                .map(writer -> poll.moveOf(writer).since().plus(ClientQuietTime.of(context.cluster())))
                .max(Comparator.naturalOrder())
                .filter(end -> poll.isMirrored() && context.now().isBefore(end))
                .map(end -> "the way back stays open until " + DurationText.formatInstant(end))
                .or(() -> writers.stream()
                        .filter(writer -> sharedTopics.hasLowRate(writer, poll))
                        .findFirst()
                        .map(writer -> "waits for the usual rate in the topics of " + writer.name()))
                .map(reason -> new Outcome.Waiting(
                        Progress.unmeasured("All applications are done; " + reason)
                                .withAdvancedAt(context.now()),
                        POLL_INTERVAL,
                        false,
                        sharedTopics
                                .describeFalls(poll)
                                .map(KafkaCode.TOPIC_RATE_FALLEN::toCondition)
                                .toList()));
    }
}
