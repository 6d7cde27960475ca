package io.convoy.engine.cassandra.nodes;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.AddressOrder;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.settings.EffectiveSettings;
import io.convoy.inventory.model.NodeDirectory;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.CheckSeeds;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionerSelector;
import io.convoy.migration.provision.SeedUpdater;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the seeds and {@code auto_bootstrap} of the nodes that remain after a migration.
 *
 * <p>If none of a node's seeds is still in the ring, it cannot start after a full cluster stop, so the step waits for
 * the operator. Two harmless cases are only listed as follow-up tasks in the run's report: stale seeds next to valid
 * ones, and {@code auto_bootstrap: false}, which matters only at a node's first start.
 *
 * <p>{@link StayingSeedsPrecondition} makes the same check before the first old node leaves. A provisioner that can update
 * seeds is asked to do so then.
 */
@Singleton
final class CheckSeedsHandler implements StatelessHandler<CheckSeeds> {

    private static final String REQUEST_TITLE = "Edit the seed lists";
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final NoteKey<SeedClearance> CLEARANCE_KEY = new NoteKey<>("cassandra/seeds", SeedClearance.class);
    private static final int SEEDS_PER_DATACENTER = 3;

    private final CassandraConnections connections;
    private final ProvisionerSelector provisioners;

    /**
     * The startup settings of one node.
     *
     * @param seeds the addresses in the node's seed list, including its own
     * @param autoBootstrap whether the node was started with {@code auto_bootstrap: true}
     */
    record StartupSettings(Set<String> seeds, boolean autoBootstrap) {}

    /**
     * The run's note that the check before the first decommission has ended.
     *
     * @param acceptance the operator's comment, if the seeds were accepted instead of found correct
     */
    record SeedClearance(Optional<String> acceptance) {}

    CheckSeedsHandler(CassandraConnections connections, ProvisionerSelector provisioners) {
        this.provisioners = provisioners;
        this.connections = connections;
    }

    @Override
    public Outcome advance(CheckSeeds step, StepContext context) {
        ClusterConnections clusterConnections = connections.forCluster(context.cluster());
        Ring ring = Ring.of(clusterConnections);
        if (!reportsSeeds(clusterConnections, ring.peers())) {
            return Outcome.done(
                    "Follow-up: this version of Cassandra does not report its seeds, so they were not checked. Where it is not done yet,  "
                            + describeSeedChange(ring.peers())
                            + ", and remove auto_bootstrap and initial_token from that file and from its template");
        }
        OperatorAcceptance acceptance = OperatorAcceptance.of(context);
        Optional<String> reason =
                acceptance.reason().or(() -> context.notes().find(CLEARANCE_KEY).flatMap(SeedClearance::acceptance));
        return evaluateSeeds(
                ring.peers(),
                readAll(clusterConnections, ring.peers()),
                new OperatorAcceptance(reason, acceptance.command()));
    }

    /** Returns the step's outcome while a node outside these datacenters has seeds only in them. */
    Optional<Outcome> checkBeforeDeparture(Set<String> leavingDatacenters, StepContext context) {
        if (context.notes().find(CLEARANCE_KEY).isPresent()) {
            return Optional.empty();
        }
        Optional<Outcome> request = Optional.empty();
        if (context.confirmation().isEmpty()) {
            ClusterConnections clusterConnections = connections.forCluster(context.cluster());
            List<Peer> staying = Ring.of(clusterConnections).peers().stream()
                    .filter(peer -> !leavingDatacenters.contains(peer.datacenter()))
                    .toList();
            boolean reportsSeeds = reportsSeeds(clusterConnections, staying);
            Map<String, StartupSettings> settings =
                    reportsSeeds ? readAll(clusterConnections, staying).results() : Map.of();
            // A node that is its own single seed reports that only after a restart.
            boolean isChangeVisible = reportsSeeds && staying.size() > 1;
            request = updateOrRequestSeeds(
                    provisioners.provisionerFor(context.cluster()).findSeedUpdater(),
                    staying,
                    settings,
                    isChangeVisible,
                    clusterConnections.directory(),
                    context);
        }
        if (request.isEmpty()) {
            context.notes().put(CLEARANCE_KEY, new SeedClearance(context.confirmation()));
        }
        return request;
    }

    /** The provisioner's success suffices only where the nodes cannot show the change. */
    static Optional<Outcome> updateOrRequestSeeds(
            Optional<SeedUpdater> updater,
            List<Peer> staying,
            Map<String, StartupSettings> settings,
            boolean isChangeVisible,
            NodeDirectory directory,
            StepContext context) {
        String acceptCommand = OperatorAcceptance.of(context).command();
        if (updater.isEmpty()) {
            return requestStayingSeeds(staying, settings, isChangeVisible, Optional.empty(), acceptCommand);
        }
        List<String> seeds = suggestSeeds(staying);
        List<NodeOrder> orders = listWithoutStayingSeed(staying, settings).stream()
                .map(peer -> SeedUpdates.createOrder(peer, seeds, directory, context.cluster()))
                .toList();
        SeedUpdates updates = new SeedUpdates(updater.get(), context);
        return updates.advance(orders).or(() -> {
            Optional<String> failure = updates.describeFirstFailure(orders);
            return isChangeVisible || failure.isPresent()
                    ? requestStayingSeeds(staying, settings, isChangeVisible, failure, acceptCommand)
                    : Optional.empty();
        });
    }

    private static List<Peer> listWithoutStayingSeed(List<Peer> staying, Map<String, StartupSettings> settingsByNode) {
        List<String> addresses = staying.stream().map(Peer::address).toList();
        return staying.stream()
                .filter(peer -> Optional.ofNullable(settingsByNode.get(peer.address()))
                        .filter(settings -> !Collections.disjoint(settings.seeds(), addresses))
                        .isEmpty())
                .toList();
    }

    /** Asks for new seeds on each staying node that has no staying seed, or whose seeds could not be read. */
    static Optional<Outcome> requestStayingSeeds(
            List<Peer> staying,
            Map<String, StartupSettings> settingsByNode,
            boolean isChangeVisible,
            Optional<String> updateFailure,
            String acceptCommand) {
        String nodes = listWithoutStayingSeed(staying, settingsByNode).stream()
                .map(Peer::address)
                .collect(Collectors.joining(", "));
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Outcome.NeedsOperator(
                CassandraCode.SEEDS_LEAVING,
                Progress.unmeasured("No old node leaves yet, because Convoy sees no seed that stays on " + nodes),
                OperatorRequest.ofConfirmation(
                        REQUEST_TITLE,
                        "Does each of these nodes have a seed that stays?",
                        List.of(
                                "On " + nodes + ", " + describeSeedChange(staying)
                                        + "."
                                        + updateFailure
                                                .map(failure -> " " + failure)
                                                .orElse(""),
                                (isChangeVisible
                                                ? "Convoy has the nodes reload the list, and continues by itself. If a node does not answer, continue with: "
                                                : "Convoy cannot see the change on Cassandra 3.11 or on a single node. Confirm it with: ")
                                        + acceptCommand)),
                POLL_INTERVAL));
    }

    private static boolean reportsSeeds(ClusterConnections clusterConnections, List<Peer> nodes) {
        return nodes.stream()
                .allMatch(
                        node -> clusterConnections.capabilities(node.address()).has(NodeFeature.SEED_LIST));
    }

    private NodeResponses<StartupSettings> readAll(ClusterConnections clusterConnections, List<Peer> nodes) {
        return NodeResponses.queryAll(
                nodes.stream().map(Peer::address).toList(),
                node -> readStartupSettings(clusterConnections, node),
                connections.executor());
    }

    static StartupSettings readStartupSettings(ClusterConnections clusterConnections, String node) {
        EffectiveSettings settings =
                EffectiveSettings.of(clusterConnections.capabilities(node).readSettings());
        Set<String> seeds = new TreeSet<>(clusterConnections
                .storageService(node)
                .reloadSeeds()
                .orElseThrow(() -> new UnreachableException(
                        node + " cannot read the seeds from its cassandra.yaml; see its log")));
        // Cassandra's reloadSeeds operation omits the queried node from the seeds that it returns. Whether that node is
        // itself a seed is therefore read from the settings with which it started.
        String configuredSeeds = settings.find("seed_provider.parameters.seeds").orElse("");
        if (Arrays.stream(configuredSeeds.split(",", -1))
                .map(String::strip)
                .anyMatch(seed -> seed.equals(node) || seed.startsWith(node + ":"))) {
            seeds.add(node);
        }
        return new StartupSettings(seeds, settings.hasValue("auto_bootstrap", "true"));
    }

    static Outcome evaluateSeeds(List<Peer> ring, NodeResponses<StartupSettings> nodes, OperatorAcceptance acceptance) {
        Set<String> members = ring.stream().map(Peer::address).collect(Collectors.toSet());
        String advice = describeSeedChange(ring);
        List<String> nodesWithoutValidSeed =
                selectAddresses(nodes, node -> Collections.disjoint(node.seeds(), members));
        List<String> nodesWithStaleSeeds = selectAddresses(nodes, node -> !members.containsAll(node.seeds()));
        List<String> nodesWithoutBootstrap = selectAddresses(nodes, node -> !node.autoBootstrap());
        if (!nodesWithoutValidSeed.isEmpty() && acceptance.reason().isEmpty()) {
            return Outcome.NeedsOperator.of(
                    CassandraCode.SEEDS_LEAVING,
                    REQUEST_TITLE,
                    "No seed of " + String.join(", ", nodesWithoutValidSeed) + " is still in the ring",
                    List.of(
                            "On " + String.join(", ", nodesWithoutValidSeed) + ", " + advice
                                    + ". Convoy has the nodes reload the list;"
                                    + " only a node that is to be its own single seed needs a restart.",
                            "To finish the run without this change: " + acceptance.command()),
                    POLL_INTERVAL);
        }
        List<String> evidence = new ArrayList<>();
        evidence.add(
                nodesWithoutValidSeed.isEmpty()
                        ? "Of " + Plurals.format(nodes.results().size(), "node")
                                + " that answered, each has a seed that is in the ring"
                        : "Accepted that no seed of " + String.join(", ", nodesWithoutValidSeed) + " is in the ring: "
                                + acceptance.reason().orElse(""));
        if (!nodesWithStaleSeeds.isEmpty()) {
            evidence.add("Follow-up: the seeds of " + String.join(", ", nodesWithStaleSeeds)
                    + " name nodes that have left; " + advice);
        }
        if (!nodesWithoutBootstrap.isEmpty()) {
            evidence.add("Follow-up: " + String.join(", ", nodesWithoutBootstrap)
                    + " started with auto_bootstrap: false, which does no harm"
                    + " to a node that has joined. Remove auto_bootstrap and initial_token from cassandra.yaml and from its"
                    + " template, or a node that is added later joins empty");
        }
        nodes.failures().forEach((node, reason) -> evidence.add("Not checked on " + node + ": " + reason));
        return nodes.results().isEmpty() && acceptance.reason().isEmpty()
                ? new Outcome.Blocked(
                        RunCode.NODES_UNREADABLE,
                        "No node's seeds could be read: "
                                + String.join("; ", nodes.failures().values()),
                        POLL_INTERVAL)
                : new Outcome.Done(evidence);
    }

    private static String describeSeedChange(List<Peer> ring) {
        return "set seed_provider's seeds to \"" + String.join(",", suggestSeeds(ring)) + "\" in cassandra.yaml";
    }

    private static List<String> selectAddresses(
            NodeResponses<StartupSettings> nodes, Predicate<StartupSettings> condition) {
        return nodes.results().entrySet().stream()
                .filter(node -> condition.test(node.getValue()))
                .map(Map.Entry::getKey)
                .sorted(AddressOrder.BY_NUMBER)
                .toList();
    }

    /** Suggests up to three seeds for each datacenter, from different racks if possible. */
    static List<String> suggestSeeds(List<Peer> ring) {
        Map<String, List<Peer>> datacenters = ring.stream()
                .sorted(Comparator.comparing(Peer::address, AddressOrder.BY_NUMBER))
                .collect(Collectors.groupingBy(Peer::datacenter, TreeMap::new, Collectors.toList()));
        List<String> seeds = new ArrayList<>();
        for (List<Peer> peers : datacenters.values()) {
            Map<String, Peer> firstInRack = new TreeMap<>();
            peers.forEach(peer -> firstInRack.putIfAbsent(peer.rack(), peer));
            Stream.concat(firstInRack.values().stream(), peers.stream())
                    .map(Peer::address)
                    .distinct()
                    .limit(SEEDS_PER_DATACENTER)
                    .forEach(seeds::add);
        }
        return seeds;
    }
}
