package io.convoy.kafka.config;

import io.convoy.kafka.model.BrokerFile;
import io.convoy.kafka.model.Listener;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.PlannedNode;
import io.convoy.provision.NodeOrder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The complete configuration of a cluster's new brokers and controllers.
 *
 * <p>It has three layers: what Convoy derives from the source, then {@code target.settings}, then what belongs to one node or role.
 * Listeners keep the source's names and ports and move to each node's own address; a wildcard bind address stays.
 *
 * @param source the old broker that is the model
 * @param derived the settings that are inherited from it, and those that the strategy adds
 * @param chosen {@code target.settings}
 * @param quorumListeners the controllers' listeners; empty where the metadata is in ZooKeeper
 */
public record BrokerTemplate(
        BrokerFile source, Map<String, String> derived, Map<String, String> chosen, List<Listener> quorumListeners) {

    public static final String SOFTWARE = "kafka";

    private static final String ROLES = "process.roles";
    private static final String CONTROL_PLANE = "control.plane.listener.name";

    /** The values of {@code process.roles}. */
    private enum Role {
        BROKER("broker"),
        CONTROLLER("controller"),
        COMBINED("broker,controller");

        private final String value;

        Role(String value) {
            this.value = value;
        }
    }

    public BrokerTemplate {
        derived = Map.copyOf(derived);
        chosen = Map.copyOf(chosen);
        quorumListeners = List.copyOf(quorumListeners);
    }

    /** Orders brokers. Those among the voters are controllers too, and each gets its rack if the cluster uses racks. */
    public ProvisionNodes brokers(
            String datacenter, String version, List<PlannedNode> nodes, List<PlannedNode> voters, boolean hasRacks) {
        boolean allVote = !nodes.isEmpty() && voters.containsAll(nodes);
        Map<String, String> common = settings(allVote ? Role.COMBINED : Role.BROKER);
        Map<String, Map<String, String>> byNode = new TreeMap<>();
        for (PlannedNode node : nodes) {
            Map<String, String> own = voters.contains(node) ? settings(Role.COMBINED) : new TreeMap<>();
            own.entrySet().removeAll(common.entrySet());
            if (hasRacks) {
                own.put("broker.rack", node.rack());
            }
            if (quorumListeners.isEmpty()) {
                node.number().ifPresent(id -> own.put("broker.id", id.toString()));
            }
            if (!own.isEmpty()) {
                byNode.put(node.name(), own);
            }
        }
        return new ProvisionNodes(datacenter, SOFTWARE, version, nodes, common, Optional.of(byNode));
    }

    /** Orders dedicated controllers. They need the brokers' settings, because they create topics and elect leaders by them. */
    public ProvisionNodes controllers(String datacenter, String version, List<PlannedNode> nodes) {
        return new ProvisionNodes(datacenter, SOFTWARE, version, nodes, settings(Role.CONTROLLER));
    }

    /** Returns the ordered settings that differ from the source's. The check of the new brokers expects these values. */
    public Map<String, String> plannedDifferences() {
        Map<String, String> differences = settings(Role.BROKER);
        differences
                .keySet()
                .removeAll(Set.of(ROLES, "cluster.id", "initial.controllers", "controller.quorum.bootstrap.servers"));
        differences.entrySet().removeIf(setting -> !chosen.containsKey(setting.getKey()) && isInherited(setting));
        chosen.forEach(differences::putIfAbsent);
        return differences;
    }

    private boolean isInherited(Map.Entry<String, String> setting) {
        return source.secrets().contains(setting.getKey())
                || setting.getValue().equals(source.running().effective().get(setting.getKey()));
    }

    /** Returns the chosen keys that another dynamic default of the source's cluster would override, sorted. */
    public List<String> overriddenChoices() {
        EffectiveSettings clusterWide = new EffectiveSettings(source.running().clusterWide());
        EffectiveSettings wanted = new EffectiveSettings(chosen);
        return chosen.keySet().stream()
                .filter(key -> clusterWide.keys().contains(EffectiveSettings.canonicalKey(key)))
                .filter(key -> !clusterWide.hasSameValue(EffectiveSettings.canonicalKey(key), wanted))
                .sorted()
                .toList();
    }

    /** Returns the configuration of a new broker that is no controller. */
    public BrokerFile broker() {
        return new BrokerFile(settings(Role.BROKER), Set.of());
    }

    private Map<String, String> settings(Role role) {
        Map<String, String> settings = EffectiveSettings.overlay(derived, chosen);
        // An empty value is how the operator drops a key that could not be read.
        source.secrets().forEach(key -> settings.remove(key, ""));
        List<Listener> bound = new ArrayList<>();
        List<Listener> advertised = new ArrayList<>();
        if (role == Role.CONTROLLER) {
            settings.remove(BrokerFile.INTER_BROKER_LISTENER);
            settings.remove(BrokerFile.INTER_BROKER_SECURITY);
        } else {
            bound.addAll(forBrokers(boundListeners()));
            advertised.addAll(forBrokers(advertisedListeners()));
        }
        if (role != Role.BROKER) {
            for (Listener listener : quorumListeners) {
                Listener own = named(boundListeners(), listener).orElse(listener.withHost(NodeOrder.ADDRESS));
                bound.add(own.isWildcard() ? listener.withHost(own.host()) : listener.withHost(NodeOrder.ADDRESS));
                advertised.add(listener.withHost(NodeOrder.ADDRESS));
            }
        }
        settings.put(BrokerFile.LISTENERS, Listener.join(bound));
        settings.put(BrokerFile.ADVERTISED_LISTENERS, Listener.join(advertised));
        if (!quorumListeners.isEmpty()) {
            settings.put(ROLES, role.value);
            settings.put(BrokerFile.CONTROLLER_LISTENER_NAMES, String.join(",", quorumNames()));
        }
        settings.put(BrokerFile.PROTOCOL_MAP, protocolMap(settings));
        return settings;
    }

    private List<Listener> boundListeners() {
        return chosenListeners(BrokerFile.LISTENERS).orElseGet(() -> source.bound().stream()
                .map(listener -> listener.isWildcard() ? listener : listener.withHost(NodeOrder.ADDRESS))
                .toList());
    }

    private List<Listener> advertisedListeners() {
        return chosenListeners(BrokerFile.ADVERTISED_LISTENERS)
                .orElseGet(() -> chosenListeners(BrokerFile.LISTENERS).orElseGet(source::advertised).stream()
                        .map(listener -> listener.withHost(NodeOrder.ADDRESS))
                        .toList());
    }

    private Optional<List<Listener>> chosenListeners(String key) {
        return Optional.ofNullable(chosen.get(key)).map(Listener::parseAll);
    }

    /** Leaves out the controllers' listeners. KRaft has no use for the control plane listener of a ZooKeeper cluster. */
    private List<Listener> forBrokers(List<Listener> listeners) {
        Set<String> others = new HashSet<>(quorumNames());
        if (!quorumListeners.isEmpty()) {
            others.addAll(source.controllerListenerNames());
            source.find(CONTROL_PLANE).ifPresent(name -> others.add(name.toUpperCase(Locale.ROOT)));
        }
        return listeners.stream()
                .filter(listener -> !others.contains(listener.name()))
                .toList();
    }

    private static Optional<Listener> named(List<Listener> listeners, Listener like) {
        return listeners.stream()
                .filter(listener -> listener.name().equals(like.name()))
                .findFirst();
    }

    private List<String> quorumNames() {
        return quorumListeners.stream().map(Listener::name).toList();
    }

    /** Spells out Kafka's defaults: a listener named after a protocol speaks it, and a controller listener speaks plain text. */
    private String protocolMap(Map<String, String> settings) {
        Map<String, String> protocols = new TreeMap<>(new BrokerFile(derived, Set.of()).protocols());
        protocols.putAll(new BrokerFile(settings, Set.of()).protocols());
        quorumNames().forEach(name -> protocols.putIfAbsent(name, isProtocol(name) ? name : BrokerFile.PLAINTEXT));
        boundListeners().stream()
                .map(Listener::name)
                .filter(BrokerTemplate::isProtocol)
                .forEach(name -> protocols.putIfAbsent(name, name));
        return protocols.entrySet().stream()
                .map(entry -> entry.getKey() + ":" + entry.getValue())
                .collect(Collectors.joining(","));
    }

    static boolean isProtocol(String name) {
        return name.matches("(SASL_)?(PLAINTEXT|SSL)");
    }
}
