package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.model.Login;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.Roles;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.aftercare.AftercareCheck;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionerSelector;
import io.convoy.migration.provision.SeedUpdater;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The aftercare items for what a Cassandra migration leaves behind: Convoy's superuser, and seeds that have left the
 * ring.
 */
@Singleton
final class CassandraLeftoversCheck implements AftercareCheck {
    private static final String SUPERUSER = "superuser";
    private static final String SEEDS = "seeds";
    private static final Duration DUE_AFTER = Duration.ofDays(14);

    /** The superuser is dropped late, because the full repair logs in with it and can take months. */
    private static final Duration SUPERUSER_DUE_AFTER = Duration.ofDays(120);

    private static final Optional<Duration> INTERVAL = Optional.of(Duration.ofHours(6));
    private static final Duration WAIT_INTERVAL = Duration.ofMinutes(5);
    private static final Duration WORK_INTERVAL = Duration.ofSeconds(5);

    private final CassandraConnections connections;

    private final ProvisionerSelector provisioners;

    /** When the provisioner was first asked to update the seeds, in this window. */
    record SeedRequest(Instant since) {}

    CassandraLeftoversCheck(CassandraConnections connections, ProvisionerSelector provisioners) {
        this.provisioners = provisioners;
        this.connections = connections;
    }

    @Override
    public String name() {
        return "leftovers-cassandra";
    }

    @Override
    public List<ItemDefinition> defineItems(MovedCluster cluster) {
        List<ItemDefinition> items = new ArrayList<>();
        findOwnRole(cluster)
                .ifPresent(role -> items.add(new ItemDefinition(
                        SUPERUSER,
                        "Removal of Convoy's superuser",
                        "When the repair has ended, " + (cluster.isUnattended() ? "Convoy runs" : "run") + " DROP ROLE "
                                + role + ". Waive this item if Convoy keeps managing the cluster.",
                        SUPERUSER_DUE_AFTER,
                        ItemDefinition.Start.AUTOMATIC)));
        if (cluster.listSteps(CassandraStep.CheckSeeds.class).findAny().isPresent()) {
            items.add(new ItemDefinition(
                    SEEDS,
                    "Removal of the old seeds",
                    "Replace the old seeds with nodes that stay in every cassandra.yaml. No restart is needed.",
                    DUE_AFTER,
                    ItemDefinition.Start.AUTOMATIC));
            items.add(new ItemDefinition(
                    "node-template",
                    "Update of the node template",
                    "Remove auto_bootstrap: false, initial_token and the old seeds from your template of cassandra.yaml."
                            + " Otherwise a node that is added later joins without data.",
                    DUE_AFTER,
                    ItemDefinition.Start.MANUAL));
        }
        return items;
    }

    @Override
    public CheckResult poll(ItemContext context) {
        return context.itemId().equals(SUPERUSER)
                ? checkRole(context, findOwnRole(context.cluster()).orElseThrow())
                : checkSeeds(context);
    }

    private static Optional<String> findOwnRole(MovedCluster cluster) {
        return cluster.listSteps(CassandraStep.EnsureSuperuser.class)
                .map(CassandraStep.EnsureSuperuser::role)
                .findFirst();
    }

    /**
     * Reads the roles with the customer's login, because Convoy's own superuser can no longer query them once it has
     * been dropped.
     */
    private CheckResult checkRole(ItemContext context, String role) {
        Cluster cluster = context.cluster().after();
        Optional<Login> login = connections.logins().findCustomerLogin(cluster);
        if (login.isEmpty()) {
            return new CheckResult.Open(
                    "Convoy has no other login with which to look for " + role
                            + ": set access.credentials in the inventory, or confirm this item",
                    List.of(),
                    INTERVAL);
        }
        try (ClusterConnections asCustomer = connections.openForDiscovery(cluster)) {
            Roles roles = asCustomer.readFromAnyNode(Roles::read);
            if (roles.find(role).isPresent()) {
                // Only another superuser can drop the role, and the cluster must keep one.
                if (context.cluster().isUnattended()
                        && roles.find(login.get().user())
                                .filter(other ->
                                        other.superuser() && !other.name().equals(role))
                                .isPresent()) {
                    return dropRole(context, role);
                }
                return new CheckResult.Open(
                        "The role " + role + " still exists", List.of("system_auth.roles lists " + role), INTERVAL);
            }
        }
        connections.forCluster(cluster).resetSessions();
        return new CheckResult.Done(
                "The role " + role + " is dropped", List.of("system_auth.roles does not list " + role));
    }

    private CheckResult dropRole(ItemContext context, String role) {
        Optional<String> obstacle = Stream.of("repair", SEEDS)
                .filter(context::isUnsettled)
                .findFirst()
                .map(item -> "The item " + item + " still needs the role " + role)
                .or(context::findWithholdReason);
        if (obstacle.isPresent()) {
            return new CheckResult.Waiting(obstacle.get(), List.of(), Optional.empty(), WAIT_INTERVAL);
        }
        return new DropSuperuserHandler(connections)
                                .dropRole(
                                        new CassandraStep.DropSuperuser(role),
                                        context.cluster().after())
                        instanceof Outcome.Failed failed
                ? new CheckResult.Failed(failed.reason(), List.of(), INTERVAL)
                : new CheckResult.Done(
                        "Convoy has dropped the role " + role + ", as the plan allows",
                        List.of("system_auth.roles does not list " + role));
    }

    private CheckResult checkSeeds(ItemContext context) {
        Cluster cluster = context.cluster().after();
        ClusterConnections clusterConnections = connections.forCluster(cluster);
        Ring ring = Ring.of(clusterConnections);
        NodeResponses<Set<String>> seeds = NodeResponses.queryAll(
                ring.addresses(),
                node -> CheckSeedsHandler.readStartupSettings(clusterConnections, node)
                        .seeds(),
                connections.executor());
        CheckResult result = evaluateSeeds(ring.peers(), seeds);
        if (!context.cluster().isUnattended()) {
            return result;
        }
        List<NodeOrder> orders = ring.peers().stream()
                .filter(peer -> !ring.addresses().containsAll(seeds.results().getOrDefault(peer.address(), Set.of())))
                .limit(SeedUpdates.NODES_AT_ONCE)
                .map(peer -> SeedUpdates.createOrder(
                        peer,
                        CheckSeedsHandler.suggestSeeds(ring.peers()),
                        clusterConnections.directory(),
                        context.cluster().before()))
                .toList();
        return orders.isEmpty()
                ? result
                : provisioners
                        .provisionerFor(context.cluster().before())
                        .findSeedUpdater()
                        .map(updater -> updateSeeds(updater, orders, result, context))
                        .orElse(result);
    }

    /** Only the nodes' own lists close the item. If they stay as they are, it is left to the operator. */
    private static CheckResult updateSeeds(
            SeedUpdater updater, List<NodeOrder> orders, CheckResult open, ItemContext context) {
        Instant since =
                context.loadMemory(SeedRequest.class).map(SeedRequest::since).orElse(context.now());
        if (context.now().isAfter(since.plus(SeedUpdates.TIME_LIMIT))) {
            return open;
        }
        Optional<String> withheld = context.findWithholdReason();
        if (withheld.isPresent()) {
            context.saveMemory(null);
            return new CheckResult.Waiting(withheld.get(), open.evidence(), Optional.empty(), WAIT_INTERVAL);
        }
        context.saveMemory(new SeedRequest(since));
        orders.forEach(updater::updateSeeds);
        return new CheckResult.Running(
                "The provisioner updates the seeds", open.evidence(), Optional.empty(), WORK_INTERVAL);
    }

    static CheckResult evaluateSeeds(List<Peer> ring, NodeResponses<Set<String>> seedsByNode) {
        Set<String> members = ring.stream().map(Peer::address).collect(Collectors.toSet());
        List<String> problems = new ArrayList<>();
        new TreeMap<>(seedsByNode.results()).forEach((node, seeds) -> {
            List<String> stale = seeds.stream()
                    .filter(seed -> !members.contains(seed))
                    .sorted()
                    .toList();
            if (!stale.isEmpty()) {
                problems.add(node + " lists seeds that are not in the ring: " + String.join(", ", stale));
            }
        });
        String detail = problems.isEmpty()
                ? "The seeds of some nodes could not be read"
                : Plurals.format(problems.size(), "node lists", "nodes list") + " old seeds: set the seeds to "
                        + String.join(",", CheckSeedsHandler.suggestSeeds(ring));
        seedsByNode.failures().forEach((node, reason) -> problems.add("Not checked on " + node + ": " + reason));
        return problems.isEmpty()
                ? new CheckResult.Done(
                        "Every seed is in the ring",
                        List.of("Read the seeds of "
                                + Plurals.format(seedsByNode.results().size(), "node")))
                : new CheckResult.Open(detail, problems, INTERVAL);
    }
}
