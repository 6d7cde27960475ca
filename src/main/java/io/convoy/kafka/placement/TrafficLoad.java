package io.convoy.kafka.placement;

import java.util.Arrays;
import java.util.function.IntFunction;

/** What brokers bear of one direction of traffic, in multiples of the average broker's. Partitions and brokers go by their numbers. */
final class TrafficLoad {

    /** Brokers that are no farther than this from the average need nothing. */
    static final double ALIKE = 0.01;

    /** The smallest {@link #gain} that is worth an exchange. */
    static final double WORTH_IT = ALIKE * ALIKE / 10;

    private final double[] rates;
    private final double[] borne;
    private final double average;

    /**
     * @param rates bytes a second of each partition
     * @param bearers the brokers that bear the rate of a partition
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

    /** Half of what it takes off the squares of their loads, if one broker gives a partition to another and takes one back. */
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
