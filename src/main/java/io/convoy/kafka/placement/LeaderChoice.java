package io.convoy.kafka.placement;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Chooses the leader of each partition so that the brokers' leader counts are as even as possible.
 *
 * <ol>
 * <li>Each partition takes the candidate that leads the fewest partitions so far; ties are broken by the count within
 * the topic.
 * <li>While a chain of leadership transfers leads from one broker to another with at least two fewer leaders, the
 * transfers are made. When no such chain remains, the counts are optimal.
 * <li>{@link LeaderTrafficBalancer} then evens out the leaders' incoming and outgoing bytes.
 * </ol>
 */
final class LeaderChoice {

    private static final int NOBODY = -1;

    private final int[][] candidates;
    private final int[] leaders;
    private final List<NavigableSet<Integer>> led;
    private final TopicSpread topics;
    private final BitSet inVain = new BitSet();

    private LeaderChoice(Placement placement) {
        int partitions = placement.partitions().size();
        candidates = IntStream.range(0, partitions)
                .mapToObj(partition -> candidates(placement, partition))
                .toArray(int[][]::new);
        leaders = new int[partitions];
        led = IntStream.range(0, placement.roster().size())
                .<NavigableSet<Integer>>mapToObj(ignored -> new TreeSet<>())
                .toList();
        topics = new TopicSpread(placement.partitions(), placement.roster().size());
    }

    /** Returns the broker index of each partition's leader; negative if the leader is not in the destination. */
    static int[] of(Placement placement, double[] written, double[] sent) {
        LeaderChoice choice = new LeaderChoice(placement);
        choice.takeFewest();
        choice.handOn();
        new LeaderTraffic(
                        choice.candidates,
                        choice.leaders,
                        written,
                        sent,
                        placement.roster().size())
                .level();
        return choice.leaders;
    }

    private static int[] candidates(Placement placement, int partition) {
        PartitionDemand wanted = placement.partitions().get(partition);
        if (wanted.open() == 0) {
            return placement.roster().numbers(wanted.kept().subList(0, 1));
        }
        int[] able = placement.roster().numbers(wanted.ableToLead());
        if (able.length == 0) {
            return placement.holders(partition);
        }
        return wanted.keepsItsLeader() ? withoutLagging(placement, partition) : able;
    }

    /**
     * Returns the partition's holders except lagging ones. A new replica copies from a leader that stays in the
     * destination, so making it the leader causes no extra traffic between source and destination.
     */
    private static int[] withoutLagging(Placement placement, int partition) {
        Set<Integer> lagging = Arrays.stream(placement
                        .roster()
                        .numbers(placement.partitions().get(partition).lagging()))
                .boxed()
                .collect(Collectors.toSet());
        return Arrays.stream(placement.holders(partition))
                .filter(holder -> !lagging.contains(holder))
                .toArray();
    }

    private void takeFewest() {
        // Partitions with the fewest candidates go first, because the others can adapt to them.
        IntStream.range(0, leaders.length)
                .boxed()
                .sorted(Comparator.comparingInt(partition -> candidates[partition].length))
                .forEach(this::takeFewest);
    }

    private void takeFewest(int partition) {
        leaders[partition] = Arrays.stream(candidates[partition])
                .boxed()
                .min(Comparator.<Integer>comparingInt(broker -> led.get(broker).size())
                        .thenComparingInt(broker -> topics.of(partition, broker)))
                .orElse(NOBODY);
        if (leaders[partition] != NOBODY) {
            led.get(leaders[partition]).add(partition);
            topics.add(partition, leaders[partition]);
        }
    }

    private void handOn() {
        boolean better = true;
        while (better) {
            better = false;
            int fewest = led.stream().mapToInt(Set::size).min().orElse(0);
            for (int broker = 0; broker < led.size(); broker++) {
                better |= !inVain.get(broker) && led.get(broker).size() >= fewest + 2 && handOn(broker);
            }
        }
    }

    /**
     * Searches breadth-first for the shortest chain from a broker to one that leads at least two fewer partitions, and
     * transfers the leaders along it.
     */
    private boolean handOn(int first) {
        int[] through = new int[led.size()];
        Arrays.fill(through, NOBODY);
        BitSet seen = new BitSet();
        seen.set(first);
        Deque<Integer> waiting = new ArrayDeque<>(List.of(first));
        while (!waiting.isEmpty()) {
            for (int partition : led.get(waiting.remove())) {
                for (int next : candidates[partition]) {
                    if (!seen.get(next)) {
                        seen.set(next);
                        through[next] = partition;
                        waiting.add(next);
                        if (led.get(next).size() <= led.get(first).size() - 2) {
                            handAlong(first, next, through);
                            return true;
                        }
                    }
                }
            }
        }
        // A visited broker that leads no more partitions than the start cannot find a chain either, until a transfer is
        // made.
        seen.stream()
                .filter(broker -> led.get(broker).size() <= led.get(first).size())
                .forEach(inVain::set);
        return false;
    }

    private void handAlong(int first, int last, int[] through) {
        inVain.clear();
        int taker = last;
        while (taker != first) {
            int partition = through[taker];
            int giver = leaders[partition];
            led.get(giver).remove(partition);
            led.get(taker).add(partition);
            leaders[partition] = taker;
            taker = giver;
        }
    }
}
