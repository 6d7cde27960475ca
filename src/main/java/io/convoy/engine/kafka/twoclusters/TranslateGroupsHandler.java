package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Digest;
import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveTopicLogs;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.offsets.ContentSampler;
import io.convoy.engine.kafka.offsets.GroupMove;
import io.convoy.engine.kafka.offsets.GroupMove.Status;
import io.convoy.engine.kafka.offsets.GroupOffsetMover;
import io.convoy.engine.kafka.offsets.MirrorRoute;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.TwoClusterStep.TranslateGroups;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/**
 * Moves the offsets of the source's consumer groups to the destination, rehearses that, or moves them back in a rollback.
 * An operator can exempt (waive) a group.
 *
 * <p>The handler also records which topics each group reads in the source, for the later check that it reads them in
 * the destination.
 */
@Singleton
class TranslateGroupsHandler implements StepHandler<TranslateGroups, TranslateGroupsHandler.Delay> {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration OBJECTION_INTERVAL = Duration.ofSeconds(5);
    private static final String NEXT_GATE = "start-consumers";

    /** How long groups may be pending. It exceeds the session timeout of a consumer that was killed. */
    private static final Duration EXPECTED_DELAY = Duration.ofMinutes(1);

    /**
     * Records since when the step has waited for the same groups.
     *
     * @param offsets a digest of the names of the groups that lack offsets
     */
    record Delay(String offsets, Instant since) {}

    private final KafkaConnections connections;
    private final MirrorMakerReconciler reconciler;
    private final GroupOffsetMover mover;

    TranslateGroupsHandler(KafkaConnections connections, MirrorMakerReconciler reconciler) {
        this.connections = connections;
        this.reconciler = reconciler;
        this.mover = new GroupOffsetMover(connections);
    }

    @Override
    public Outcome advance(TranslateGroups step, StepContext context, StepMemory<Delay> memory) {
        MirrorRoute route = new MirrorRoute(step.source(), step.destination(), step.prefix());
        if (context.direction() == RunState.Direction.BACK) {
            return moveBack(step, route, context);
        }
        List<GroupState> groups =
                connections.getTopicAdminForSide(context, step.source()).listConsumerGroups();
        AwaitTargetConsumersHandler.Subscriptions.recordAssignments(groups, context.notes());
        // Kafka forgets a stopped group that has never committed, such as the reader of an empty topic.
        Set<String> names = selectNames(
                step,
                Stream.concat(
                        groups.stream().map(GroupState::name),
                        AwaitTargetConsumersHandler.Subscriptions.find(context.notes())
                                .topicsByGroup()
                                .keySet()
                                .stream()));
        return step.apart().isZero()
                ? awaitMirror(context).orElseGet(() -> rehearse(route, names, context))
                : complete(step, mover.moveToDestination(route, names, context), context, memory);
    }

    private Outcome rehearse(MirrorRoute route, Set<String> groups, StepContext context) {
        Map<String, GroupMove> moves = mover.rehearse(route, groups, context);
        Map<String, String> refused = selectDetails(moves, move -> move.status() == Status.REFUSED);
        List<String> evidence = new ArrayList<>(List.of("Rehearsed for " + Plurals.format(groups.size(), "group")
                + ", in the partitions in which MirrorMaker is ahead of them; no offset was committed"));
        evidence.addAll(describe(moves, GroupMove::hasCaveat));
        return GroupWaivers.raiseObjections(
                        context, "Groups that could not move to " + route.destination(), refused, OBJECTION_INTERVAL)
                .orElseGet(() -> GroupWaivers.completeStep(evidence, refused));
    }

    private Outcome complete(
            TranslateGroups step, Map<String, GroupMove> moves, StepContext context, StepMemory<Delay> memory) {
        Map<String, String> unmoved = selectDetails(moves, move -> move.status() != Status.MOVED);
        Map<String, String> awaited = GroupWaivers.withoutWaived(unmoved, context);
        if (awaited.isEmpty()) {
            new GateBriefing(describe(moves, GroupMove::hasCaveat)).saveTo(context.notes(), NEXT_GATE);
            return GroupWaivers.completeStep(
                    moves.isEmpty()
                            ? List.of("No group has offsets to move")
                            : describe(moves, move -> move.status() == Status.MOVED),
                    unmoved);
        }
        String digest = Digest.of(awaited.keySet().toString()).brief();
        Delay delay = memory.get()
                .filter(previous -> previous.offsets().equals(digest))
                .orElseGet(() -> new Delay(digest, context.now()));
        memory.set(delay);
        boolean isOverdue = context.now().isAfter(delay.since().plus(EXPECTED_DELAY));
        String summary = "Groups without their offsets in " + step.destination();
        return awaitMirror(context)
                .or(() -> GroupWaivers.raiseObjections(
                        context,
                        summary,
                        isOverdue ? awaited : selectDetails(moves, move -> move.status() == Status.REFUSED),
                        OBJECTION_INTERVAL))
                .orElseGet(() -> Outcome.waiting(summary + ": " + GroupWaivers.describeGroups(awaited), step.apart()));
    }

    private Optional<Outcome> awaitMirror(StepContext context) {
        return reconciler
                .reconcile(context)
                .map(problem -> problem.toOutcome(Progress.unmeasured(problem.detail()), POLL_INTERVAL));
    }

    /** A group that keeps its old offsets skips nothing, so no obstacle holds up the rollback for long. */
    private Outcome moveBack(TranslateGroups step, MirrorRoute route, StepContext context) {
        boolean mayWait = context.now().isBefore(context.attemptStarted().plus(EXPECTED_DELAY));
        String fallback = "Groups keep their offsets in " + route.source() + ", and read again what they read in "
                + route.destination() + ": ";
        try {
            Set<String> groups = selectNames(
                    step,
                    connections.getTopicAdminForSide(context, route.destination()).listConsumerGroups().stream()
                            .map(GroupState::name));
            if (groups.isEmpty()) {
                return new Outcome.Done(List.of("No group has offsets in " + route.destination()));
            }
            LiveTopicLogs source = new LiveTopicLogs(connections.getTopicAdminForSide(context, route.source()));
            Set<String> written = new ContentSampler(
                            route,
                            source,
                            new LiveTopicLogs(connections.getTopicAdminForSide(context, route.destination())))
                    .listTopicsWithOwnRecords(context.notes());
            if (!written.isEmpty()) {
                return new Outcome.Done(List.of(
                        fallback + "their results may be in " + MigrationBlocker.abbreviateList(List.copyOf(written))
                                + " there" + fillSourceOffsets(route, groups, context)));
            }
            Map<String, GroupMove> moves =
                    mover.moveToSource(route, groups, MirrorHistory.listBrokenCopies(source, context.notes()), context);
            Map<String, String> unmoved = selectDetails(moves, move -> move.status() != Status.MOVED);
            if (mayWait && moves.values().stream().anyMatch(move -> move.status() == Status.PENDING)) {
                return Outcome.waiting(
                        "Groups without their offsets in " + route.source() + ": "
                                + GroupWaivers.describeGroups(unmoved),
                        step.apart());
            }
            List<String> evidence = new ArrayList<>(describe(moves, move -> move.status() == Status.MOVED));
            if (!unmoved.isEmpty()) {
                evidence.add(fallback
                        + GroupWaivers.describeGroups(unmoved)
                        + fillSourceOffsets(route, unmoved.keySet(), context));
            }
            return new Outcome.Done(evidence);
        } catch (UnreachableKafkaException | KafkaException e) {
            return mayWait
                    ? Outcome.waiting(String.valueOf(e.getMessage()), step.apart())
                    : new Outcome.Done(List.of(fallback + e.getMessage()));
        }
    }

    /** Returns what the evidence must add, which is empty if no group lacked an offset. */
    private String fillSourceOffsets(MirrorRoute route, Set<String> groups, StepContext context) {
        return describe(mover.fillSourceOffsets(route, groups, context), move -> true).stream()
                .map("; "::concat)
                .collect(Collectors.joining());
    }

    private static Set<String> selectNames(TranslateGroups step, Stream<String> groups) {
        return groups.filter(name -> name.startsWith(step.groupPrefix().orElse("")))
                .collect(Collectors.toSet());
    }

    private static Map<String, String> selectDetails(Map<String, GroupMove> moves, Predicate<GroupMove> filter) {
        return moves.entrySet().stream()
                .filter(move -> filter.test(move.getValue()))
                .collect(Collectors.toMap(
                        Map.Entry::getKey, move -> move.getValue().detail()));
    }

    private static List<String> describe(Map<String, GroupMove> moves, Predicate<GroupMove> filter) {
        return selectDetails(moves, filter).entrySet().stream()
                .map(move -> move.getKey() + ": " + move.getValue())
                .sorted()
                .toList();
    }
}
