package io.convoy.kafka.sharedcluster;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Numbers for nodes that come to a cluster: behind all that its brokers and controllers have or had, so that nobody takes a new node
 * for an old one.
 *
 * @param highest that a broker may have; Kafka with ZooKeeper keeps those above {@code reserved.broker.max.id} for itself
 */
record FreeNumbers(Set<Integer> taken, int highest) {

    FreeNumbers {
        taken = Set.copyOf(taken);
    }

    /** So many; the lowest free ones where there are not enough behind the others. */
    List<Integer> next(int count) {
        int last = taken.stream().mapToInt(id -> id).max().orElse(0);
        int first = last <= highest - count ? last + 1 : 1;
        return IntStream.iterate(first, id -> id + 1)
                .filter(id -> !taken.contains(id))
                .limit(count)
                .boxed()
                .toList();
    }
}
