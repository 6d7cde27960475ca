package io.convoy.kafka.planning;

import io.convoy.kafka.model.Objection;
import io.convoy.kafka.sharedcluster.Circumstances;
import io.convoy.kafka.sharedcluster.Circumstances.Metadata;
import io.convoy.kafka.sharedcluster.Circumstances.Room;
import io.convoy.kafka.sharedcluster.SharedClusterPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The strategy that Convoy proposes for a Kafka cluster, with the drawbacks of each strategy. The order of preference
 * is:
 *
 * <ol>
 * <li>Drain-out, if the inventory says that record order may be given up and that consumers can read two clusters. It
 * copies nothing.
 * <li>The shared cluster, which alone preserves order and offsets.
 * <li>MirrorMaker, if a shared cluster is impossible and order may be given up.
 * </ol>
 *
 * <p>If the inventory does not say otherwise, order matters, consumers read one cluster, and clients can reach both
 * networks.
 *
 * @param proposedStrategy the name of the proposed strategy
 * @param rationale the reason why it suits the cluster
 * @param drawbacks the reasons against each strategy; an empty list for a strategy that would work
 * @param blockingReason the reason why even the proposed strategy does not meet the requirements; empty if it does
 */
record StrategyChoice(String proposed, String why, Map<String, List<String>> against, Optional<String> unsolved) {

    static StrategyChoice of(Circumstances seen) {
        Map<String, List<String>> against = Map.of(
                SharedClusterPlan.STRATEGY, againstShared(seen),
                DrainOutPlan.STRATEGY, againstDraining(seen),
                MirrorMakerPlan.STRATEGY, againstMirroring(seen));
        if (againstDraining(seen).isEmpty()) {
            return chosen(
                    DrainOutPlan.STRATEGY,
                    "order may be given up across the switch, consumers can read two clusters, and nothing has to be"
                            + " copied",
                    against);
        }
        if (againstShared(seen).isEmpty()) {
            return chosen(SharedClusterPlan.STRATEGY, whyShared(seen), against);
        }
        if (againstMirroring(seen).isEmpty()) {
            return chosen(
                    MirrorMakerPlan.STRATEGY,
                    "order may be given up across the switch, and its records have to be copied to another cluster",
                    against);
        }
        return unsolved(against);
    }

    /** Returns the reasons against a strategy. */
    List<String> against(String strategy) {
        return against.getOrDefault(strategy, List.of());
    }

    /**
     * Proposes the shared cluster when no strategy fits, because it preserves order and its obstacles can usually be
     * removed.
     */
    private static StrategyChoice unsolved(Map<String, List<String>> against) {
        return new StrategyChoice(
                SharedClusterPlan.STRATEGY,
                "only this one keeps the order of records",
                against,
                Optional.of("No strategy fits this cluster as it is. Reasons against "
                        + SharedClusterPlan.STRATEGY + ": "
                        + String.join("; ", against.get(SharedClusterPlan.STRATEGY)) + ". Reasons against "
                        + MirrorMakerPlan.STRATEGY + ": "
                        + String.join("; ", against.get(MirrorMakerPlan.STRATEGY)) + "."));
    }

    private static StrategyChoice chosen(String strategy, String why, Map<String, List<String>> against) {
        return new StrategyChoice(strategy, why, against, Optional.empty());
    }

    private static String whyShared(Circumstances seen) {
        String order = seen.clients().orderMatters().orElse(true)
                ? "the order of records must be kept"
                        + (seen.clients().orderMatters().isEmpty() ? " unless the inventory says otherwise" : "")
                : "consumers need not read two clusters, and offsets stay as they are";
        String kept = seen.room().listeners().isEmpty()
                ? ""
                : "; new brokers must offer the listeners "
                        + String.join(", ", seen.room().listeners());
        return order + "; it stays one cluster all the time" + kept + metadata(seen.metadata());
    }

    private static String metadata(Metadata metadata) {
        return switch (metadata) {
            case QUORUM, ZOOKEEPER -> "";
            case STATIC_QUORUM -> "; its static quorum has to be upgraded to a dynamic one first";
            case SHARED_ZOOKEEPER ->
                "; its ZooKeeper stays for other clusters, and the new ensemble starts as a copy" + " of it";
        };
    }

    private static List<String> againstShared(Circumstances seen) {
        List<String> against = new ArrayList<>();
        Room room = seen.room();
        seen.service().ifPresent(service -> against.add(service.objection()));
        when(against, !seen.clients().clientsReachBoth().orElse(true), "clients cannot reach brokers on both sides");
        when(
                against,
                room.newBrokers() < room.replicas(),
                "topics have " + room.replicas() + " replicas, but there are only " + room.newBrokers()
                        + " new brokers");
        when(
                against,
                room.newRacks() < room.spread(),
                "replicas are spread over " + room.spread() + " racks, but the new brokers are in " + room.newRacks());
        when(against, room.someWithoutRack(), "some brokers have a rack and others none: set it on all or on none");
        when(
                against,
                seen.metadata() == Metadata.STATIC_QUORUM && seen.version().isBefore(4, 1),
                "the static quorum of " + seen.version() + " cannot be changed: upgrade to 4.1 or later");
        when(against, seen.version().isBefore(2, 4), seen.version() + " cannot reassign partitions through its API");
        return against;
    }

    private static List<String> againstDraining(Circumstances seen) {
        List<String> against = new ArrayList<>(againstTwoClusters(seen));
        when(
                against,
                !seen.clients().consumersReadBoth().orElse(false),
                seen.clients().consumersReadBoth().isPresent()
                        ? "consumers cannot read two clusters"
                        : "the inventory does not say that consumers can read two clusters (target.consumersReadBoth)");
        when(against, !seen.clients().clientsReachBoth().orElse(true), "consumers cannot reach both networks");
        when(
                against,
                !seen.stateful().isEmpty(),
                "the data of these topics would stay behind: " + Objection.names(seen.stateful()));
        return against;
    }

    private static List<String> againstMirroring(Circumstances seen) {
        return againstTwoClusters(seen);
    }

    private static List<String> againstTwoClusters(Circumstances seen) {
        List<String> against = new ArrayList<>();
        when(
                against,
                seen.clients().orderMatters().orElse(true),
                seen.clients().orderMatters().isPresent()
                        ? "the order of records must be kept, but it is not kept across the switch"
                        : "the inventory does not say that the order of records may be given up (target.orderMatters)");
        when(against, seen.version().isBefore(2, 1), "current clients do not support " + seen.version());
        return against;
    }

    private static void when(List<String> against, boolean speaks, String reason) {
        if (speaks) {
            against.add(reason);
        }
    }
}
