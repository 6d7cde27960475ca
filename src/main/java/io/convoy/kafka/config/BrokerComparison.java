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
 * Compares the effective settings of new brokers with those of an old broker, after applying the differences that the
 * plan specifies.
 *
 * <p>If Kafka hides a key's value, the comparison checks only whether the key is set. A key that only one of the two
 * Kafka versions defines is compared only if it was set explicitly.
 */
public final class BrokerComparison {

    private static final String DEFAULT_LOG_DIRECTORY = "/tmp/kafka-logs";

    private final BrokerFile source;
    private final Map<String, String> planned;
    private final BrokerFile expectedFile;
    private final EffectiveSettings expected;
    private final SettingsComparison result = new SettingsComparison();

    /** Creates a comparison that expects the source broker's settings, overridden by the planned settings. */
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

    /** Compares one new broker with the expected settings and adds the differences to the result. */
    public void compare(PlannedBroker broker, BrokerFile actual) {
        String node = broker.node();
        if (actual.running().effective().isEmpty()) {
            result.compareSetting(node, "its configuration", Optional.of("readable"), Optional.of("not reported"), true);
            return;
        }
        // Kafka treats an empty string as a rack name, and then refuses to create topics while other brokers have no
        // rack.
        result.compareSetting(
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
            result.recordNotChecked(node, key + ", which its Kafka version does not have");
            return;
        }
        Optional<String> shown = wanted.map(Value::shown);
        if (wanted.get().shown().contains(NodeOrder.ADDRESS_PLACEHOLDER)
                || wanted.get().shown().contains(NodeOrder.NAME_PLACEHOLDER)) {
            result.recordNotChecked(node, key + ", which differs from node to node");
        } else if (wanted.map(Value::normal).equals(actual.map(Value::normal))) {
            result.compareSetting(node, key, shown, shown, false);
        } else {
            boolean isCritical = SettingKeys.isCritical(key) && !isHigherLimit(key, wanted.get(), actual);
            result.compareSetting(node, key, shown, actual.map(Value::shown), isCritical);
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
            result.recordNotChecked(node, "the value of " + key + ", which Kafka does not reveal");
        } else if (isWanted != isSet) {
            boolean isCritical = SettingKeys.AUTHORIZER_KEYS.contains(key)
                    ? expectedFile.find(SettingKeys.AUTHORIZER).isPresent()
                    : SettingKeys.isCritical(key);
            // The suffix shows that no value is compared, which allows the keys of secrets to be reported too.
            result.compareSetting(node, key + " (value hidden)", presence(isWanted), presence(isSet), isCritical);
        }
    }

    private static Optional<String> presence(boolean isSet) {
        return isSet ? Optional.of("set") : Optional.empty();
    }

    /**
     * Compares the listeners. A missing listener cuts its clients off from the broker's partitions, and an additional
     * listener opens unplanned access.
     */
    private void compareListeners(String node, BrokerFile actual) {
        Map<String, String> wanted = expectedFile.listeners();
        Map<String, String> offered = actual.listeners();
        Set<String> names = new TreeSet<>(wanted.keySet());
        names.addAll(offered.keySet());
        for (String name : names) {
            result.compareSetting(
                    node,
                    "listener " + name,
                    Optional.ofNullable(wanted.get(name)),
                    Optional.ofNullable(offered.get(name)),
                    true);
            if (wanted.containsKey(name) && offered.containsKey(name)) {
                Optional<String> port = advertisedPort(expectedFile, name);
                Optional<String> found = advertisedPort(actual, name);
                result.compareSetting(node, "advertised port of " + name, port, found, port.isPresent() && found.isEmpty());
            }
        }
    }

    private static Optional<String> advertisedPort(BrokerFile file, String name) {
        return file.advertised().stream()
                .filter(listener -> listener.name().equals(name))
                .map(listener -> Integer.toString(listener.port()))
                .findFirst();
    }

    /** Reports a broker that uses Kafka's default log directory, which many systems empty at every boot. */
    private void compareLogDirectory(String node, BrokerFile actual) {
        Optional<String> directory = actual.find("log.dirs").or(() -> actual.find("log.dir"));
        if (directory.orElse(DEFAULT_LOG_DIRECTORY).equals(DEFAULT_LOG_DIRECTORY)
                && !planned.containsValue(DEFAULT_LOG_DIRECTORY)) {
            result.compareSetting(
                    node, "log.dirs", Optional.of("a permanent directory"), Optional.of(DEFAULT_LOG_DIRECTORY), true);
        }
    }
}
