package io.convoy.kafka.config;

import io.convoy.inventory.model.Plurals;
import io.convoy.inventory.model.Provisioning;
import io.convoy.kafka.model.BrokerFile;
import io.convoy.kafka.model.Listener;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.kafka.model.Objection;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import io.convoy.provision.NodeOrder;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Produces plan findings about the new brokers' settings: warnings for the reviewer, and blockers for entries of {@code
 * target.settings} that cannot work.
 */
public final class OrderFindings {

    private static final String CHOSEN = "target.settings";

    /** Keys that Convoy sets for each node, or that would give every node the same host. */
    private static final Set<String> RESERVED = Set.of(
            "advertised.host.name",
            "advertised.port",
            "broker.id",
            "broker.rack",
            "cluster.id",
            "controller.listener.names",
            "controller.quorum.bootstrap.servers",
            "controller.quorum.voters",
            "host.name",
            "initial.controllers",
            "node.id",
            "port",
            "process.roles",
            "zookeeper.connect");

    private final BrokerTemplate template;
    private final MovingNodes nodes;
    private final BrokerFile ordered;
    private final List<Finding> findings = new ArrayList<>();

    private OrderFindings(BrokerTemplate template, MovingNodes nodes) {
        this.template = template;
        this.nodes = nodes;
        this.ordered = template.broker();
    }

    /** Returns the findings that hold for every strategy. */
    public static List<Finding> of(BrokerTemplate template, MovingNodes nodes) {
        OrderFindings found = new OrderFindings(template, nodes);
        template.chosen().forEach(found::checkChoice);
        found.checkListeners();
        found.checkZooKeeperSettings();
        found.reportDeliberateDifferences();
        found.reportHiddenValues();
        found.reportAdvertisedHosts();
        found.findings.addAll(PluginFindings.of(template.source()));
        return found.findings;
    }

    private void checkChoice(String key, String value) {
        String old = template.source().running().effective().getOrDefault(key, "");
        Optional<BigDecimal> number = EffectiveSettings.number(value.strip());
        if (RESERVED.contains(key)) {
            block(
                    key + " cannot be chosen: Convoy derives it for each node from the inventory.",
                    "Remove it. Ports belong into listeners, and racks to the target's nodes.");
        } else if (key.equals(BrokerFile.LISTENERS) || key.equals(BrokerFile.ADVERTISED_LISTENERS)) {
            checkListenerList(key, value);
        } else if (SettingKeys.isAboutData(key) && !isOfSameType(old, value.strip())) {
            block(
                    key + " is '" + value + "', which Kafka cannot parse.",
                    "Write a value like the source's, " + old + ".");
        } else if (key.matches(".*(replication\\.factor|min\\.isr|min\\.insync\\.replicas)")
                && number.filter(
                                replicas -> replicas.intValue() > nodes.target().size())
                        .isPresent()) {
            block(
                    key + " is " + value + ", but the target has "
                            + Plurals.format(nodes.target().size(), "broker") + ".",
                    "Lower it, or add brokers to the target.");
        }
    }

    private static boolean isOfSameType(String old, String value) {
        if (old.matches("true|false")) {
            return value.matches("(?i)true|false");
        }
        return EffectiveSettings.number(old).isEmpty() || value.matches("-?\\d+");
    }

    private void checkListenerList(String key, String value) {
        if (!Listener.isValidList(value)) {
            block(
                    key + " is '" + value + "', which is not a list of NAME://host:port.",
                    "Write for example PLAINTEXT://" + NodeOrder.ADDRESS_PLACEHOLDER + ":9092.");
            return;
        }
        boolean isBound = key.equals(BrokerFile.LISTENERS);
        for (Listener listener : Listener.parseAll(value)) {
            boolean isPerNode = listener.host().contains(NodeOrder.ADDRESS_PLACEHOLDER)
                    || listener.host().contains(NodeOrder.NAME_PLACEHOLDER);
            boolean isAllowed = listener.isWildcard() ? isBound : nodes.target().size() == 1;
            if (!isPerNode && !isAllowed) {
                block(
                        key + " gives every new broker the same host: " + listener + ".",
                        "Use " + NodeOrder.ADDRESS_PLACEHOLDER + " or " + NodeOrder.NAME_PLACEHOLDER + " in the host.");
            }
        }
    }

    private void checkListeners() {
        ordered.listeners().forEach((name, protocol) -> {
            if (!BrokerTemplate.isProtocol(protocol)) {
                block("Listener " + name + " has no security protocol.", "Add it to " + BrokerFile.PROTOCOL_MAP + ".");
            }
        });
        if (ordered.advertised().stream().noneMatch(listener -> listener.name().equals(ordered.interBroker()))) {
            block(
                    "The new brokers would not advertise " + ordered.interBroker() + ", the listener between brokers.",
                    "Add it to listeners, or name another one in " + BrokerFile.INTER_BROKER_LISTENER + ".");
        }
        for (Listener controller : template.quorumListeners()) {
            if (ordered.bound().stream().anyMatch(listener -> listener.port() == controller.port())
                    && template.chosen().containsKey(BrokerFile.LISTENERS)) {
                block(
                        "listeners uses port " + controller.port() + ", on which the controllers listen.",
                        "Choose another port.");
            }
        }
    }

    private void checkZooKeeperSettings() {
        Set<String> keys = Provisioning.of(nodes.cluster()).zooKeeperSettings().keySet();
        if (!keys.isEmpty() && !template.quorumListeners().isEmpty()) {
            block(
                    "The new side uses KRaft and has no ZooKeeper servers for " + Objection.names(keys) + ".",
                    "Remove the keys that start with " + Provisioning.ZOOKEEPER_PREFIX + ".");
        }
    }

    private void reportDeliberateDifferences() {
        EffectiveSettings old =
                new EffectiveSettings(template.source().running().effective());
        EffectiveSettings wanted = new EffectiveSettings(
                EffectiveSettings.overlay(template.source().running().effective(), template.chosen()));
        List<String> changes = template.chosen().keySet().stream()
                .filter(SettingKeys::isCritical)
                .map(EffectiveSettings::canonicalKey)
                .distinct()
                .sorted()
                .flatMap(key -> old
                        .find(key)
                        .flatMap(before -> wanted.find(key)
                                .filter(after -> !after.normal().equals(before.normal()))
                                .map(after -> key + " from " + before.shown() + " to " + after.shown()))
                        .stream())
                .toList();
        if (!changes.isEmpty()) {
            findings.add(new Finding(
                    Severity.WARNING,
                    CHOSEN,
                    "The new brokers change settings that can lose data, open access or break clients: "
                            + String.join("; ", changes) + ".",
                    "Approve only if this is intended. A shorter retention deletes records as soon as they have moved,"
                            + " and a rollback does not restore them."));
        }
    }

    private void reportHiddenValues() {
        List<String> hidden = template.source().commonSecrets().stream()
                .filter(key -> ordered.settings().containsKey(key)
                        && !template.chosen().containsKey(key))
                .toList();
        List<String> rights =
                hidden.stream().filter(SettingKeys.AUTHORIZER_KEYS::contains).toList();
        List<String> others =
                hidden.stream().filter(key -> !rights.contains(key)).toList();
        if (!rights.isEmpty()) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "authorization",
                    "The old brokers set " + String.join(" and ", rights)
                            + ", which decide who may do what. Kafka does not"
                            + " reveal the values, so Convoy can neither copy nor check them.",
                    "Copy them from an old broker's file into target.settings and plan again, or replace "
                            + placeholders(rights) + " when you install the files."));
        }
        if (!others.isEmpty()) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "secrets",
                    "Kafka does not reveal the values of " + String.join(", ", others)
                            + ". The orders have placeholders for them.",
                    "Replace " + placeholders(others) + " with the old brokers' values when you install the files. In"
                            + " target.settings you can name another reference, such as ${file:/path}, or an empty value"
                            + " to leave a key out."));
        }
        List<String> stores = ordered.settings().entrySet().stream()
                .filter(setting -> setting.getKey().matches(".*ssl\\.(key|trust)store\\.location"))
                .map(Map.Entry::getValue)
                .distinct()
                .sorted()
                .toList();
        if (!stores.isEmpty()) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "certificates",
                    "The new brokers read keys and certificates from " + String.join(", ", stores) + ".",
                    "Install these files on each new node, with a certificate for its own address. In target.settings"
                            + " a path may contain " + NodeOrder.NAME_PLACEHOLDER + "."));
        }
    }

    private static String placeholders(List<String> keys) {
        return keys.stream().map(Provisioning::secretPlaceholder).collect(Collectors.joining(", "));
    }

    /**
     * Warns if an old broker advertises several hosts. Convoy knows only one address for each new node, but a broker
     * may advertise a different name to each network.
     */
    private void reportAdvertisedHosts() {
        List<Listener> advertised = template.source().advertised().stream()
                .filter(listener ->
                        !listener.isWildcard() && ordered.listeners().containsKey(listener.name()))
                .toList();
        if (advertised.stream().map(Listener::host).distinct().count() > 1
                && !template.chosen().containsKey(BrokerFile.ADVERTISED_LISTENERS)) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "listeners",
                    "An old broker advertises several hosts: " + Listener.join(advertised)
                            + ". Each new broker advertises its address from the inventory on all listeners.",
                    "If some clients cannot reach that address, set advertised.listeners in target.settings, with "
                            + NodeOrder.NAME_PLACEHOLDER + " or " + NodeOrder.ADDRESS_PLACEHOLDER + " in the hosts."));
        }
    }

    private void block(String message, String remedy) {
        findings.add(new Finding(Severity.BLOCKER, CHOSEN, message, remedy));
    }
}
