package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.OpenLosses;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.StepRole;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The move of clients between two datacenters to which a client gate belongs.
 *
 * @param comparison the plan's next comparison after the gate, which names the datacenters and the planned keyspaces
 */
public record ClientCutover(VerifyDatacenter comparison, boolean isRollback) {

    static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    /** Returns the cutover of the current gate, or empty if the plan does not move a Cassandra datacenter. */
    public static Optional<ClientCutover> find(Position position) {
        return position.plan().steps().stream()
                .skip(position.step())
                // An amendment's comparison names only its own keyspaces, and may be that of another datacenter.
                .filter(step -> step.apply() instanceof VerifyDatacenter && !StepRole.IN_AMENDMENT.matches(step))
                .map(step -> (VerifyDatacenter) step.apply())
                .findFirst()
                .map(comparison -> new ClientCutover(comparison, position.direction() == Direction.BACK));
    }

    /** Returns the datacenter that the clients leave. */
    public String origin() {
        return isRollback ? comparison.datacenter() : comparison.source();
    }

    /** Returns the datacenter to which the clients are sent. */
    public String destination() {
        return isRollback ? comparison.source() : comparison.datacenter();
    }

    /** Adds the keyspaces that both datacenters have got since the comparison was planned or made, unless they are waived. */
    ClientCutover withLateKeyspaces(GuardClusterAccess.ReplicaLayout layout, StepContext context) {
        Stream<String> shared = layout.keyspaces().keySet().stream()
                .filter(keyspace -> !comparison.keyspaces().contains(keyspace)
                        && !isManaged(keyspace, context)
                        && layout.countReplicas(keyspace, origin()) > 0
                        && layout.countReplicas(keyspace, destination()) > 0
                        && !StepObjections.isWaived(context, "keyspace:" + keyspace))
                .sorted();
        return new ClientCutover(
                comparison.withKeyspaces(
                        Stream.concat(comparison.keyspaces().stream(), shared).toList()),
                isRollback);
    }

    /** Returns whether Cassandra or K8ssandra, and no application, owns the keyspace. */
    static boolean isManaged(String keyspace, StepContext context) {
        return Keyspace.isSystem(keyspace)
                || (context.cluster().movesToKubernetes() && Keyspace.isManagedByK8ssandra(keyspace));
    }

    OpenLosses findDueLosses(UnprovenRanges unproven, GuardClusterAccess.ReplicaLayout layout) {
        return findLosses(unproven, layout).selectDueForClients(unproven.isSmallCluster());
    }

    OpenLosses findLosses(UnprovenRanges unproven, GuardClusterAccess.ReplicaLayout layout) {
        List<String> keyspaces = comparison().keyspaces();
        Set<Integer> replicas = keyspaces.stream()
                .filter(layout.keyspaces()::containsKey)
                .map(keyspace -> layout.countReplicas(keyspace, destination()))
                .collect(Collectors.toSet());
        return unproven.findLosses(
                new WriteFlow(origin(), destination()), keyspaces, replicas, UnprovenRanges.Purpose.CLIENTS);
    }

    /**
     * Starts or advances a comparison of the two datacenters, and returns empty once it has found them equal.
     *
     * @param isFull whether to ignore earlier comparisons, rather than to compare only what may have been missed since
     * @param reason why the comparison is needed, as a sentence without its full stop
     */
    Optional<Outcome> compare(
            List<String> keyspaces,
            boolean isFull,
            String reason,
            GuardClusterAccess clusterAccess,
            StepContext context) {
        // The gate's answer is about clients. The comparison would take it as consent to skip rows.
        Outcome outcome = clusterAccess.pollComparison(
                new VerifyDatacenter(
                        comparison.datacenter(),
                        comparison.source(),
                        keyspaces,
                        comparison.percent(),
                        Optional.of(!isFull)),
                context.withoutConfirmation());
        if (outcome instanceof Outcome.Waiting waiting) {
            return Optional.of(waiting.withProgress(
                    waiting.progress().prependDetail(reason + ", so the datacenters are compared")));
        }
        if (outcome instanceof Outcome.Failed failed) {
            return Optional.of(
                    new Outcome.Blocked(failed.condition().withText(reason + ". " + failed.reason()), POLL_INTERVAL));
        }
        List<StepObjection> tables = StepObjections.listIn(outcome);
        if (!tables.isEmpty()) {
            return StepObjections.raise(
                            CassandraCode.TABLES_UNCOMPARABLE,
                            context,
                            reason + ", and some tables cannot be compared. Convoy keeps trying",
                            tables,
                            POLL_INTERVAL)
                    .or(() -> Optional.of(outcome));
        }
        return outcome instanceof Outcome.Done ? Optional.empty() : Optional.of(outcome);
    }
}
