package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.LossEvent;
import io.convoy.engine.cassandra.baseline.Pass;
import io.convoy.engine.cassandra.baseline.PassLog;
import io.convoy.engine.cassandra.baseline.SeenTransactions;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.migration.execution.run.Position;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies the {@link PassRule} to a request's keyspaces, and sizes the passes that are due. An instance serves one poll. */
final class PassPlanner {

    private final GuardClusterAccess clusterAccess;
    private final GuardClusterAccess.ReplicaLayout layout;
    private final Position position;
    private final StepContext context;
    private final LossReader losses;
    private final List<Keyspace> schema;
    private final Map<WriteFlow, Duration> passTimes = new HashMap<>();
    private @Nullable WorkRates rates;

    PassPlanner(
            GuardClusterAccess clusterAccess,
            GuardClusterAccess.ReplicaLayout layout,
            Position position,
            StepContext context,
            LossReader losses) {
        this.clusterAccess = clusterAccess;
        this.layout = layout;
        this.position = position;
        this.context = context;
        this.losses = losses;
        this.schema = clusterAccess.readKeyspaces(context.cluster());
    }

    List<Pass> listDue(PassRequest request, Optional<Instant> stoppedSince) {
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

    /** Estimates the passes that would be due if the clients stopped now. */
    Duration estimateInDowntime(PassRequest request) {
        return estimate(listDue(request, Optional.of(context.now())));
    }

    /** Estimates the due passes that can run while the clients work, and returns empty if there is none. */
    Optional<Duration> estimateDue(PassRequest request) {
        return Optional.of(listDue(request, Optional.empty()))
                .filter(due -> !due.isEmpty())
                .map(this::estimate);
    }

    private WorkRates readRates() {
        if (rates == null) {
            rates = clusterAccess.readRates(context.cluster(), layout.ring());
        }
        return rates;
    }

    private Duration estimate(List<Pass> passes) {
        return passes.stream()
                .map(pass -> readRates().estimatePulls(pass.bytesPerNode()))
                .reduce(Duration.ZERO, Duration::plus);
    }

    private Duration estimateFullPass(PassRequest request) {
        return readRates()
                .estimatePulls(schema.stream()
                        .mapToLong(keyspace -> measure(request, keyspace, Set.of()))
                        .sum());
    }

    private long measure(PassRequest request, Keyspace keyspace, Set<String> tables) {
        return clusterAccess.measure(
                context.cluster(), layout.ring().peersIn(request.flow().origin()), keyspace.name(), tables);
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
                losses.observe(),
                PassLog.load(context.notes(), flow),
                PlanQueries.findPassBudget(position.plan()).orElse(VerifyDatacenter.PASS_BUDGET),
                position.direction() == Direction.FORWARD
                        && position.startedSteps(ProveNoClients.class)
                                .noneMatch(proof -> proof.datacenter().equals(flow.origin())));
    }
}
