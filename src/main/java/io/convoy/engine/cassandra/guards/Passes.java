package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.DurationText;
import io.convoy.engine.cassandra.baseline.FinishedCopies;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.LossEvent;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.baseline.Pass;
import io.convoy.engine.cassandra.baseline.PassLog;
import io.convoy.engine.cassandra.baseline.SeenTransactions;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.engine.cassandra.rebuild.TableReset;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.ProveNoClients;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Opens the passes that the {@link PassRule} calls for, and has the {@link PassRunner} work on them. An instance serves one poll. */
final class Passes {

    private static final NoteKey<SizeCheck> SIZE_CHECK_KEY = new NoteKey<>("size-check", SizeCheck.class);

    private final GuardClusterAccess clusterAccess;
    private final GuardClusterAccess.ReplicaLayout layout;
    private final Position position;
    private final StepContext context;
    private final List<Keyspace> schema;
    private final Map<WriteFlow, Duration> passTimes = new HashMap<>();
    private @Nullable HintLossSnapshot reading;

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
        this.schema = clusterAccess.readKeyspaces(context.cluster());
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
        return listKeyspaces(request).stream()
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
        return RestoredRecord.invalidates(pass.openedAt(), context.notes())
                || TableReset.listTimes(context.notes(), flow.destination()).entrySet().stream()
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
            List<Pass> due = listDue(request, stoppedSince);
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
                    observe().settleHints(context.notes(), request.flow().origin()::equals);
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
        return canWait && RollingRestart.of(observe()).isInProgress(context.now())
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
        PassRule rule = createRule(request.flow());
        String destination = request.flow().destination();
        NoteKey<SizeCheck> key = SIZE_CHECK_KEY.child(destination);
        List<String> doubted = listKeyspaces(request).stream()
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
                && listSilentNodes().stream()
                        .noneMatch(peer -> peer.datacenter().equals(destination))) {
            clusterAccess
                    .listUndersizedKeyspaces(context.cluster(), request.flow(), doubted)
                    .forEach(keyspace ->
                            observe().record(context.notes(), LossEvent.Cause.INCOMPLETE_COPY, destination, keyspace));
            doubted.forEach(keyspace -> context.notes()
                    .put(key.child(keyspace), new SizeCheck(rule.losses().at())));
        }
    }

    /** Estimates the passes that would be due if the clients stopped now. */
    Duration estimateInDowntime(PassRequest request) {
        return estimate(listDue(request, Optional.of(context.now())));
    }

    /** Estimates the due passes that can run while the clients work, and returns empty if there is none. */
    Optional<Duration> estimateDue(PassRequest request) {
        return Optional.of(listDue(request, Optional.empty()))
                .filter(due -> !due.isEmpty())
                .map(Passes::estimate);
    }

    private static Duration estimate(List<Pass> passes) {
        return passes.stream()
                .map(pass -> WorkRates.DEFAULT.estimatePulls(pass.bytesPerNode()))
                .reduce(Duration.ZERO, Duration::plus);
    }

    private List<Pass> listDue(PassRequest request, Optional<Instant> stoppedSince) {
        PassRule rule = createRule(request.flow());

        // A pass for transactions is worth only as much as it is recent, so their own gate and downtime run it.
        boolean isLeftToGate = position.findCurrentStep()
                .filter(step -> step instanceof VerifyDatacenter verify
                        && !verify.standstill().orElse(false))
                .isPresent();
        List<Pass> due = new ArrayList<>();
        for (Keyspace keyspace : listKeyspaces(request)) {
            Set<String> transactionTables =
                    isLeftToGate ? Set.of() : SeenTransactions.listIn(context.notes(), keyspace);
            rule.decide(keyspace, request.occasion(), transactionTables, stoppedSince)
                    .ifPresent(reason -> {
                        Set<String> tables = reason == Pass.Reason.TRANSACTIONS ? transactionTables : Set.of();
                        due.add(new Pass(
                                keyspace.name(),
                                request.occasion().haveClientsLeft(),
                                reason,
                                LossEvent.describe(rule.listOpenEvents(keyspace)),
                                tables,
                                rule.needsAllSources(
                                        keyspace,
                                        () -> passTimes.computeIfAbsent(
                                                request.flow(), flow -> estimateFullPass(request))),
                                measure(request, keyspace, tables),
                                rule.losses().at(),
                                Optional.empty()));
                    });
        }
        return due;
    }

    private Duration estimateFullPass(PassRequest request) {
        return WorkRates.DEFAULT.estimatePulls(schema.stream()
                .mapToLong(keyspace -> measure(request, keyspace, Set.of()))
                .sum());
    }

    private long measure(PassRequest request, Keyspace keyspace, Set<String> tables) {
        return clusterAccess.measure(
                context.cluster(), layout.ring().peersIn(request.flow().origin()), keyspace.name(), tables);
    }

    private Optional<Outcome> objectToRevival(List<PassRequest> requests, boolean isPulling) {
        return requests.stream()
                .filter(request -> isPulling || request.occasion().requires(Pass.Reason.FIRST))
                .flatMap(request -> new RevivalCheck(clusterAccess, layout.ring(), request.flow(), context)
                        .check(listKeyspaces(request), isPulling).stream())
                .findFirst();
    }

    /** Lists the requested keyspaces that both sides replicate. Those whose tombstones are purged soonest come first. */
    List<Keyspace> listKeyspaces(PassRequest request) {
        List<String> names = request.keyspaces().stream()
                .filter(name -> Stream.of(
                                request.flow().origin(), request.flow().destination())
                        .allMatch(datacenter ->
                                layout.countReplicas(name, datacenter) > 0 && layout.hasNodes(datacenter)))
                .distinct()
                .toList();
        List<Keyspace> keyspaces = schema.stream()
                .filter(keyspace -> names.contains(keyspace.name()))
                .sorted(Comparator.comparingLong(keyspace -> keyspace.tables().stream()
                        .mapToLong(Keyspace.Table::gcGraceSeconds)
                        .min()
                        .orElse(0)))
                .toList();
        if (keyspaces.size() < names.size()) {
            throw new UnreachableException("The nodes do not agree on which keyspaces exist");
        }
        return keyspaces;
    }

    /** Describes the events that no pass has made up for, in clauses that begin in lower case. */
    Optional<String> describeOpenEvents(PassRequest request) {
        PassRule rule = createRule(request.flow());
        return Optional.of(LossEvent.describe(listKeyspaces(request).stream()
                        .flatMap(keyspace -> rule.listOpenEvents(keyspace).stream())
                        .toList()))
                .filter(text -> !text.isEmpty());
    }

    PassRule createRule(WriteFlow flow) {
        return new PassRule(
                observe(),
                PassLog.load(context.notes(), flow),
                PlanQueries.findPassBudget(position.plan()).orElse(VerifyDatacenter.PASS_BUDGET),
                RestoredRecord.findTime(context.notes()),
                position.direction() == Direction.FORWARD
                        && position.startedSteps(ProveNoClients.class)
                                .noneMatch(proof -> proof.datacenter().equals(flow.origin())));
    }

    /** Returns whether a rollback's clients can return without a pass, because the origin has counted none of their writes. */
    boolean isOriginUnused(PassRequest request) {
        String origin = request.flow().origin();
        return position.direction() == Direction.BACK
                && !observe().hasWrittenAfter(origin, Instant.MIN)
                && !listSilentNodes().containsAll(layout.ring().peersIn(origin))
                && !observe()
                        .hasQuorumFailed(origin, layout.ring().peersIn(origin).size());
    }

    /**
     * Returns whether a rollback can withdraw the origin without a pass. Once a gate may have opened, that takes counters
     * that no restart has reset. The destination must also have kept its own writes.
     */
    boolean hasOriginNeverBeenUsed(PassRequest request) {
        WriteFlow flow = request.flow();
        LossLog log = observe();
        boolean areCountsWhole = log.events().stream().noneMatch(event -> event.cause() == LossEvent.Cause.UNRECORDED)
                && log.streamFailures().noneMatch(event -> event.datacenter().equals(flow.origin()));
        return position.direction() == Direction.BACK
                && !log.hasWrittenAfter(flow.origin(), Instant.MIN)
                && (areCountsWhole || !clusterAccess.mayHaveGateOpened(context))
                && request.keyspaces().stream()
                        .noneMatch(keyspace -> log.hasQuorumFailed(
                                flow.destination(), layout.countReplicas(keyspace, flow.destination())));
    }

    /** Returns the log with this poll's reading. */
    LossLog observe() {
        read();
        return LossLog.find(context.notes()).orElseThrow();
    }

    List<Peer> listSilentNodes() {
        return layout.ring().peers().stream()
                .filter(peer -> !read().hasNode(peer.hostId()))
                .toList();
    }

    private HintLossSnapshot read() {
        if (reading == null) {
            reading = clusterAccess.readHintLossSnapshot(
                    context.cluster(), layout.ring().addresses(), context.now());
            LossLog.observe(context.notes(), reading, layout.ring());
        }
        return reading;
    }
}
