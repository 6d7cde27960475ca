package io.convoy.engine.cassandra.planning;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.model.ClientConsistencyUsage;
import io.convoy.engine.cassandra.model.KnownTools;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.preflight.ClientChecks;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.CheckConsistency;
import io.convoy.migration.plan.model.Finding;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Samples the clients' requests twice, and stops the run if their consistency levels or lightweight transactions make
 * the cutover unsafe.
 *
 * <p>The cutover is the move of the clients to the new datacenter. Lightweight transactions are safe only if all
 * clients move together ({@code allAtOnce}). Otherwise each keyspace with transactions stops the run until the operator
 * waives it, which excludes it from the check.
 */
@Singleton
final class CheckConsistencyHandler implements StatelessHandler<CheckConsistency> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    private static final String UNKNOWN_WRITES =
            "Cassandra 3.11 does not count writes by table. Writes at ONE were not checked, and the writes"
                    + " of Cassandra and of tools were estimated from those that each node applied as a replica";

    private final CassandraConnections connections;
    private final KnownTools tools;

    CheckConsistencyHandler(CassandraConnections connections, KnownTools tools) {
        this.connections = connections;
        this.tools = tools;
    }

    @Override
    public Outcome advance(CheckConsistency step, StepContext context) {
        ClusterConnections clusterConnections = connections.forCluster(context.cluster());
        Ring ring = Ring.of(clusterConnections);
        Outcome outcome = evaluateUsage(
                step,
                ring.addresses(),
                clusterConnections
                        .sampleClientUsage(ring.addresses(), connections.executor())
                        .excludingTools(tools),
                context);
        if (outcome instanceof Outcome.Done done
                && ring.addresses().stream()
                        .anyMatch(address ->
                                !clusterConnections.capabilities(address).has(NodeFeature.WRITES_BY_TABLE))) {
            return new Outcome.Done(Stream.concat(done.evidence().stream(), Stream.of(UNKNOWN_WRITES))
                    .toList());
        }
        return outcome;
    }

    static Outcome evaluateUsage(
            CheckConsistency step, Collection<String> nodes, ClientConsistencyUsage clientUsage, StepContext context) {
        if (!clientUsage.isKnown()) {
            return Outcome.waiting("Client requests were counted once; the second count follows", POLL_INTERVAL);
        }
        Optional<Outcome> transactionObjection =
                step.allAtOnce() ? Optional.empty() : objectToTransactions(clientUsage, context);
        if (transactionObjection.isPresent()) {
            return transactionObjection.get();
        }
        List<Finding> findings = ClientChecks.checkCrossDatacenterLevels(clientUsage, step.datacenter())
                .toList();
        String blockers = findings.stream()
                .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .map(PreflightHandler::describeFinding)
                .collect(Collectors.joining(" "));
        if (!blockers.isEmpty()) {
            return new Outcome.Blocked(RunCode.PREFLIGHT_BLOCKED, blockers, POLL_INTERVAL);
        }
        List<String> unsampledNodes = nodes.stream()
                .filter(node -> !clientUsage.recentCounts().containsKey(node))
                .toList();
        if (!unsampledNodes.isEmpty()) {
            return Outcome.waiting(
                    "Waits for the request counters of " + String.join(", ", unsampledNodes)
                            + ", which have not been read twice",
                    POLL_INTERVAL);
        }
        context.notes().putMeasurement("clients/transactions", measureTransactions(clientUsage, context));
        return toDoneOutcome(clientUsage, findings);
    }

    private static Optional<Outcome> objectToTransactions(ClientConsistencyUsage clientUsage, StepContext context) {
        return StepObjections.raise(
                CassandraCode.TRANSACTIONS_IN_USE,
                context,
                "Clients have used lightweight transactions, but this plan moves clients one by one: with one IF NOT EXISTS in each"
                        + " datacenter, both may succeed. Waive a keyspace whose transactions never run in both at the same time."
                        + " Otherwise roll back and plan again; the new plan moves all clients at once",
                clientUsage.transactionKeyspaces().stream()
                        .map(keyspace -> StepObjection.waivable(
                                "transactions",
                                keyspace,
                                "Its replicas have counted "
                                        + Plurals.format(
                                                clientUsage.preparesByKeyspace().getOrDefault(keyspace, 0L),
                                                "Paxos round")
                                        + " since they were started."))
                        .toList(),
                POLL_INTERVAL);
    }

    private static Measurement measureTransactions(ClientConsistencyUsage clientUsage, StepContext context) {
        List<List<String>> rows = new ArrayList<>();
        clientUsage.preparesByKeyspace().forEach((keyspace, count) -> {
            String treatment = StepObjections.isWaived(context, "transactions:" + keyspace) ? "waived" : "counted";
            rows.add(List.of(
                    keyspace,
                    count.toString(),
                    clientUsage.tools().isUserKeyspace(keyspace) ? treatment : "a tool's; left out"));
        });
        return new Measurement(
                "Lightweight transactions before the cutover",
                context.now(),
                "CasPrepareLatency of each keyspace, summed over "
                        + Plurals.format(clientUsage.totalCounts().size(), "node")
                        + ". A keyspace without any is not listed.",
                List.of("Keyspace", "Paxos rounds", "Treatment"),
                rows,
                List.of(
                        "Transactions before a node's last start, and those that begin after this check, are not seen."));
    }

    private static Outcome toDoneOutcome(ClientConsistencyUsage clientUsage, List<Finding> findings) {
        String summary = "The request counters of "
                + Plurals.format(clientUsage.recentCounts().size(), "node") + ", read twice "
                + clientUsage.interval().toSeconds()
                + " s apart, show no more requests at QUORUM, SERIAL or ALL than Cassandra itself and tools explain";
        return findings.isEmpty()
                ? Outcome.done(summary)
                : Outcome.done(
                        summary,
                        findings.stream().map(PreflightHandler::describeFinding).collect(Collectors.joining(" ")));
    }
}
