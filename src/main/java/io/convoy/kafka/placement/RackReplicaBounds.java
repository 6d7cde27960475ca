package io.convoy.kafka.placement;

/**
 * Computes the minimum and maximum number of a partition's replicas in each rack, if they are spread as widely as the
 * racks allow.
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

    private int replicasPerRack() {
        int level = 0;
        while (level < replicationFactor && countSlots(level + 1) <= replicationFactor) {
            level++;
        }
        return level;
    }

    private int countSlots(int level) {
        int slots = 0;
        for (int rack = 0; rack < brokerIndex.racks().size(); rack++) {
            slots += Math.min(level, brokerIndex.brokersInRack(rack).size());
        }
        return slots;
    }
}
