package io.convoy.engine.cassandra.simulation;

import io.convoy.migration.provision.CassandraSeeds;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.SeedUpdater;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Starts simulated nodes as their orders say, and deletes whatever it is told to. */
final class SimulatedProvisioner implements Provisioner {

    private static final Duration START_TIME = Duration.ofMinutes(2);

    private static final ProvisionState UNREACHABLE = new ProvisionState.Failed("The provider does not answer");

    private final SimulatedCluster cluster;
    private final boolean canUpdateSeeds;
    private final Map<String, String> assigned = new HashMap<>();
    private final Set<String> ordered = new HashSet<>();
    private final Set<String> starting = new HashSet<>();

    SimulatedProvisioner(SimulatedCluster cluster, boolean canUpdateSeeds) {
        this.canUpdateSeeds = canUpdateSeeds;
        this.cluster = cluster;
    }

    @Override
    public ProvisionState readState(NodeOrder order) {
        if (!cluster.link.isOpen()) {
            return UNREACHABLE;
        }
        String address = findAddress(order);
        Server server = cluster.ring.machines.get(address);
        if (server == null) {
            return starting.contains(order.node())
                    ? new ProvisionState.Underway("starting")
                    : new ProvisionState.Absent();
        }
        return cluster.isRunning(address)
                ? new ProvisionState.Present(address)
                : new ProvisionState.Stopped(address, "", server.mark);
    }

    @Override
    public ProvisionState provide(NodeOrder order) {
        if (cluster.link.isOpen() && (ordered.add(order.node()) || wasDeletedByHand(order))) {
            starting.add(order.node());
            cluster.completeAt(VirtualTime.now().plus(START_TIME), () -> start(order));
            if (!cluster.link.acknowledge("orders " + order.node())) {
                return UNREACHABLE;
            }
        }
        return readState(order) instanceof ProvisionState.Present present
                ? present
                : new ProvisionState.Underway("starting");
    }

    private boolean wasDeletedByHand(NodeOrder order) {
        String address = findAddress(order);
        return readState(order) instanceof ProvisionState.Absent
                && cluster.ring.members.stream().noneMatch(server -> server.address.equals(address))
                && cluster.ring.departed.stream().anyMatch(server -> server.address.equals(address) && !server.isLost);
    }

    private String findAddress(NodeOrder order) {
        return order.address()
                .orElseGet(() -> assigned.computeIfAbsent(order.node(), node -> "127.0.11." + (assigned.size() + 1)));
    }

    private void start(NodeOrder order) {
        starting.remove(order.node());
        if (!ordered.contains(order.node())) {
            return;
        }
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
        return change("stops", order, server -> {
            cluster.stop(server);
            server.mark = order.mark();
        });
    }

    @Override
    public ProvisionState retireUnchecked(NodeOrder order) {
        if (cluster.link.isOpen()) {
            ordered.remove(order.node());
        }
        return change("deletes", order, server -> {
            cluster.stop(server);
            cluster.ring.machines.remove(server.address);
        });
    }

    @Override
    public Optional<SeedUpdater> findSeedUpdater() {
        return canUpdateSeeds ? Optional.of(this::updateSeeds) : Optional.empty();
    }

    private ProvisionState updateSeeds(NodeOrder order) {
        List<String> seeds = CassandraSeeds.parseHosts(order.settings().getOrDefault("seeds", ""));
        return change("updates the seeds of", order, server -> server.seeds = seeds);
    }

    private ProvisionState change(String verb, NodeOrder order, Consumer<Server> action) {
        Server server = cluster.ring.machines.get(findAddress(order));
        if (server == null || !cluster.link.isOpen()) {
            return readState(order);
        }
        action.accept(server);
        return cluster.link.acknowledge(verb + " " + order.node()) ? readState(order) : UNREACHABLE;
    }
}
