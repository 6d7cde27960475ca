package io.convoy.kafka.config;

import io.convoy.kafka.config.EffectiveSettings.Value;
import io.convoy.kafka.model.BrokerFile;
import io.convoy.plan.model.PlannedBroker;
import io.convoy.provision.NodeOrder;
import io.convoy.provision.SettingsComparison;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares the effective settings of new brokers with those of an old one, overlaid with the differences that the plan has ordered.
 *
 * <p>Of a key whose value Kafka hides, it can tell only whether it is set. A key that only one of two Kafka versions defines is
 * compared only where it was set explicitly.
 */
public final class BrokerComparison {

    private static final String DEFAULT_LOG_DIRECTORY = "/tmp/kafka-logs";

    private final BrokerFile source;
    private final Map<String, String> planned;
    private final BrokerFile expectedFile;
    private final EffectiveSettings expected;
    private final SettingsComparison result = new SettingsComparison();

    /** Expects the source's settings, except for the planned ones. */
    public BrokerComparison(BrokerFile source, Map<String, String> planned) {
        Map<String, String> all = EffectiveSettings.overlay(source.running().effective(), planned);
        this.source = source;
        this.planned = Map.copyOf(planned);
        this.expectedFile = new BrokerFile(all, Set.of());
        this.expected = new EffectiveSettings(all);
    }

    public SettingsComparison result() {
        return result;
    }

    /** Adds one broker to the result. */
    public void compare(PlannedBroker broker, BrokerFile actual) {
        String node = broker.node();
        if (actual.running().effective().isEmpty()) {
            result.compare(node, "its configuration", Optional.of("readable"), Optional.of("not reported"), true);
            return;
        }
        // Kafka takes an empty text for a rack, and then refuses to create topics while other brokers have none.
        result.compare(
                node,
                "broker.rack",
                broker.rack(),
                Optional.ofNullable(actual.settings().get("broker.rack")),
                true);
        compareListeners(node, actual);
        compareLogDirectory(node, actual);
        Set<String> hidden = new TreeSet<>(source.commonSecrets());
        hidden.addAll(actual.commonSecrets());
        planned.keySet().stream().filter(SettingKeys.AUTHORIZER_KEYS::contains).forEach(hidden::add);
        hidden.stream().filter(key -> appliesTo(actual, key)).forEach(key -> compareHidden(node, key, actual));
        EffectiveSettings found = new EffectiveSettings(actual.running().effective());
        Set<String> keys = new TreeSet<>(expected.keys());
        keys.addAll(found.keys());
        keys.removeAll(hidden);
        keys.stream().filter(key -> appliesTo(actual, key)).forEach(key -> compareValue(node, key, found));
    }

    private static boolean appliesTo(BrokerFile actual, String key) {
        boolean isKRaft = actual.find("process.roles").isPresent();
        return BrokerFile.isCommon(key)
                && !key.equals(BrokerFile.PROTOCOL_MAP)
                && !(isKRaft && SettingKeys.isZooKeeperOnly(key));
    }

    private void compareValue(String node, String key, EffectiveSettings found) {
        Optional<Value> wanted = expected.find(key);
        Optional<Value> actual = found.find(key);
        if (wanted.isEmpty() || (actual.isEmpty() && !isExplicit(key))) {
            return;
        }
        if (actual.isEmpty() && SettingKeys.isRemovedInKafka4(key)) {
            result.notChecked(node, key + ", which its Kafka version does not have");
            return;
        }
        Optional<String> shown = wanted.map(Value::shown);
        if (wanted.get().shown().contains(NodeOrder.ADDRESS)
                || wanted.get().shown().contains(NodeOrder.NAME)) {
            result.notChecked(node, key + ", which differs from node to node");
        } else if (wanted.map(Value::normal).equals(actual.map(Value::normal))) {
            result.compare(node, key, shown, shown, false);
        } else {
            boolean isCritical = SettingKeys.isCritical(key) && !isHigherLimit(key, wanted.get(), actual);
            result.compare(node, key, shown, actual.map(Value::shown), isCritical);
        }
    }

    private boolean isExplicit(String key) {
        return planned.containsKey(key) || source.settings().containsKey(key);
    }

    private static boolean isHigherLimit(String key, Value wanted, Optional<Value> actual) {
        return SettingKeys.isMinimum(key)
                && actual.flatMap(Value::number)
                        .flatMap(limit -> wanted.number().map(least -> limit.compareTo(least) > 0))
                        .orElse(false);
    }

    private void compareHidden(String node, String key, BrokerFile actual) {
        boolean isWanted = planned.containsKey(key)
                ? !planned.get(key).isEmpty()
                : source.secrets().contains(key) || source.settings().containsKey(key);
        boolean isSet = actual.secrets().contains(key) || actual.settings().containsKey(key);
        if (isWanted && isSet) {
            result.notChecked(node, "the value of " + key + ", which Kafka does not reveal");
        } else if (isWanted != isSet) {
            boolean isCritical = SettingKeys.AUTHORIZER_KEYS.contains(key)
                    ? expectedFile.find(SettingKeys.AUTHORIZER).isPresent()
                    : SettingKeys.isCritical(key);
            // The suffix tells that no value is compared, so that the keys of secrets can be reported too.
            result.compare(node, key + " (value hidden)", presence(isWanted), presence(isSet), isCritical);
        }
    }

    private static Optional<String> presence(boolean isSet) {
        return isSet ? Optional.of("set") : Optional.empty();
    }

    /** Clients of a missing listener lose the broker's partitions, and an additional listener is another way in. */
    private void compareListeners(String node, BrokerFile actual) {
        Map<String, String> wanted = expectedFile.listeners();
        Map<String, String> offered = actual.listeners();
        Set<String> names = new TreeSet<>(wanted.keySet());
        names.addAll(offered.keySet());
        for (String name : names) {
            result.compare(
                    node,
                    "listener " + name,
                    Optional.ofNullable(wanted.get(name)),
                    Optional.ofNullable(offered.get(name)),
                    true);
            if (wanted.containsKey(name) && offered.containsKey(name)) {
                Optional<String> port = advertisedPort(expectedFile, name);
                Optional<String> found = advertisedPort(actual, name);
                result.compare(node, "advertised port of " + name, port, found, port.isPresent() && found.isEmpty());
            }
        }
    }

    private static Optional<String> advertisedPort(BrokerFile file, String name) {
        return file.advertised().stream()
                .filter(listener -> listener.name().equals(name))
                .map(listener -> Integer.toString(listener.port()))
                .findFirst();
    }

    /** Many systems empty Kafka's default directory at every boot. */
    private void compareLogDirectory(String node, BrokerFile actual) {
        Optional<String> directory = actual.find("log.dirs").or(() -> actual.find("log.dir"));
        if (directory.orElse(DEFAULT_LOG_DIRECTORY).equals(DEFAULT_LOG_DIRECTORY)
                && !planned.containsValue(DEFAULT_LOG_DIRECTORY)) {
            result.compare(
                    node, "log.dirs", Optional.of("a permanent directory"), Optional.of(DEFAULT_LOG_DIRECTORY), true);
        }
    }
}
