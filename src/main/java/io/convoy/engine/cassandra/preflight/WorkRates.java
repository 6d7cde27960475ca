package io.convoy.engine.cassandra.preflight;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.DurationText;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.inventory.model.Datacenter;
import io.convoy.migration.plan.model.DataWork;
import io.convoy.migration.plan.model.PlannedNode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The expected speeds of a Cassandra cluster, from which plans estimate their durations. Data sizes are first rounded
 * up, so that the plan of a cluster in use does not change from day to day.
 *
 * @param streamingRate the bytes per second that one node sends to rebuilding nodes, used if the cluster reports no
 *     limit
 * @param validationRate the bytes per second that one node reads to build Merkle trees for a repair or a verification
 * @param schemaChange the time until all nodes agree on one schema change
 * @param nodeStart the time from requesting a new node until its process runs
 * @param nodeJoin the time that one node takes to join the ring
 * @param nodeLeave the time that one node takes to leave the ring once it holds no replicas
 */
public record WorkRates(
        ByteSize streamingRate,
        ByteSize validationRate,
        Duration schemaChange,
        Duration nodeStart,
        Duration nodeJoin,
        Duration nodeLeave) {

    /**
     * The default rates. Streaming uses Cassandra's default limit between datacenters (24 MiB/s, {@code
     * inter_dc_stream_throughput_outbound}). The other values were measured on small nodes and rounded up.
     */
    public static final WorkRates DEFAULT = new WorkRates(
            DataWork.REBUILD.defaultRate(),
            DataWork.PASS.defaultRate(),
            Duration.ofSeconds(5),
            Duration.ofMinutes(2),
            Duration.ofSeconds(30),
            Duration.ofMinutes(1));

    /** The minimum estimated duration of a rebuild, and of an SSTable checksum check. */
    private static final Duration MIN_REBUILD_DURATION = Duration.ofSeconds(10);

    private static final Duration MIN_COMPARISON_DURATION = Duration.ofSeconds(30);

    /** Above this size of a node, rounding up to a power of two would add hours to a step. */
    private static final long LARGE_NODE_BYTES = 64L << 30;

    private static final int SIZES_PER_DOUBLING = 8;

    /** The time for one range of one table, as measured on 5.0.9. */
    private static final Duration PAXOS_CLEANUP_TIME = Duration.ofMillis(20);

    /** A coordinator runs three commands of 256 trees about every three seconds. */
    private static final int EMPTY_TREES_PER_MINUTE = 256 * 60;

    /** Estimates the time to rebuild all new nodes at once. */
    public Duration estimateRebuild(DatacenterMigration migration) {
        return roundLongDuration(
                estimateStreaming(bytesPerSourceNode(migration), Optional.of(sendRatePerNode(migration)))
                        .plus(estimatePaxosRepairs(migration)));
    }

    /** Estimates the streaming of some keyspaces, whose size on one source node is known. */
    public Duration estimateStreaming(long bytesPerNode, Optional<ByteSize> throttle) {
        return roundLongDuration(
                max(MIN_REBUILD_DURATION, computeTransferTime(bytesPerNode, throttle.orElse(streamingRate))));
    }

    /**
     * Estimates the repair with which a new node begins the rebuild of a keyspace under Paxos v2.
     *
     * @param ringTokens the tokens of all datacenters, each of which ends a range
     * @param replicas the keyspace's replication factor among the new nodes
     */
    public static Duration estimatePaxosRepair(Keyspace keyspace, long ringTokens, int replicas, int newNodes) {
        return keyspace.isSystem()
                ? Duration.ZERO
                : PAXOS_CLEANUP_TIME.multipliedBy(keyspace.tables().size() * ringTokens * replicas / newNodes);
    }

    /** Counts whole hours, so that the plan does not change with each table that a job creates. */
    private static Duration estimatePaxosRepairs(DatacenterMigration migration) {
        if (!migration.sourceSettings().find("paxos_variant").orElse("").startsWith("v2")) {
            return Duration.ZERO;
        }
        long tokens = migration.members().mapToLong(RingMember::tokens).max().orElse(0)
                * (migration.cluster().nodeCount()
                        + migration.cluster().newDatacenters().stream()
                                .mapToLong(Datacenter::nodeCount)
                                .sum());
        Map<String, Integer> replicas = migration.keyspaces().stream()
                .collect(Collectors.toMap(KeyspaceMigration::name, keyspace -> keyspace.expandedReplication()
                        .replicasIn(migration.targetName())));
        return migration.observedTopology().stream()
                .flatMap(topology -> topology.keyspaces().stream())
                .map(keyspace -> estimatePaxosRepair(
                        keyspace,
                        tokens,
                        replicas.getOrDefault(keyspace.name(), 0),
                        migration.target().nodeCount()))
                .reduce(Duration.ZERO, Duration::plus)
                .truncatedTo(ChronoUnit.HOURS);
    }

    /**
     * Returns the bytes per second that a source node sends: the inventory's throttle, or else the cluster's own limit,
     * or else {@code streamingRate}.
     */
    private ByteSize sendRatePerNode(DatacenterMigration migration) {
        return migration
                .throttle()
                .or(() -> migration.observedTopology().flatMap(Topology::streamLimit))
                .orElse(streamingRate);
    }

    /** Returns a sentence that explains the result of {@link #estimateRebuild}. */
    public String explainRebuildEstimate(DatacenterMigration migration) {
        Duration paxosRepairs = estimatePaxosRepairs(migration);
        return "The expected duration follows from the data of " + migration.source() + ": at most "
                + new ByteSize(bytesOfSource(migration)) + ", sent by "
                + migration.sourceNodes().size() + " nodes, each at "
                + sendRatePerNode(migration)
                + " a second."
                + (paxosRepairs.isZero()
                        ? ""
                        : " Paxos v2 adds about " + DurationText.format(paxosRepairs)
                                + ", in which the new nodes repair its state.");
    }

    public WorkRates withValidationLimit(Optional<ByteSize> limit) {
        return new WorkRates(
                streamingRate,
                limit.filter(rate -> rate.bytes() < validationRate.bytes()).orElse(validationRate),
                schemaChange,
                nodeStart,
                nodeJoin,
                nodeLeave);
    }

    /** Estimates a pass, in which all nodes build Merkle trees of their data. The side with fewer nodes ends last. */
    public Duration estimatePass(DatacenterMigration migration) {
        return withValidationLimit(ValidationLimit.find(migration))
                .estimatePass(divideRoundingUp(
                        bytesOfSource(migration),
                        Math.max(
                                1,
                                Math.min(
                                        migration.sourceNodes().size(),
                                        migration.target().nodeCount()))));
    }

    /** Like {@link #estimatePass(DatacenterMigration)}, for a known amount of data on each node. */
    public Duration estimatePass(long bytesPerNode) {
        return roundLongDuration(max(MIN_COMPARISON_DURATION, estimatePulls(bytesPerNode)));
    }

    /** Adds a quarter to the time for reading, because nodes stream differences and wait for their sources. */
    public Duration estimatePulls(long bytesPerNode) {
        return computeTransferTime(DataWork.PASS.addOverhead(bytesPerNode), validationRate);
    }

    /** Estimates the passes of all the plan's datacenters, which run side by side. */
    public Duration estimateJointPass(DatacenterMigration migration) {
        return migration.allMigrationsOfPlan().stream()
                .filter(DatacenterMigration::replacesSource)
                .map(this::estimatePass)
                .reduce(estimatePass(migration), WorkRates::max);
    }

    /** Estimates the check of a copy, given the bytes that its chosen shares cover. Convoy reads those itself. */
    public Duration estimateSample(long sampledBytes) {
        return roundLongDuration(max(MIN_COMPARISON_DURATION, computeTransferTime(sampledBytes, validationRate)));
    }

    /** Like {@link #estimateSample(long)}, as if the keyspaces had equal sizes, which keeps the plan the same from day to day. */
    public Duration estimateSample(DatacenterMigration migration, Map<String, Integer> percentByKeyspace) {
        double percent = migration.comparedKeyspaces().stream()
                .filter(keyspace -> !Keyspace.isSystem(keyspace))
                .mapToInt(keyspace -> percentByKeyspace.getOrDefault(keyspace, 0))
                .average()
                .orElse(0);
        return estimateSample((long) (bytesOfSource(migration)
                * percent
                / 100
                / Math.max(1, new TargetSettings(migration).replicationFactor())));
    }

    /**
     * Estimates the time to read all SSTables once. The racks take turns.
     */
    public Duration estimateFileCheck(DatacenterMigration migration) {
        long racks = migration.sourceNodes().stream()
                .map(PlannedNode::rack)
                .distinct()
                .count();
        return roundLongDuration(max(
                MIN_REBUILD_DURATION,
                computeTransferTime(racks * bytesPerSourceNode(migration), DataWork.FILE_CHECK.defaultRate())));
    }

    private static long bytesPerSourceNode(DatacenterMigration migration) {
        return divideRoundingUp(
                bytesOfSource(migration), Math.max(1, migration.sourceNodes().size()));
    }

    /** Counts large nodes as if all were as full as the fullest, because a step ends with that one. */
    private static long bytesOfSource(DatacenterMigration migration) {
        long fullest = migration.volume().measureFullestNode();
        if (fullest <= LARGE_NODE_BYTES) {
            return migration.volume().estimateDataSize().bytes();
        }
        long unit = Long.highestOneBit(fullest) / SIZES_PER_DOUBLING;
        return divideRoundingUp(fullest, unit) * unit * migration.sourceNodes().size();
    }

    /** Estimates the repair of an almost empty keyspace, such as system_auth. */
    public Duration estimateSmallRepair() {
        return MIN_COMPARISON_DURATION.multipliedBy(2);
    }

    /**
     * Like {@link #estimateSmallRepair()}, between all datacenters. With many tokens, each range has its own replicas and
     * thus its own Merkle trees, and the node that coordinates all of its ranges ends last.
     */
    public Duration estimateSmallRepair(DatacenterMigration migration) {
        long replicas = migration.allDatacenters().size()
                * (long) Math.min(3, migration.sourceNodes().size());
        double replicaSets = Math.pow(Math.max(1, migration.sourceNodes().size() / 3.0), replicas - 1.0);
        long ranges = replicas
                * migration.members().mapToLong(RingMember::tokens).max().orElse(0);
        long trees = replicas * Math.min((long) replicaSets, ranges);
        return max(estimateSmallRepair(), Duration.ofMinutes(trees / EMPTY_TREES_PER_MINUTE));
    }

    /**
     * Estimates the time from the first replication change until the new datacenter's data has been verified. A
     * deletion that a new replica misses can stay unrepaired for this long, so callers compare the result with {@code
     * gc_grace_seconds}.
     */
    Duration estimateCatchUp(DatacenterMigration migration) {
        return schemaChange
                .multipliedBy(migration.keyspaces().size())
                .plus(estimateSmallRepair())
                .plus(estimateRebuild(migration))
                .plus(estimatePass(migration));
    }

    private static Duration computeTransferTime(long bytes, ByteSize bytesPerSecond) {
        return Duration.ofSeconds(divideRoundingUp(bytes, bytesPerSecond.bytes()));
    }

    private static long divideRoundingUp(long dividend, long divisor) {
        return (dividend + divisor - 1) / divisor;
    }

    private static Duration max(Duration first, Duration second) {
        return first.compareTo(second) < 0 ? second : first;
    }

    /** Rounds a duration of more than 59 minutes up to whole minutes, and returns a shorter one unchanged. */
    private static Duration roundLongDuration(Duration duration) {
        long minutes = divideRoundingUp(duration.toSeconds(), 60);
        return minutes < 60 ? duration : Duration.ofMinutes(minutes);
    }
}
