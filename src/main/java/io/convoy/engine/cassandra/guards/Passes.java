package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.DurationText;
import io.convoy.engine.cassandra.baseline.FinishedCopies;
import io.convoy.engine.cassandra.baseline.LossEvent;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.baseline.Pass;
import io.convoy.engine.cassandra.baseline.PassLog;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.rebuild.TableReset;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Opens the passes that the {@link PassPlanner} finds due, and has the {@link PassRunner} work on them. An instance serves one poll. */
final class Passes {

    private static final NoteKey<SizeCheck> SIZE_CHECK_KEY = new NoteKey<>("size-check", SizeCheck.class);

    private final GuardClusterAccess clusterAccess;
    private final GuardClusterAccess.ReplicaLayout layout;
    private final Position position;
    private final StepContext context;
    private final LossReader losses;
    private final PassPlanner planner;

    /** The {@link LossLog}'s time when a keyspace's sizes were last read. */
    record SizeCheck(Instant at) {}

    Passes(
            GuardClusterAccess clusterAccess,
            GuardClusterAccess.ReplicaLayout layout,
            Position position,
            StepContext context) {
        this.clusterAccess = clusterAccess;
        this.layout = layout;
        this.position = position;
        this.context = context;
        this.losses = new LossReader(clusterAccess, layout, position, context);
        this.planner = new PassPlanner(clusterAccess, layout, position, context, losses);
    }

    LossReader losses() {
        return losses;
    }

    PassPlanner planner() {
        return planner;
    }

    /** Returns empty once no pass is due. The flows work side by side. */
    Optional<Outcome> advance(List<PassRequest> requests) {
        // Pulls can only begin where an earlier poll has stored their passes.
        List<PassRunner.Work> work =
                requests.stream().flatMap(request -> findWork(request).stream()).toList();
        if (work.isEmpty()) {
            return open(requests);
        }
        return objectToRevival(requests, true)
                .or(() -> Optional.of(new PassRunner(clusterAccess, layout.ring(), position, context).advance(work)));
    }

    boolean isRunning(PassRequest request) {
        return findWork(request).isPresent();
    }

    private Optional<PassRunner.Work> findWork(PassRequest request) {
        PassLog log = PassLog.load(context.notes(), request.flow());
        return planner.listKeyspaces(request).stream()
                .flatMap(keyspace -> log
                        .findLatest(keyspace.name(), any -> true)
                        .filter(pass -> pass.result().isEmpty()
                                && pass.isLast() == request.occasion().haveClientsLeft()
                                && request.occasion().requires(pass.reason())
                                && !isOutdated(pass, request.flow()))
                        .map(pass -> new PassRunner.Work(request, keyspace, pass))
                        .stream())
                .findFirst();
    }

    /** What such a pass has pulled so far may be gone. */
    private boolean isOutdated(Pass pass, WriteFlow flow) {
        return TableReset.listTimes(context.notes(), flow.destination()).entrySet().stream()
                .anyMatch(table -> table.getKey().startsWith(pass.keyspace() + ".")
                        && table.getValue().isAfter(pass.openedAt()));
    }

    private Optional<Outcome> open(List<PassRequest> requests) {
        Optional<Instant> stoppedSince = position.findCurrentStep()
                .filter(step -> step instanceof VerifyDatacenter verify
                        && verify.standstill().orElse(false))
                .map(step -> context.attemptStarted());
        boolean isAnyDue = false;
        for (PassRequest request : requests) {
            checkNewcomers(request);
            List<Pass> due = planner.listDue(request, stoppedSince);
            if (!due.isEmpty()) {
                Optional<Outcome> wait = awaitEndOfRestarts(due);
                if (wait.isPresent()) {
                    return wait;
                }
                isAnyDue = true;
                if (due.stream()
                                .filter(pass -> pass.tables().isEmpty())
                                .map(Pass::keyspace)
                                .collect(Collectors.toSet())
                                .containsAll(FinishedCopies.list(
                                        context.notes(), request.flow().destination()))
                        && position.direction() == Direction.FORWARD) {
                    // This pass covers the origin's hints, whether they arrive or not.
                    losses.observe().settleHints(context.notes(), request.flow().origin()::equals);
                }
                PassLog.load(context.notes(), request.flow()).add(due, context);
            }
        }
        return isAnyDue
                ? Optional.of(Outcome.waiting("A pass begins", Duration.ZERO))
                : objectToRevival(requests, false);
    }

    /** The next restart would outdate a repetition. Clients that are stopped or want to return do not wait for that. */
    private Optional<Outcome> awaitEndOfRestarts(List<Pass> due) {
        boolean canWait = position.direction() == Direction.FORWARD
                && ClientDowntime.findAt(position.plan().steps(), position.step())
                        .filter(downtime -> position.step() > downtime.stop())
                        .isEmpty()
                && due.stream()
                        .allMatch(pass ->
                                pass.reason() == Pass.Reason.TIME_LEFT || pass.reason() == Pass.Reason.TRANSACTIONS);
        return canWait && RollingRestart.of(losses.observe()).isInProgress(context.now())
                ? Optional.of(new Outcome.Waiting(
                        Progress.unmeasured(
                                        "Nodes are restarting one after another. The next pass begins when none has restarted for "
                                                + DurationText.format(RollingRestart.LONGEST_INTERVAL))
                                .withAdvancedAt(context.now()),
                        Duration.ofMinutes(1),
                        true))
                : Optional.empty();
    }

    /** A node with {@code auto_bootstrap: false} joins empty, which no budget excuses. Only a new node makes the sizes worth reading. */
    private void checkNewcomers(PassRequest request) {
        PassRule rule = planner.createRule(request.flow());
        String destination = request.flow().destination();
        NoteKey<SizeCheck> key = SIZE_CHECK_KEY.child(destination);
        List<String> doubted = planner.listKeyspaces(request).stream()
                .filter(keyspace -> rule.listOpenEvents(keyspace).stream()
                        .anyMatch(event -> event.datacenter().equals(destination)
                                && (event.cause() == LossEvent.Cause.LOST_STORAGE
                                        || event.cause() == LossEvent.Cause.NEW_NODE)
                                && event.at()
                                        .isAfter(context.notes()
                                                .find(key.child(keyspace.name()))
                                                .map(SizeCheck::at)
                                                .orElse(Instant.MIN))))
                .map(Keyspace::name)
                .toList();
        if (!doubted.isEmpty()
                && losses.listSilentNodes().stream()
                        .noneMatch(peer -> peer.datacenter().equals(destination))) {
            clusterAccess
                    .listUndersizedKeyspaces(context.cluster(), request.flow(), doubted)
                    .forEach(keyspace -> losses.observe()
                            .record(context.notes(), LossEvent.Cause.INCOMPLETE_COPY, destination, keyspace));
            doubted.forEach(keyspace -> context.notes()
                    .put(key.child(keyspace), new SizeCheck(rule.losses().at())));
        }
    }

    private Optional<Outcome> objectToRevival(List<PassRequest> requests, boolean isPulling) {
        return requests.stream()
                .filter(request -> isPulling || request.occasion().requires(Pass.Reason.FIRST))
                .flatMap(request -> new RevivalCheck(clusterAccess, layout.ring(), request.flow(), context)
                        .check(planner.listKeyspaces(request), isPulling).stream())
                .findFirst();
    }
}
