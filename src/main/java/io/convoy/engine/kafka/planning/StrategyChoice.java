package io.convoy.engine.kafka.planning;

import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.engine.kafka.sharedcluster.StrategyInputs;
import io.convoy.engine.kafka.sharedcluster.StrategyInputs.MetadataMode;
import io.convoy.engine.kafka.sharedcluster.StrategyInputs.ReplicaCapacity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The strategy that Convoy proposes for a Kafka cluster, with the drawbacks of each strategy. The order of preference
 * is:
 *
 * <ol>
 * <li>Drain-out, in which producers switch to a new cluster and consumers read the old one to its end. It copies
 * nothing, but the inventory must say that record order may be given up and that consumers can read two clusters.
 * <li>Shared cluster, in which new brokers join the existing cluster. It alone preserves order without a stop.
 * <li>MirrorMaker, if a shared cluster is impossible and the inventory says whether producers must stop to keep order.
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
record StrategyChoice(
        String proposedStrategy,
        String rationale,
        Map<String, List<String>> drawbacks,
        Optional<String> blockingReason) {

    static StrategyChoice choose(StrategyInputs inputs) {
        return choose(inputs, Optional.empty());
    }

    static StrategyChoice choose(StrategyInputs inputs, Optional<String> needForSecondCluster) {
        List<String> sharedDrawbacks =
                needForSecondCluster.map(List::of).orElseGet(() -> sharedClusterDrawbacks(inputs));
        Map<String, List<String>> drawbacks = Map.of(
                SharedClusterPlanBuilder.STRATEGY, sharedDrawbacks,
                DrainOutPlanBuilder.STRATEGY, drainOutDrawbacks(inputs),
                MirrorMakerPlanBuilder.STRATEGY, mirrorMakerDrawbacks(inputs));
        if (drainOutDrawbacks(inputs).isEmpty()) {
            return suitableStrategy(
                    DrainOutPlanBuilder.STRATEGY,
                    "order may be given up across the switch, consumers can read two clusters, and nothing has to be"
                            + " copied",
                    drawbacks);
        }
        if (sharedDrawbacks.isEmpty()) {
            return suitableStrategy(SharedClusterPlanBuilder.STRATEGY, explainSharedCluster(inputs), drawbacks);
        }
        if (mirrorMakerDrawbacks(inputs).isEmpty()) {
            return suitableStrategy(
                    MirrorMakerPlanBuilder.STRATEGY, "its records have to be copied to another cluster", drawbacks);
        }
        StrategyChoice blocked = noSuitableStrategy(drawbacks);
        return needForSecondCluster.isPresent()
                ? new StrategyChoice(
                        MirrorMakerPlanBuilder.STRATEGY,
                        "only this one copies records into another cluster",
                        drawbacks,
                        blocked.blockingReason())
                : blocked;
    }

    /** Returns the reasons against a strategy. */
    List<String> drawbacksOf(String strategy) {
        return drawbacks.getOrDefault(strategy, List.of());
    }

    /**
     * Returns the result for a cluster that no strategy fits, with a reason that blocks the plan. It still proposes the
     * shared-cluster strategy, in which new brokers join the existing cluster. That strategy preserves record order,
     * and its obstacles can usually be removed.
     */
    private static StrategyChoice noSuitableStrategy(Map<String, List<String>> drawbacks) {
        return new StrategyChoice(
                SharedClusterPlanBuilder.STRATEGY,
                "only this one keeps the order of records without stopping clients",
                drawbacks,
                Optional.of("No strategy fits this cluster as it is. Reasons against "
                        + SharedClusterPlanBuilder.STRATEGY + ": "
                        + String.join("; ", drawbacks.get(SharedClusterPlanBuilder.STRATEGY)) + ". Reasons against "
                        + MirrorMakerPlanBuilder.STRATEGY + ": "
                        + String.join("; ", drawbacks.get(MirrorMakerPlanBuilder.STRATEGY)) + "."));
    }

    private static StrategyChoice suitableStrategy(
            String strategy, String rationale, Map<String, List<String>> drawbacks) {
        return new StrategyChoice(strategy, rationale, drawbacks, Optional.empty());
    }

    private static String explainSharedCluster(StrategyInputs inputs) {
        String orderText = inputs.clients().orderMatters().orElse(true)
                ? "the order of records must be kept"
                        + (inputs.clients().orderMatters().isEmpty() ? " unless the inventory says otherwise" : "")
                : "consumers need not read two clusters, and offsets stay as they are";
        String listenerText = inputs.capacity().listeners().isEmpty()
                ? ""
                : "; new brokers must offer the listeners "
                        + String.join(", ", inputs.capacity().listeners());
        return orderText + "; it stays one cluster all the time" + listenerText
                + describeMetadataImpact(inputs.metadata());
    }

    private static String describeMetadataImpact(MetadataMode metadata) {
        return switch (metadata) {
            case QUORUM, ZOOKEEPER -> "";
            case STATIC_QUORUM -> "; its static quorum has to be upgraded to a dynamic one first";
            case SHARED_ZOOKEEPER ->
                "; its ZooKeeper stays for other clusters, and the new ensemble starts as a copy" + " of it";
        };
    }

    private static List<String> sharedClusterDrawbacks(StrategyInputs inputs) {
        List<String> drawbacks = new ArrayList<>();
        ReplicaCapacity capacity = inputs.capacity();
        inputs.service().ifPresent(service -> drawbacks.add(service.describeJoinRestriction()));
        addIf(
                drawbacks,
                !inputs.clients().clientsReachBoth().orElse(true),
                "clients cannot reach brokers on both sides");
        addIf(
                drawbacks,
                capacity.newBrokers() < capacity.maxReplicationFactor(),
                "topics have " + capacity.maxReplicationFactor() + " replicas, but there are only "
                        + capacity.newBrokers() + " new brokers");
        addIf(
                drawbacks,
                capacity.newRacks() < capacity.requiredRacks(),
                "replicas are spread over " + capacity.requiredRacks() + " racks, but the new brokers are in "
                        + capacity.newRacks());
        addIf(
                drawbacks,
                capacity.hasMixedRacks(),
                "some brokers have a rack and others none: set it on all or on none");
        addIf(
                drawbacks,
                inputs.metadata() == MetadataMode.STATIC_QUORUM
                        && inputs.version().isBefore(4, 1),
                "the static quorum of " + inputs.version() + " cannot be changed: upgrade to 4.1 or later");
        addIf(
                drawbacks,
                inputs.version().isBefore(2, 4),
                inputs.version() + " cannot reassign partitions through its API");
        return drawbacks;
    }

    private static List<String> drainOutDrawbacks(StrategyInputs inputs) {
        List<String> drawbacks = new ArrayList<>(twoClusterDrawbacks(inputs));
        addIf(
                drawbacks,
                inputs.clients().orderMatters().orElse(false),
                "the order of records must be kept, so producers would stop until every group has read their records");
        addIf(
                drawbacks,
                !inputs.clients().consumersReadBoth().orElse(false),
                inputs.clients().consumersReadBoth().isPresent()
                        ? "consumers cannot read two clusters"
                        : "the inventory does not say that consumers can read two clusters (target.consumersReadBoth)");
        addIf(drawbacks, !inputs.clients().clientsReachBoth().orElse(true), "consumers cannot reach both networks");
        addIf(
                drawbacks,
                !inputs.statefulTopics().isEmpty(),
                "the data of these topics would stay behind: "
                        + MigrationBlocker.abbreviateList(inputs.statefulTopics()));
        return drawbacks;
    }

    private static List<String> mirrorMakerDrawbacks(StrategyInputs inputs) {
        return twoClusterDrawbacks(inputs);
    }

    private static List<String> twoClusterDrawbacks(StrategyInputs inputs) {
        List<String> drawbacks = new ArrayList<>();
        addIf(
                drawbacks,
                inputs.clients().orderMatters().isEmpty(),
                "the inventory does not say whether producers must stop to keep the order of records (target.orderMatters)");
        addIf(drawbacks, inputs.version().isBefore(2, 4), "Convoy needs Kafka 2.4 or later, not " + inputs.version());
        return drawbacks;
    }

    private static void addIf(List<String> drawbacks, boolean applies, String reason) {
        if (applies) {
            drawbacks.add(reason);
        }
    }
}
