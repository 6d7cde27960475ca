package io.convoy.engine.cassandra.rebuild;

import io.convoy.common.base.DeletionProof;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.NodeMetrics;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaAgreement;
import io.convoy.engine.cassandra.ring.SchemaReader;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.Replication;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Deletes a keyspace's data on the nodes of a new datacenter, so that it can be copied again. TRUNCATE would empty all
 * datacenters. The keyspace therefore gives up its new replicas, the new nodes run a cleanup, and it gets the replicas
 * back. Each method does one poll's work, is safe to repeat, and returns what it waits for, or empty once it is done.
 */
final class KeyspaceReset {

    private final CassandraConnections connections;
    private final ClusterConnections clusterConnections;
    private final RebuildDatacenter step;

    /** The cleanups that this process has started, by node address. */
    private final Map<String, Future<Optional<String>>> cleanups;

    KeyspaceReset(
            CassandraConnections connections,
            ClusterConnections clusterConnections,
            RebuildDatacenter step,
            Map<String, Future<Optional<String>>> cleanups) {
        this.connections = connections;
        this.clusterConnections = clusterConnections;
        this.step = step;
        this.cleanups = cleanups;
    }

    /** Removes the new datacenter from the keyspace's replication, and deletes these tables, or all if none is named, on its nodes. */
    Optional<String> withdrawAndClear(String keyspace, List<String> tables, DeletionProof proof) {
        Optional<String> wait = askNewNodes(this::findRunningRebuild)
                .or(() -> changeReplication(keyspace, current -> current.withoutDatacenter(step.datacenter()), proof))
                .or(() -> askNewNodes(address -> clearNode(address, keyspace, tables, proof)));
        if (wait.isEmpty()) {
            cleanups.clear();
        }
        return wait;
    }

    /** Gives the new datacenter at least this many replicas. It keeps any more that an operator has added. */
    Optional<String> restoreReplicas(String keyspace, int replicas) {
        return changeReplication(
                keyspace,
                current -> current.withReplicas(
                        step.datacenter(), Math.max(replicas, current.replicasIn(step.datacenter()))),
                DeletionProof.NONE);
    }

    /** Sets the number of replicas in the new datacenter, and waits until all nodes agree on the schema. */
    private Optional<String> changeReplication(
            String keyspace, UnaryOperator<Replication> change, DeletionProof proof) {
        CqlNode node = clusterConnections.connectToAnyNode();
        Optional<String> disagreement = new SchemaAgreement(connections)
                .findDisagreement(clusterConnections, Ring.of(clusterConnections, node));
        if (disagreement.isPresent()) {
            return disagreement;
        }
        Optional<Replication> current = SchemaReader.readReplication(node, keyspace);
        Optional<Replication> target = current.map(change)
                .filter(replication -> replication.replicasIn(step.datacenter())
                        != current.get().replicasIn(step.datacenter()));
        target.ifPresent(replication -> node.alterReplication(keyspace, current.get(), replication, proof));
        return target.map(replication -> "its replication is changing to " + replication);
    }

    // A stream that ends after the cleanup would bring the deleted rows back once more.
    private Optional<String> findRunningRebuild(String address) {
        return clusterConnections.capabilities(address).readStreams().stream()
                .filter(stream -> stream.isRebuild() && stream.isRunning())
                .findAny()
                .map(stream -> address + " first finishes its current streams");
    }

    private Optional<String> clearNode(String address, String keyspace, List<String> tables, DeletionProof proof) {
        Future<Optional<String>> cleanup = cleanups.computeIfAbsent(address, ignored -> clusterConnections
                .storageService(address)
                .startCleanup(keyspace, tables, step.datacenter(), proof));
        if (!cleanup.isDone()) {
            return Optional.of(address + " is deleting its copy");
        }
        Optional<String> problem = readFailure(cleanup)
                .or(() -> (tables.isEmpty() ? List.of("*") : tables)
                                .stream().allMatch(table -> countFiles(address, keyspace, table) == 0)
                        ? Optional.empty()
                        : Optional.of("data files are left"));
        problem.ifPresent(ignored -> cleanups.remove(address));
        return problem.map(reason -> address + " repeats its cleanup: " + reason);
    }

    private static Optional<String> readFailure(Future<Optional<String>> finishedCleanup) {
        try {
            return finishedCleanup.get();
        } catch (ExecutionException e) {
            return Optional.of(String.valueOf(e.getCause()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("Convoy was interrupted");
        }
    }

    private long countFiles(String address, String keyspace, String table) {
        return NodeMetrics.readSum(
                clusterConnections.jmxNode(address),
                "type=Table,keyspace=" + keyspace + ",scope=" + table + ",name=LiveSSTableCount",
                "Value");
    }

    /** Asks all new nodes in parallel, and returns the first reason to wait. A node that does not answer is one. */
    private Optional<String> askNewNodes(Function<String, Optional<String>> question) {
        List<String> addresses = Ring.of(clusterConnections).peersIn(step.datacenter()).stream()
                .map(Peer::address)
                .toList();
        NodeResponses<Optional<String>> responses = NodeResponses.queryAll(addresses, question, connections.executor());
        return Stream.concat(
                        responses.failures().values().stream(),
                        responses.results().values().stream().flatMap(Optional::stream))
                .findFirst();
    }
}
