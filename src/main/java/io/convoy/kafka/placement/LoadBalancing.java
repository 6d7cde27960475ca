package io.convoy.kafka.placement;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Improves a complete placement by local search, until no swap between two brokers reduces the imbalance.
 *
 * <ol>
 * <li>It takes the broker that deviates most from its even share.
 * <li>It tries the brokers that deviate most in the opposite direction, and makes the first swap that has a gain.
 * <li>A broker without such a swap is skipped until it takes part in another broker's swap or the next pass begins.
 * </ol>
 *
 * <p>Every swap lowers the sum of squares of {@link ImbalanceScore}, so the search terminates.
 */
final class LoadBalancing {

    // A quarter of the 2 % deviation that the placement aims for.
    private static final double GOOD_ENOUGH = 0.005;
    private static final int MOST_PARTNERS = 16;
    private static final int STEPS_PER_BROKER = 60;

    private final Placement placement;
    private final ImbalanceScore fitness;
    private final Set<Integer> resting = new HashSet<>();
    private boolean changed;

    LoadBalancing(Placement placement, ImbalanceScore fitness) {
        this.placement = placement;
        this.fitness = fitness;
    }

    void run() {
        int steps = STEPS_PER_BROKER * placement.roster().size();
        changed = true;
        while (changed && steps > 0) {
            changed = false;
            resting.clear();
            steps = round(steps);
        }
    }

    /** Makes swaps until every broker is near its share or stuck. Returns the number of steps that remain. */
    private int round(int steps) {
        int left = steps;
        Optional<Integer> farthest = farthest();
        while (farthest.isPresent() && left > 0) {
            int broker = farthest.get();
            exchange(broker).ifPresentOrElse(this::make, () -> resting.add(broker));
            farthest = farthest();
            left--;
        }
        return left;
    }

    private void make(Exchange exchange) {
        exchange.apply(placement);
        resting.remove(exchange.from());
        resting.remove(exchange.to());
        changed = true;
    }

    private Optional<Integer> farthest() {
        return brokers()
                .filter(broker -> !resting.contains(broker) && fitness.distance(broker) > GOOD_ENOUGH)
                .max(Comparator.comparingDouble(fitness::distance));
    }

    private Optional<Exchange> exchange(int broker) {
        ToDoubleFunction<Integer> above = fitness.isAboutBytes(broker) ? fitness::bytesAbove : fitness::replicasAbove;
        boolean over = above.applyAsDouble(broker) > 0;
        Comparator<Integer> lowestFirst = Comparator.comparingDouble(above);
        List<Integer> partners = brokers()
                .filter(other -> other != broker)
                .sorted(over ? lowestFirst : lowestFirst.reversed())
                .limit(MOST_PARTNERS)
                .toList();
        return partners.stream()
                .map(other -> over
                        ? ExchangeSearch.best(placement, fitness, broker, other)
                        : ExchangeSearch.best(placement, fitness, other, broker))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private java.util.stream.Stream<Integer> brokers() {
        return IntStream.range(0, placement.roster().size()).boxed();
    }
}
