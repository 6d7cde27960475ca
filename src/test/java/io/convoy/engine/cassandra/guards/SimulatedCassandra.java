package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.RunId;
import io.convoy.engine.cassandra.baseline.HintLossSnapshot;
import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.baseline.RepairBaseline;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.preflight.WorkRates;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.verify.PullJob;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.RepairKeyspace;
import io.convoy.migration.plan.model.Replication;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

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
    final List<PullJob> pulls = new ArrayList<>();
    final Set<String> truncatedTables = new TreeSet<>();
    int furthestStep;
    long bytesPerNode;
    long gcGraceSeconds = 864_000;

    private final Set<Object> begunWork = new HashSet<>();

    static final class Node {
        final Peer peer;
        final Map<String, Long> abandonedHints = new HashMap<>();
        long coordinatedWrites;
        long startMillis;
        long storageId = 1;
        boolean hasJustStarted;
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
            hasJustStarted = true;
            hintsWritten = 0;
            hintsDelivered = 0;
            abandonedHints.clear();
            coordinatedWrites = 0;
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
        coordinator.coordinatedWrites++;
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
        for (Node node : listLiveNodes(addresses)) {
            if (node.hasJustStarted) {
                node.startMillis = Math.max(node.startMillis + 1, now.toEpochMilli());
                node.hasJustStarted = false;
            }
            counters.put(
                    node.peer.hostId(),
                    new HintLossSnapshot.NodeCounters(
                            node.peer.address(),
                            node.peer.datacenter(),
                            node.startMillis,
                            node.abandonedHints,
                            true,
                            node.hintsWritten - node.hintsDelivered,
                            Optional.of(node.storageId),
                            Optional.of(node.coordinatedWrites)));
        }
        return HintLossSnapshot.of(now, counters, counters.size() == addresses.size());
    }

    /** Takes the reading with which a run begins its record. */
    void beginLossLog(RunNotes notes, Instant now) {
        Cluster cluster = TestClusters.orders();
        Ring ring = readReplicaLayout(cluster).ring();
        LossLog.begin(notes, readHintLossSnapshot(cluster, ring.addresses(), now), ring);
    }

    @Override
    public Set<String> listTruncatedTables(Cluster cluster, String keyspace, List<Peer> nodes, Instant time) {
        return time.equals(Instant.EPOCH) ? truncatedTables : Set.of();
    }

    @Override
    public List<Keyspace> readKeyspaces(Cluster cluster) {
        return keyspaces.keySet().stream()
                .map(name -> new Keyspace(
                        name, replication(name), List.of(new Keyspace.Table("rows", gcGraceSeconds, false, false))))
                .toList();
    }

    @Override
    public long measure(Cluster cluster, List<Peer> nodes, String keyspace, Set<String> tables) {
        return Keyspace.isSystem(keyspace) ? 0 : bytesPerNode;
    }

    @Override
    public List<String> listUndersizedKeyspaces(Cluster cluster, WriteFlow flow, List<String> names) {
        return List.of();
    }

    @Override
    public void restoreThrottle(Cluster cluster) {}

    @Override
    public boolean startTableReset(WriteFlow flow, Keyspace keyspace, List<String> tables, StepContext context) {
        return false;
    }

    @Override
    public boolean mayHaveGateOpened(StepContext context) {
        return true;
    }

    @Override
    public List<PullJob.Result> pollPulls(List<PullJob> jobs, Optional<Long> plannedThrottle, StepContext context) {
        return jobs.stream().map(job -> pollPull(job, context)).toList();
    }

    /** Pulls in the first poll and reports the end in the second, so that a fault can occur in between. */
    private PullJob.Result pollPull(PullJob job, StepContext context) {
        WriteFlow flow = job.flow();
        Object work = List.of(job, context.step());
        if (begunWork.remove(work)) {
            return new PullJob.Result(Optional.empty(), 1, List.of(), Set.of(), Optional.empty());
        }
        Set<String> down = listDownAddresses(List.of(flow.origin(), flow.destination()));
        down.removeAll(job.lostSources());
        if (down.isEmpty()) {
            begunWork.add(work);
            pulls.add(job);
            listWrites(job.keyspace()).stream()
                    .filter(write -> write.holders.contains(flow.origin()))
                    .forEach(write -> write.holders.add(flow.destination()));
        }
        return new PullJob.Result(
                Optional.empty(),
                0,
                down.isEmpty()
                        ? List.of(new Progress.Part(flow.destination(), "repairs", OptionalDouble.empty()))
                        : List.of(),
                down,
                Optional.empty());
    }

    @Override
    public Outcome pollRepair(RepairKeyspace step, StepContext context) {
        if (begunWork.remove(step)) {
            RepairBaseline.recordCompletion(context.notes(), step.keyspace());
            return Outcome.done("repaired");
        }
        if (!listDownAddresses(step.datacenters()).isEmpty()) {
            return Outcome.waiting("nodes are down", Duration.ZERO);
        }
        begunWork.add(step);
        List<String> addresses = readReplicaLayout(context.cluster()).ring().addresses();
        RepairBaseline.recordStart(
                context.notes(), step.keyspace(), readHintLossSnapshot(context.cluster(), addresses, context.now()));
        copyWrites(step.keyspace(), step.datacenters());
        return Outcome.waiting("begun", Duration.ZERO);
    }

    private Set<String> listDownAddresses(List<String> datacenters) {
        return nodes.stream()
                .filter(node -> !node.isUp && datacenters.contains(node.peer.datacenter()))
                .map(node -> node.peer.address())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public int findFurthestStep(RunId run) {
        return furthestStep;
    }

    @Override
    public WorkRates readRates(Cluster cluster, Ring ring) {
        return WorkRates.DEFAULT;
    }
}
