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
 * Since when brokers of a move have not been alive, as far as this Convoy has seen it; another one that takes over counts anew.
 *
 * @param forGood after which time the move goes on without them
 */
record MissingBrokers(Duration forGood, Map<RunId, Map<BrokerId, Instant>> since) {

    /** A broker that comes back after a crash may check its logs for minutes, and what was copied anew meanwhile was copied in vain. */
    private static final Duration USUALLY = Duration.ofMinutes(15);

    MissingBrokers() {
        this(USUALLY);
    }

    MissingBrokers(Duration forGood) {
        this(forGood, new ConcurrentHashMap<>());
    }

    /** What is known after this look. */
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
     * Brokers that are not alive.
     *
     * @param since when they have been missed
     * @param idle those that nobody misses, for they hold nothing and are to get nothing
     */
    record Missing(Map<BrokerId, Instant> since, Set<BrokerId> idle, Duration forGood, Instant now) {

        Missing {
            since = new TreeMap<>(since);
        }

        /** The same where nobody waits for these, because they were stopped on purpose. */
        Missing givingUp(Collection<Integer> stopped) {
            Map<BrokerId, Instant> longer = new HashMap<>(since);
            stopped.forEach(id -> longer.replace(new BrokerId(id), now.minus(forGood)));
            return new Missing(longer, idle, forGood, now);
        }

        /** All with whom the move does not reckon. */
        Set<BrokerId> absent() {
            return Stream.concat(lost().stream(), idle.stream()).collect(Collectors.toSet());
        }

        /** Without whom the move goes on, although they held something or were to. */
        Set<BrokerId> lost() {
            return since.keySet().stream().filter(this::isLost).collect(Collectors.toSet());
        }

        /** Who may come back. */
        Set<BrokerId> awaited() {
            return since.keySet().stream().filter(broker -> !isLost(broker)).collect(Collectors.toSet());
        }

        /** Evidence says who was left out. */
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
