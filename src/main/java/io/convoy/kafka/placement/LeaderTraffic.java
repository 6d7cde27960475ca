package io.convoy.kafka.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Evens out the bytes that brokers receive and send as leaders. Two brokers swap the leadership of two partitions that
 * both hold, so their leader counts stay the same. Each step makes the swap that most reduces the squared deviations
 * from the average.
 */
final class LeaderTraffic {

    private static final int ROUNDS = 40;
    private static final int MOST_TRIED = 16;

    private final int[][] candidates;
    private final int[] leaders;
    private final TrafficLoad in;
    private final TrafficLoad out;

    /** For each broker, the partitions that it is eligible to lead, in ascending order of write rate. */
    private final List<List<Integer>> held;

    /**
     * Creates the balancer.
     *
     * @param leaders the leader of each partition; modified in place
     * @param bytesIn the bytes per second written to each partition, by partition index
     * @param bytesOut the bytes per second that each partition's leader sends, by partition index
     */
    LeaderTraffic(int[][] candidates, int[] leaders, double[] written, double[] sent, int brokers) {
        this.candidates = candidates;
        this.leaders = leaders;
        IntFunction<int[]> leader = partition -> leaders[partition] < 0 ? new int[0] : new int[] {leaders[partition]};
        this.in = new TrafficLoad(written, leader, brokers);
        this.out = new TrafficLoad(sent, leader, brokers);
        this.held = lists(brokers);
        for (int partition = 0; partition < leaders.length; partition++) {
            for (int candidate : candidates[partition]) {
                held.get(candidate).add(partition);
            }
        }
        held.forEach(partitions -> partitions.sort(Comparator.comparingDouble(partition -> written[partition])));
    }

    void level() {
        boolean better = true;
        for (int round = 0; round < ROUNDS && better; round++) {
            better = false;
            for (int broker = 0; broker < held.size(); broker++) {
                better |= !(in.isEven(broker) && out.isEven(broker)) && improve(broker);
            }
        }
    }

    private boolean improve(int broker) {
        List<List<Integer>> shared = sharedWith(broker);
        double best = TrafficLoad.WORTH_IT;
        int given = -1;
        int taken = -1;
        for (int partition : held.get(broker)) {
            for (int other : leaders[partition] == broker ? candidates[partition] : new int[0]) {
                for (int back : shared.get(other)) {
                    double gain = in.gain(broker, other, partition, back) + out.gain(broker, other, partition, back);
                    if (gain > best) {
                        best = gain;
                        given = partition;
                        taken = back;
                    }
                }
            }
        }
        if (given >= 0) {
            exchange(given, taken);
        }
        return given >= 0;
    }

    /**
     * Returns, for each other broker, a sample of the partitions that it leads and that this broker could lead, from
     * the quietest to the busiest.
     */
    private List<List<Integer>> sharedWith(int broker) {
        List<List<Integer>> shared = lists(held.size());
        for (int partition : held.get(broker)) {
            if (leaders[partition] != broker) {
                shared.get(leaders[partition]).add(partition);
            }
        }
        return shared.stream().map(LeaderTraffic::sample).toList();
    }

    private static List<Integer> sample(List<Integer> all) {
        return all.size() <= MOST_TRIED
                ? all
                : IntStream.range(0, MOST_TRIED)
                        .mapToObj(place -> all.get(place * (all.size() - 1) / (MOST_TRIED - 1)))
                        .toList();
    }

    private static List<List<Integer>> lists(int count) {
        return Stream.generate(() -> (List<Integer>) new ArrayList<Integer>())
                .limit(count)
                .toList();
    }

    private void exchange(int given, int taken) {
        int from = leaders[given];
        int to = leaders[taken];
        in.exchange(from, to, given, taken);
        out.exchange(from, to, given, taken);
        leaders[given] = to;
        leaders[taken] = from;
    }
}
