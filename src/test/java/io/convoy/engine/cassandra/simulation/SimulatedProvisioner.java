package io.convoy.engine.cassandra.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Starts simulated nodes as their orders say, and deletes whatever it is told to. */
final class SimulatedProvisioner implements Provisioner {

    private static final Duration START_TIME = Duration.ofMinutes(2);

    private final SimulatedCluster cluster;
    private final Map<String, String> assigned = new HashMap<>();
    private final Set<String> ordered = new HashSet<>();

    SimulatedProvisioner(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public ProvisionState readState(NodeOrder order) {
        String address = findAddress(order);
        if (!cluster.ring.machines.containsKey(address)) {
            return new ProvisionState.Absent();
        }
        return cluster.isRunning(address) ? new ProvisionState.Present(address) : new ProvisionState.Stopped(address);
    }

    @Override
    public ProvisionState provide(NodeOrder order) {
        if (ordered.add(order.node())) {
            cluster.completeAt(VirtualTime.now().plus(START_TIME), () -> start(order));
        }
        return readState(order) instanceof ProvisionState.Present present
                ? present
                : new ProvisionState.Underway("starting");
    }

    private String findAddress(NodeOrder order) {
        return order.address()
                .orElseGet(() -> assigned.computeIfAbsent(order.node(), node -> "127.0.11." + (assigned.size() + 1)));
    }

    private void start(NodeOrder order) {
        String tokens = Objects.requireNonNull(order.settings().get("initial_token"));
        cluster.ring
                .join(
                        findAddress(order),
                        order.placement().datacenter(),
                        order.placement().rack(),
                        List.of(tokens.split(",\\s*")))
                .settings
                .putAll(order.settings());
    }

    @Override
    public ProvisionState stop(NodeOrder order) {
        cluster.findRunning(findAddress(order)).ifPresent(cluster::stop);
        return readState(order);
    }

    @Override
    public ProvisionState retireUnchecked(NodeOrder order) {
        stop(order);
        assertThat(cluster.ring.machines.remove(findAddress(order)))
                .as("a deleted machine")
                .isNotIn(cluster.ring.members);
        return readState(order);
    }
}
