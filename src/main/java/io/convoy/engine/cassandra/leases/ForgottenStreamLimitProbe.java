package io.convoy.engine.cassandra.leases;

import io.convoy.common.base.Texts;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.ForgottenLeaseProbe;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.plan.model.CassandraStep;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Detects stream limits that were changed after the backup. The new nodes have inherited the old nodes' limits, and a rebuild
 * throttles only its source, so they still show the original values.
 */
@Singleton
final class ForgottenStreamLimitProbe implements ForgottenLeaseProbe {

    private final Leases leases;
    private final CassandraConnections connections;

    ForgottenStreamLimitProbe(Leases leases, CassandraConnections connections) {
        this.leases = leases;
        this.connections = connections;
    }

    @Override
    public List<String> describeForgottenLeases(Cluster cluster, Position position) {
        return position.allSteps(CassandraStep.RebuildDatacenter.class)
                .flatMap(CassandraStep.RebuildDatacenter::split)
                .flatMap(step -> compareSides(cluster, step).stream())
                .distinct()
                .toList();
    }

    @Override
    public List<String> listUnreadNodes(Cluster cluster, Position position) {
        List<String> recorded =
                leases.listLeases(cluster.name()).stream().map(Lease::location).toList();
        return position.remainingSteps(CassandraStep.RebuildDatacenter.class)
                .flatMap(CassandraStep.RebuildDatacenter::split)
                .flatMap(step -> listUnreadNodes(cluster, step))
                .filter(node -> !recorded.contains(node))
                .toList();
    }

    /** One new node is enough to tell the original values. */
    private Stream<String> listUnreadNodes(Cluster cluster, CassandraStep.RebuildDatacenter step) {
        NodeResponses<Map<String, Double>> inherited = readLimits(cluster, step.datacenter());
        return (inherited.results().isEmpty() ? inherited : readLimits(cluster, step.source()))
                .failures().keySet().stream();
    }

    private Optional<String> compareSides(Cluster cluster, CassandraStep.RebuildDatacenter step) {
        List<Lease> recorded = leases.listLeases(cluster.name());
        Collection<Map<String, Double>> inherited =
                readLimits(cluster, step.datacenter()).results().values();
        if (inherited.isEmpty()) {
            return Optional.empty();
        }
        Set<String> changed = new TreeSet<>();
        readLimits(cluster, step.source()).results().forEach((node, limits) -> {
            Map<String, Double> unrecorded = new HashMap<>(limits);
            recorded.stream()
                    .filter(lease -> lease.location().equals(node))
                    .forEach(lease -> unrecorded.remove(lease.setting()));
            if (inherited.stream().noneMatch(originals -> areAmong(unrecorded, originals))) {
                changed.add(node);
            }
        });
        return changed.isEmpty()
                ? Optional.empty()
                : Optional.of("Reset the stream limits of " + Texts.abbreviateList(List.copyOf(changed), 20)
                        + " to those of cassandra.yaml, with nodetool setstreamthroughput and setinterdcstreamthroughput (from 4.1 also with -e), because they differ from those in "
                        + step.datacenter());
    }

    /** The limits are rounded, because the default is 23.84 MiB/s before Cassandra 4.1, and 24 since. */
    private static boolean areAmong(Map<String, Double> limits, Map<String, Double> originals) {
        return limits.entrySet().stream()
                .allMatch(limit -> Math.round(limit.getValue())
                        == Math.round(originals.getOrDefault(limit.getKey(), limit.getValue())));
    }

    private NodeResponses<Map<String, Double>> readLimits(Cluster cluster, String datacenter) {
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        return NodeResponses.queryAll(
                Ring.of(clusterConnections).peersIn(datacenter).stream()
                        .map(Peer::address)
                        .toList(),
                node -> new NodeStreamLimits(clusterConnections, node).readLimits(),
                connections.executor());
    }
}
