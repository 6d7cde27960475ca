package io.convoy.kafka.brokers;

import io.convoy.execution.run.Outcome;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.LiveBrokers;
import io.convoy.provision.NodeOrder;
import io.convoy.provision.ProvisionState;
import io.convoy.provision.ProvisionerSelector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Ensures that drained brokers stay empty until they are deleted.
 *
 * <p>A running broker may receive a new partition and its records just after the last check, so it is stopped and
 * checked again before its disk is deleted. KRaft assigns replicas even to a stopped broker, until the broker is
 * unregistered.
 */
record EmptyBrokers(ProvisionerSelector provisioners) {

    private static final Duration SOON = Duration.ofMillis(500);
    private static final Duration LATER = Duration.ofSeconds(2);

    /**
     * Asks the provisioner to stop the brokers that the cluster still considers alive. Returns the outcome to report,
     * or empty if there are none.
     */
    Optional<Outcome> stop(Cluster cluster, List<NodeOrder> up) {
        List<String> details = new ArrayList<>();
        List<String> instructions = new ArrayList<>();
        for (NodeOrder broker : up) {
            ProvisionState state = provisioners.provisionerFor(cluster).stop(broker);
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

    /** Returns the leaving brokers that can be unregistered, because they are down and have no replicas. */
    static List<BrokerId> stopped(Set<Integer> leaving, LiveBrokers alive, Set<BrokerId> holders) {
        return leaving.stream()
                .filter(id -> alive.broker(id).isEmpty())
                .map(BrokerId::new)
                .filter(broker -> !holders.contains(broker))
                .toList();
    }
}
