package io.convoy.kafka.brokers;

import io.convoy.execution.run.Outcome;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.LiveBrokers;
import io.convoy.provision.NodeOrder;
import io.convoy.provision.ProvisionState;
import io.convoy.provision.Provisioners;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How brokers that have been emptied stay empty. One that is up may get a partition and its records a moment after the last look, so it
 * stops and is looked at again before its disk goes. KRaft gives replicas even to one that has stopped, until it is unregistered.
 */
record EmptyBrokers(Provisioners provisioners) {

    private static final Duration SOON = Duration.ofMillis(500);
    private static final Duration LATER = Duration.ofSeconds(2);

    /** Has those stop that the cluster takes for alive; empty where there is none. */
    Optional<Outcome> stop(Cluster cluster, List<NodeOrder> up) {
        List<String> details = new ArrayList<>();
        List<String> instructions = new ArrayList<>();
        for (NodeOrder broker : up) {
            ProvisionState state = provisioners.of(cluster).stop(broker);
            if (state instanceof ProvisionState.Failed failed) {
                return Optional.of(Outcome.retry(broker.node() + ": " + failed.reason()));
            }
            if (state instanceof ProvisionState.ActionRequired action) {
                instructions.add(action.instruction());
            }
            details.add(broker.node() + ": " + describe(state));
        }
        String summary = "Brokers stop, and keep their disks until this step is done. " + String.join("; ", details);
        if (!instructions.isEmpty()) {
            return Optional.of(Outcome.NeedsOperator.of(summary, instructions, LATER));
        }
        return details.isEmpty() ? Optional.empty() : Optional.of(Outcome.waiting(summary, SOON));
    }

    private static String describe(ProvisionState state) {
        if (state instanceof ProvisionState.Underway underway
                && !underway.detail().isEmpty()) {
            return underway.detail();
        }
        return state instanceof ProvisionState.Stopped || state instanceof ProvisionState.Absent
                ? "has stopped, but is still registered"
                : "still runs";
    }

    /** Those of the leaving that may be unregistered. */
    static List<BrokerId> stopped(Set<Integer> leaving, LiveBrokers alive, Set<BrokerId> holders) {
        return leaving.stream()
                .filter(id -> alive.broker(id).isEmpty())
                .map(BrokerId::new)
                .filter(broker -> !holders.contains(broker))
                .toList();
    }
}
