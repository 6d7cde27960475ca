package io.convoy.kafka.planning;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Provisioning;
import io.convoy.kafka.config.BrokerTemplate;
import io.convoy.kafka.config.InheritedSettings;
import io.convoy.kafka.config.VersionChange;
import io.convoy.kafka.config.Voters;
import io.convoy.kafka.managed.ManagedService;
import io.convoy.kafka.managed.ServiceTraces;
import io.convoy.kafka.model.BrokerFile;
import io.convoy.kafka.model.Listener;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.twoclusters.TwoClusterMigration;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.PlannedNode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/**
 * Derives the configuration of a new KRaft cluster: the source's settings that are valid there, its own controller
 * quorum, and the two keys for formatting its storage, {@code cluster.id} and {@code initial.controllers}. The same
 * migration always gives the same result.
 */
final class Founding {

    static final String AUTO_CREATE = "auto.create.topics.enable";

    private static final String CONTROLLER = "CONTROLLER";
    private static final int CONTROLLER_PORT = 9093;
    private static final int VOTERS = 3;
    private static final int REPLICAS = 3;

    private Founding() {}

    /** Derives the new cluster's id from the cluster name, the destination and the source's cluster id. */
    static String clusterId(TwoClusterMigration move) {
        return derivedFrom(move.nodes().cluster().name() + " " + move.destination() + " beside "
                + move.seen().map(seen -> seen.view().clusterId()).orElse("an unobserved cluster"));
    }

    static ProvisionNodes brokers(TwoClusterMigration move) {
        return template(move)
                .brokers(
                        move.destination(),
                        VersionChange.of(move.nodes().cluster()).target(),
                        move.numbered(),
                        voters(move),
                        true);
    }

    static BrokerTemplate template(TwoClusterMigration move) {
        Cluster cluster = move.nodes().cluster();
        BrokerFile source =
                service(move).isPresent() || move.sourceBroker().settings().isEmpty()
                        ? InheritedSettings.dataSettingsOf(
                                move.sourceBroker(), move.nodes().port())
                        : move.sourceBroker();
        Map<String, String> chosen = Provisioning.of(cluster).serverSettings();
        Listener controller = controllerListener(source, chosen);
        Map<String, String> settings = InheritedSettings.forSecondCluster(source, VersionChange.of(cluster));
        settings.putAll(quorum(move, controller.port()));
        settings.putAll(replication(source, Math.max(1, move.nodes().target().size())));
        if ("SSL".equals(source.listeners().get(source.interBroker()))
                && !source.protocols().containsKey(controller.name())) {
            settings.merge(BrokerFile.PROTOCOL_MAP, controller.name() + ":SSL", (map, more) -> map + "," + more);
        }
        // A consumer that connects before its topic exists would create the topic with the wrong number of partitions.
        settings.put(AUTO_CREATE, "false");
        return new BrokerTemplate(source, settings, chosen, List.of(controller));
    }

    /**
     * Returns the new brokers' settings that differ from the source's. The listeners are always included, because a
     * managed source's listeners are replaced.
     */
    static Map<String, String> plannedDifferences(TwoClusterMigration move) {
        BrokerTemplate template = template(move);
        Map<String, String> planned = new TreeMap<>(template.broker().settings());
        planned.keySet().retainAll(Set.of(BrokerFile.LISTENERS, BrokerFile.INTER_BROKER_LISTENER));
        planned.putAll(template.plannedDifferences());
        return planned;
    }

    /** Returns the managed service that runs the source's brokers. */
    static Optional<ManagedService> service(TwoClusterMigration move) {
        return ManagedService.of(new ServiceTraces(
                move.nodes().cluster().labels(),
                move.seen().map(TwoClusterMigration.Seen::view),
                move.sourceBroker().listeners().keySet()));
    }

    /**
     * Returns the source's controller listener if it has one, and otherwise a listener with an unused name and port.
     */
    private static Listener controllerListener(BrokerFile source, Map<String, String> chosen) {
        boolean isNameTaken = source.listeners().containsKey(CONTROLLER)
                && source.find("control.plane.listener.name")
                        .filter(CONTROLLER::equalsIgnoreCase)
                        .isEmpty();
        String name = source.controllerListenerNames().stream()
                .findFirst()
                .orElse(isNameTaken ? "KRAFT_" + CONTROLLER : CONTROLLER);
        List<Listener> bound = Optional.ofNullable(chosen.get(BrokerFile.LISTENERS))
                .map(Listener::parseAll)
                .orElseGet(source::bound);
        return bound.stream()
                .filter(listener -> listener.name().equals(name))
                .findFirst()
                .orElseGet(() -> new Listener(
                        name,
                        "",
                        IntStream.iterate(CONTROLLER_PORT, port -> port + 1)
                                .filter(port -> bound.stream().noneMatch(listener -> listener.port() == port))
                                .findFirst()
                                .orElseThrow()));
    }

    private static Map<String, String> quorum(TwoClusterMigration move, int port) {
        Function<PlannedNode, Endpoint> endpoint =
                node -> new Endpoint(node.address().orElse("unknown"), port);
        return Map.of(
                "cluster.id",
                clusterId(move),
                "initial.controllers",
                voters(move).stream()
                        .map(node -> node.number().orElseThrow() + "@" + endpoint.apply(node) + ":"
                                + derivedFrom(clusterId(move) + " " + node.name()))
                        .collect(Collectors.joining(",")),
                "controller.quorum.bootstrap.servers",
                voters(move).stream().map(endpoint).map(Endpoint::toString).collect(Collectors.joining(",")));
    }

    /**
     * Builds the replication settings from the source's values, capped at the number of brokers. Internal topics get
     * three replicas even if the source has fewer.
     */
    private static Map<String, String> replication(BrokerFile source, int brokers) {
        int replicas = Math.min(REPLICAS, brokers);
        int inSync = Math.max(1, replicas - 1);
        Map<String, String> settings = new TreeMap<>();
        Map.of("default.replication.factor", replicas, "min.insync.replicas", inSync)
                .forEach((key, usual) -> settings.put(
                        key,
                        Integer.toString(Math.min(brokers, number(source, key).orElse(usual)))));
        Map.of(
                        "offsets.topic.replication.factor", replicas,
                        "transaction.state.log.replication.factor", replicas,
                        "share.coordinator.state.topic.replication.factor", replicas)
                .forEach((key, least) -> settings.put(
                        key,
                        Integer.toString(Math.min(
                                brokers, Math.max(least, number(source, key).orElse(0))))));
        settings.put("transaction.state.log.min.isr", Integer.toString(inSync));
        settings.put("share.coordinator.state.topic.min.isr", Integer.toString(inSync));
        return settings;
    }

    private static Optional<Integer> number(BrokerFile source, String key) {
        return Optional.ofNullable(source.running().effective().get(key))
                .filter(value -> value.matches("\\d{1,4}"))
                .map(Integer::valueOf);
    }

    /**
     * Selects three voters, or one if there are fewer than three nodes. Two voters would tolerate no failure either.
     */
    private static List<PlannedNode> voters(TwoClusterMigration move) {
        return Voters.choose(move.numbered(), move.numbered().size() < VOTERS ? 1 : VOTERS);
    }

    private static String derivedFrom(String text) {
        UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
        String id = new Uuid(hash.getMostSignificantBits(), hash.getLeastSignificantBits()).toString();
        // Kafka's command-line tools would parse an id that starts with a dash as an option.
        return id.startsWith("-") ? derivedFrom(text + "'") : id;
    }

    /** Returns the reason why a new cluster cannot be formed from the target nodes, if there is one. */
    static Optional<Objection> objection(TwoClusterMigration move) {
        List<String> unknown = move.nodes().target().stream()
                .filter(node -> node.address().isEmpty())
                .map(PlannedNode::name)
                .toList();
        return unknown.isEmpty()
                ? Optional.empty()
                : Optional.of(new Objection(
                        "Target nodes without an address: " + Objection.names(unknown),
                        "Set their addresses in the inventory: the controllers of a new cluster use them to"
                                + " find each other"));
    }
}
