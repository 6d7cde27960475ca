package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.RunId;
import io.convoy.engine.cassandra.baseline.ComparisonBaselines;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.InMemoryComparisonBaselines;
import io.convoy.engine.cassandra.baseline.RepairBaseline;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A simulated ring in which each datacenter either holds a write or lacks it. It tracks hints and counters as Cassandra
 * does, and performs every deletion without a safety check.
 */
final class SimulatedCassandra implements GuardClusterAccess {

    /** A keyspace whose replicas can miss updates without a hint and without a change in any metric. */
    static final String COUNTERS = "counters";

    final Map<String, Replication> keyspaces = new TreeMap<>();
    final List<Node> nodes = new ArrayList<>();
    final List<Write> writes = new ArrayList<>();
    final ComparisonBaselines baselines = new InMemoryComparisonBaselines();
    int furthestStep;
    private final Map<Step, HintLossSnapshot> begunProofs = new HashMap<>();

    static final class Node {
        final Peer peer;
        final Map<String, Long> abandonedHints = new HashMap<>();
        final Map<String, Long> coordinatedWrites = new HashMap<>();
        final Map<String, Long> hintsForAbsentNodes = new HashMap<>();
        long restartCount;
        long hintsWritten;
        long hintsDelivered;
        boolean isUp = true;
        boolean isBroken;
        boolean isDeleted;

        Node(String address, String datacenter) {
            peer = new Peer(
                    address, new Endpoint(address, 9042), "host-" + address, datacenter, "r1", "5.0.9", "v1", 16);
        }

        void restart() {
            restartCount++;
            hintsWritten = 0;
            hintsDelivered = 0;
            abandonedHints.clear();
            hintsForAbsentNodes.clear();
            coordinatedWrites.clear();
            isUp = true;
        }
    }

    /** A write that the cluster has acknowledged. */
    static final class Write {
        final String keyspace;
        final Node coordinator;
        final Set<String> holders = new TreeSet<>();
        final Set<String> hintedFor = new TreeSet<>();
        boolean isHintListed;
        /** Whether the write is missing on the only replica that a change of replication strategy keeps. */
        boolean isUnrepaired;
        /** The datacenter or strategy whose removal deleted the write's last copy; empty while a copy exists. */
        String lostWith = "";

        Write(String keyspace, Node coordinator) {
            this.keyspace = keyspace;
            this.coordinator = coordinator;
        }
    }

    List<Node> listNodes(String datacenter) {
        return nodes.stream()
                .filter(node -> node.peer.datacenter().equals(datacenter))
                .toList();
    }

    List<String> listReplicatingDatacenters(String keyspace) {
        return nodes.stream()
                .filter(node -> !node.isDeleted)
                .map(node -> node.peer.datacenter())
                .distinct()
                .filter(datacenter -> replication(keyspace).replicasIn(datacenter) > 0)
                .toList();
    }

    Replication replication(String keyspace) {
        return Objects.requireNonNull(keyspaces.get(keyspace));
    }

    /** Acknowledges a write that has reached the coordinator's datacenter only. */
    Write write(String keyspace, Node coordinator) {
        Write write = new Write(keyspace, coordinator);
        write.holders.add(coordinator.peer.datacenter());
        coordinator.coordinatedWrites.merge(
                HintLossSnapshot.writesKey(coordinator.peer.datacenter(), keyspace), 1L, Long::sum);
        writes.add(write);
        return write;
    }

    void alterReplication(String keyspace, Replication newReplication, boolean movesReplicas) {
        Replication oldReplication = replication(keyspace);
        keyspaces.put(keyspace, newReplication);
        for (Write write : listWrites(keyspace)) {
            if (!oldReplication.isPerDatacenter() && movesReplicas && write.isUnrepaired) {
                write.holders.clear();
                write.lostWith = Replication.SIMPLE;
            } else if (oldReplication.isPerDatacenter() && newReplication.isPerDatacenter()) {
                List.copyOf(write.holders).stream()
                        .filter(holder -> newReplication.replicasIn(holder) == 0)
                        .forEach(holder -> dropCopy(write, holder));
            }
        }
    }

    void deleteData(String datacenter) {
        listNodes(datacenter).forEach(node -> {
            node.isUp = false;
            node.isDeleted = true;
        });
        writes.forEach(write -> dropCopy(write, datacenter));
    }

    private static void dropCopy(Write write, String datacenter) {
        if (write.holders.remove(datacenter) && write.holders.isEmpty()) {
            write.lostWith = datacenter;
        }
    }

    private List<Write> listWrites(String keyspace) {
        return writes.stream()
                .filter(write -> write.keyspace.equals(keyspace) && !write.holders.isEmpty())
                .toList();
    }

    /** Copies the keyspace's writes between the given datacenters, as far as they replicate the keyspace. */
    void copyWrites(String keyspace, Collection<String> datacenters) {
        for (Write write : listWrites(keyspace)) {
            write.isUnrepaired = false;
            if (!Collections.disjoint(write.holders, datacenters)) {
                listReplicatingDatacenters(keyspace).stream()
                        .filter(datacenters::contains)
                        .forEach(write.holders::add);
            }
        }
    }

    void deliverHints() {
        for (Write write : writes) {
            if (write.coordinator.isUp && !write.holders.isEmpty()) {
                listReplicatingDatacenters(write.keyspace).stream()
                        .filter(write.hintedFor::contains)
                        .forEach(write.holders::add);
                write.coordinator.hintsDelivered += write.hintedFor.size();
                write.hintedFor.clear();
            }
        }
    }

    @Override
    public ReplicaLayout readReplicaLayout(Cluster cluster) {
        return new ReplicaLayout(
                new Ring(
                        "orders",
                        "Murmur3Partitioner",
                        nodes.stream().map(node -> node.peer).toList(),
                        ""),
                Map.copyOf(keyspaces));
    }

    @Override
    public List<Peer> listDownNodes(Cluster cluster, Ring ring) {
        return nodes.stream().filter(node -> !node.isUp).map(node -> node.peer).toList();
    }

    /** Returns the hints of the live nodes. A new hint is listed only from the second read onwards. */
    @Override
    public Map<String, NodeHints> readHints(Cluster cluster, String datacenter, List<String> addresses) {
        Map<String, NodeHints> hints = new TreeMap<>();
        for (Node node : listLiveNodes(addresses)) {
            Set<String> pendingReplicas = new TreeSet<>();
            for (Write write : writes.stream()
                    .filter(candidate -> candidate.coordinator.equals(node))
                    .toList()) {
                if (write.isHintListed) {
                    write.hintedFor.forEach(hintedDatacenter -> listNodes(hintedDatacenter)
                            .forEach(replica -> pendingReplicas.add(replica.peer.address())));
                }
                write.isHintListed = true;
            }
            hints.put(node.peer.address(), new NodeHints(pendingReplicas, node.hintsWritten));
        }
        return hints;
    }

    private List<Node> listLiveNodes(List<String> addresses) {
        return nodes.stream()
                .filter(node -> node.isUp && addresses.contains(node.peer.address()))
                .toList();
    }

    @Override
    public HintLossSnapshot readHintLossSnapshot(Cluster cluster, List<String> addresses, Instant now) {
        Map<String, HintLossSnapshot.NodeCounters> counters = new HashMap<>();
        Map<String, Long> coordinatedWrites = new HashMap<>();
        for (Node node : listLiveNodes(addresses)) {
            counters.put(
                    node.peer.hostId(),
                    new HintLossSnapshot.NodeCounters(
                            node.peer.address(),
                            node.peer.datacenter(),
                            node.restartCount,
                            node.abandonedHints,
                            true,
                            node.hintsWritten - node.hintsDelivered,
                            Optional.of(1L),
                            Optional.of(node.coordinatedWrites.values().stream().reduce(0L, Long::sum)),
                            Optional.of(node.hintsForAbsentNodes)));
            node.coordinatedWrites.forEach((key, count) -> coordinatedWrites.merge(key, count, Long::sum));
        }
        return HintLossSnapshot.of(now, counters, coordinatedWrites, counters.size() == addresses.size());
    }

    @Override
    public boolean hasTruncatedTable(Cluster cluster, String keyspace, List<Peer> nodes) {
        return false;
    }

    @Override
    public boolean canMissWritesUndetected(Cluster cluster, String keyspace) {
        return keyspace.equals(COUNTERS);
    }

    /**
     * Compares the data in the first poll and reports the result in the second, so that a fault can occur in between.
     */
    @Override
    public Outcome pollComparison(VerifyDatacenter step, StepContext context) {
        HintLossSnapshot baseline = begunProofs.remove(step);
        if (baseline != null) {
            baselines.saveBaseline(context.cluster().name(), step.datacenter(), Set.copyOf(step.keyspaces()), baseline);
            UnprovenRanges.find(context.notes())
                    .orElseThrow()
                    .recordFullComparison(WriteFlow.of(step, context.direction()), step.keyspaces(), baseline.at());
            return Outcome.done("equal");
        }
        boolean differs = step.keyspaces().stream()
                .flatMap(keyspace -> listWrites(keyspace).stream())
                .anyMatch(write -> write.holders.contains(step.source()) != write.holders.contains(step.datacenter()));
        return differs
                ? Outcome.retry("rows differ")
                : beginProof(step, List.of(step.source(), step.datacenter()), context);
    }

    @Override
    public Outcome pollRepair(RepairKeyspace step, StepContext context) {
        if (begunProofs.remove(step) != null) {
            RepairBaseline.recordCompletion(context.notes(), step.keyspace());
            return Outcome.done("repaired");
        }
        Outcome outcome = beginProof(step, step.datacenters(), context);
        Optional.ofNullable(begunProofs.get(step)).ifPresent(snapshot -> {
            RepairBaseline.recordStart(context.notes(), step.keyspace(), snapshot);
            copyWrites(step.keyspace(), step.datacenters());
        });
        return outcome;
    }

    private Outcome beginProof(Step step, List<String> datacenters, StepContext context) {
        if (datacenters.stream()
                .flatMap(datacenter -> listNodes(datacenter).stream())
                .anyMatch(node -> !node.isUp)) {
            return Outcome.waiting("nodes are down", Duration.ZERO);
        }
        Ring ring = readReplicaLayout(context.cluster()).ring();
        HintLossSnapshot reading = readHintLossSnapshot(context.cluster(), ring.addresses(), context.now());
        begunProofs.put(
                step,
                reading.withTime(
                        UnprovenRanges.observe(context.notes(), reading, ring).observedAt()));
        return Outcome.waiting("begun", Duration.ZERO);
    }

    @Override
    public int findFurthestStep(RunId run) {
        return furthestStep;
    }
}
