package io.convoy.kafka.partitions;

import io.convoy.base.RunId;
import io.convoy.execution.run.Outcome;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.KafkaView;
import io.convoy.plan.model.KafkaStep.MovePartitions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks, in memory, since when the brokers of a migration have been down. An instance that takes over a run starts
 * counting again.
 *
 * @param gracePeriod the time after which the migration continues without a missing broker
 */
record MissingBrokers(Duration forGood, Map<RunId, Map<BrokerId, Instant>> since) {

    /**
     * A broker may spend minutes recovering its logs after a crash. Copying its replicas elsewhere during that time
     * would be wasted.
     */
    private static final Duration USUALLY = Duration.ofMinutes(15);

    MissingBrokers() {
        this(USUALLY);
    }

    MissingBrokers(Duration forGood) {
        this(forGood, new ConcurrentHashMap<>());
    }

    /** Records which of the step's brokers are down in this snapshot, and returns their status. */
    Missing look(RunId run, MovePartitions step, KafkaView view, Instant now) {
        Map<BrokerId, Instant> before = since.getOrDefault(run, Map.of());
        Map<BrokerId, Instant> after = new HashMap<>();
        Set<BrokerId> idle = new HashSet<>();
        Stream.concat(step.source().stream(), step.destination().stream())
                .filter(id -> view.broker(id).isEmpty())
                .map(BrokerId::new)
                .forEach(id -> {
                    if (step.destination().contains(id.value()) || view.replicasOn(id) > 0) {
                        after.put(id, before.getOrDefault(id, now));
                    } else {
                        idle.add(id);
                    }
                });
        if (after.isEmpty()) {
            since.remove(run);
        } else {
            since.put(run, after);
        }
        return new Missing(after, idle, forGood, now);
    }

    /**
     * The brokers of a migration that are down.
     *
     * @param missingSince the time at which each needed broker was first seen to be down
     * @param idleBrokers the brokers that are down but not needed, because they hold no replica and will receive none
     */
    record Missing(Map<BrokerId, Instant> since, Set<BrokerId> idle, Duration forGood, Instant now) {

        Missing {
            since = new TreeMap<>(since);
        }

        /** Returns a status in which these brokers count as lost at once, because they were stopped on purpose. */
        Missing givingUp(Collection<Integer> stopped) {
            Map<BrokerId, Instant> longer = new HashMap<>(since);
            stopped.forEach(id -> longer.replace(new BrokerId(id), now.minus(forGood)));
            return new Missing(longer, idle, forGood, now);
        }

        /** Returns the lost and the idle brokers, which the reassignment leaves out. */
        Set<BrokerId> absent() {
            return Stream.concat(lost().stream(), idle.stream()).collect(Collectors.toSet());
        }

        /** Returns the needed brokers whose grace period has expired. The migration continues without them. */
        Set<BrokerId> lost() {
            return since.keySet().stream().filter(this::isLost).collect(Collectors.toSet());
        }

        /** Returns the needed brokers that are still within their grace period. */
        Set<BrokerId> awaited() {
            return since.keySet().stream().filter(broker -> !isLost(broker)).collect(Collectors.toSet());
        }

        /** Adds the excluded brokers to the evidence of a completed step. */
        Outcome told(Outcome outcome) {
            if (!(outcome instanceof Outcome.Done done) || absent().isEmpty()) {
                return outcome;
            }
            List<String> evidence = new ArrayList<>(done.evidence());
            evidence.add("Brokers " + absent() + " are down, and the move ended without them");
            return new Outcome.Done(evidence);
        }

        private boolean isLost(BrokerId broker) {
            return Duration.between(since.getOrDefault(broker, now), now).compareTo(forGood) >= 0;
        }
    }
}
