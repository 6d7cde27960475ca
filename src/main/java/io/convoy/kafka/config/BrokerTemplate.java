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
 * <p>It has three layers: the settings that Convoy derives from the source, then {@code target.settings}, then the
 * settings of one node or role. Listeners keep the source's names and ports and use each node's own address; a wildcard
 * bind address is kept.
 *
 * @param source the configuration of the old broker that serves as the model
 * @param derivedSettings the settings inherited from that broker, plus those that the strategy adds
 * @param targetSettings the inventory's {@code target.settings}
 * @param quorumListeners the controllers' listeners; empty if the metadata is in ZooKeeper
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

    /**
     * Builds the step that provisions the brokers. A broker among the voters is also a controller, and each broker gets
     * its rack if the cluster uses racks.
     */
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

    /**
     * Builds the step that provisions dedicated controllers. They need the brokers' settings, which govern topic
     * creation and leader election.
     */
    public ProvisionNodes controllers(String datacenter, String version, List<PlannedNode> nodes) {
        return new ProvisionNodes(datacenter, SOFTWARE, version, nodes, settings(Role.CONTROLLER));
    }

    /**
     * Returns the new brokers' settings that differ from the source's. The check of the new brokers expects these
     * values.
     */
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

    /**
     * Returns the sorted keys of {@code target.settings} that a different cluster-wide dynamic default would override.
     */
    public List<String> overriddenChoices() {
        EffectiveSettings clusterWide = new EffectiveSettings(source.running().clusterWide());
        EffectiveSettings wanted = new EffectiveSettings(chosen);
        return chosen.keySet().stream()
                .filter(key -> clusterWide.keys().contains(EffectiveSettings.canonicalKey(key)))
                .filter(key -> !clusterWide.hasSameValue(EffectiveSettings.canonicalKey(key), wanted))
                .sorted()
                .toList();
    }

    /** Returns the configuration of a new broker that is not a controller. */
    public BrokerFile broker() {
        return new BrokerFile(settings(Role.BROKER), Set.of());
    }

    private Map<String, String> settings(Role role) {
        Map<String, String> settings = EffectiveSettings.overlay(derived, chosen);
        // The operator sets an empty value to drop a key whose value Convoy could not read.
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
                Listener own = named(boundListeners(), listener).orElse(listener.withHost(NodeOrder.ADDRESS_PLACEHOLDER));
                bound.add(own.isWildcard() ? listener.withHost(own.host()) : listener.withHost(NodeOrder.ADDRESS_PLACEHOLDER));
                advertised.add(listener.withHost(NodeOrder.ADDRESS_PLACEHOLDER));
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
                .map(listener -> listener.isWildcard() ? listener : listener.withHost(NodeOrder.ADDRESS_PLACEHOLDER))
                .toList());
    }

    private List<Listener> advertisedListeners() {
        return chosenListeners(BrokerFile.ADVERTISED_LISTENERS)
                .orElseGet(() -> chosenListeners(BrokerFile.LISTENERS).orElseGet(source::advertised).stream()
                        .map(listener -> listener.withHost(NodeOrder.ADDRESS_PLACEHOLDER))
                        .toList());
    }

    private Optional<List<Listener>> chosenListeners(String key) {
        return Optional.ofNullable(chosen.get(key)).map(Listener::parseAll);
    }

    /**
     * Removes the controllers' listeners from the list. For KRaft it also removes the control plane listener, which
     * only ZooKeeper clusters use.
     */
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

    /**
     * Builds {@code listener.security.protocol.map} with Kafka's defaults made explicit: a listener named after a
     * protocol uses that protocol, and a controller listener uses plain text.
     */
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
