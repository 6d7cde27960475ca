package io.convoy.kafka.placement;

import java.util.Arrays;
import java.util.function.IntFunction;

/** The brokers' traffic in one direction, relative to the average broker. Partitions and brokers are given by index. */
final class TrafficLoad {

    /** A broker whose load is within this fraction of the average counts as even. */
    static final double ALIKE = 0.01;

    /** The smallest {@link #computeGain gain} that justifies a swap. */
    static final double WORTH_IT = ALIKE * ALIKE / 10;

    private final double[] rates;
    private final double[] borne;
    private final double average;

    /**
     * Sums the partitions' rates by broker.
     *
     * @param rates the bytes per second of each partition
     * @param brokersOfPartition returns the brokers that carry a partition's traffic
     */
    TrafficLoad(double[] rates, IntFunction<int[]> bearers, int brokers) {
        this.rates = rates;
        this.borne = new double[brokers];
        for (int partition = 0; partition < rates.length; partition++) {
            for (int broker : bearers.apply(partition)) {
                borne[broker] += rates[partition];
            }
        }
        this.average = Arrays.stream(borne).sum() / brokers;
    }

    double ofBroker(int broker) {
        return average == 0 ? 1 : borne[broker] / average;
    }

    double ofPartition(int partition) {
        return average == 0 ? 0 : rates[partition] / average;
    }

    boolean isEven(int broker) {
        return Math.abs(ofBroker(broker) - 1) <= ALIKE;
    }

    /**
     * Returns half of the reduction in the two brokers' squared relative loads if {@code from} gives one partition to
     * {@code to} and takes another in return.
     */
    double gain(int from, int to, int given, int taken) {
        double more = rates[given] - rates[taken];
        return average == 0 ? 0 : more * (borne[from] - borne[to] - more) / (average * average);
    }

    void exchange(int from, int to, int given, int taken) {
        double more = rates[given] - rates[taken];
        borne[from] -= more;
        borne[to] += more;
    }
}
