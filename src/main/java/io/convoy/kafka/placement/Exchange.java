package io.convoy.kafka.placement;

/**
 * A move of one replica between two brokers, optionally with another replica moving in the opposite direction. Brokers
 * and partitions are given by index.
 *
 * @param partition the partition that moves from {@code from} to {@code to}
 * @param returnedPartition the partition that moves the other way, or {@link #NO_PARTITION}
 * @param gain the reduction of the imbalance
 */
record Exchange(int from, int to, int partition, int back, double gain) {

    static final int NOTHING = -1;

    void apply(Placement placement) {
        placement.move(partition, from, to);
        if (back != NOTHING) {
            placement.move(back, to, from);
        }
    }
}
