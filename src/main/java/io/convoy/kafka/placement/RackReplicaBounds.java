package io.convoy.kafka.placement;

/**
 * Computes the minimum and maximum number of a partition's replicas in each rack, if they are spread as widely as the
 * racks allow.
 *
 * <p>Racks are given by their index in {@code brokerIndex}, which numbers the destination brokers and racks.
 */
record RackReplicaBounds(BrokerIndex brokerIndex, int replicationFactor) {

    int minReplicas(int rack) {
        return Math.min(brokerIndex.brokersInRack(rack).size(), replicasPerRack());
    }

    int maxReplicas(int rack) {
        return countSlots(replicasPerRack()) == replicationFactor
                ? minReplicas(rack)
                : Math.min(brokerIndex.brokersInRack(rack).size(), replicasPerRack() + 1);
    }

    /**
     * Returns the highest number of replicas that every rack can be given, as far as it has brokers, without exceeding
     * the replication factor in total.
     */
    private int replicasPerRack() {
        int level = 0;
        while (level < replicationFactor && countSlots(level + 1) <= replicationFactor) {
            level++;
        }
        return level;
    }

    /**
     * Returns the total number of replicas if every rack holds {@code level} of them, or one per broker if it has fewer
     * brokers.
     */
    private int countSlots(int level) {
        int slots = 0;
        for (int rack = 0; rack < brokerIndex.racks().size(); rack++) {
            slots += Math.min(level, brokerIndex.brokersInRack(rack).size());
        }
        return slots;
    }
}
