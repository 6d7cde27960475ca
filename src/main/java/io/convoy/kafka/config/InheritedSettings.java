package io.convoy.kafka.config;

import io.convoy.inventory.model.Provisioning;
import io.convoy.kafka.model.BrokerConfiguration;
import io.convoy.kafka.model.Listener;
import io.convoy.provision.NodeOrder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Selects the settings that new nodes inherit from an old broker. A value that Kafka hides becomes a secret reference.
 */
public final class InheritedSettings {

    private static final String STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final Set<String> ZOOKEEPER_AUTHORIZERS =
            Set.of("kafka.security.authorizer.AclAuthorizer", "kafka.security.auth.SimpleAclAuthorizer");

    private InheritedSettings() {}

    /**
     * Returns the settings for nodes that join the source cluster. Its cluster-wide dynamic settings apply to them
     * automatically and are not copied.
     */
    public static Map<String, String> forSameCluster(
            BrokerConfiguration source, VersionChange versions, boolean isOnZooKeeper) {
        Map<String, String> settings = adaptToVersion(source, source.commonSettings(), versions);
        if (isOnZooKeeper && versions.isChange()) {
            settings.putIfAbsent(SettingKeys.PROTOCOL_VERSION, versions.sourceProtocol());
        }
        return settings;
    }

    /**
     * Returns the settings for the nodes of a new KRaft cluster, including the source's cluster-wide dynamic settings.
     */
    public static Map<String, String> forSecondCluster(BrokerConfiguration source, VersionChange versions) {
        Map<String, String> settings = adaptToVersion(
                source,
                EffectiveSettings.applyOverrides(
                        source.commonSettings(), source.runtime().clusterWide()),
                versions);
        settings.keySet().removeIf(key -> SettingKeys.isZooKeeperOnly(key) || !BrokerConfiguration.isCommon(key));
        settings.computeIfPresent(
                SettingKeys.AUTHORIZER,
                (key, name) -> ZOOKEEPER_AUTHORIZERS.contains(name) ? STANDARD_AUTHORIZER : name);
        return settings;
    }

    /**
     * Reduces the configuration of a managed service's broker to its data-related settings, because its listeners and
     * plugins work only in that service.
     */
    public static BrokerConfiguration keepDataSettings(BrokerConfiguration source, int port) {
        Map<String, String> settings = new TreeMap<>(source.runtime().effective());
        settings.entrySet()
                .removeIf(setting -> !SettingKeys.isDataSetting(setting.getKey())
                        || setting.getValue().isEmpty());
        settings.put(
                BrokerConfiguration.LISTENERS,
                new Listener(BrokerConfiguration.PLAINTEXT, NodeOrder.ADDRESS_PLACEHOLDER, port).toString());
        return new BrokerConfiguration(settings, Set.of());
    }

    /**
     * Returns the sorted access-control keys that {@link #keepDataSettings} drops and that the new listeners do not
     * replace.
     */
    public static List<String> listDroppedAccessKeys(BrokerConfiguration source) {
        Set<String> listenerKeys =
                Set.of(BrokerConfiguration.INTER_BROKER_LISTENER, SettingKeys.SASL_MECHANISMS, SettingKeys.CLIENT_AUTH);
        return source.commonSettings().keySet().stream()
                .filter(key -> source.find(key).isPresent()
                        && SettingKeys.withoutListener(key).equals(key))
                .filter(key -> SettingKeys.isCritical(key) && !SettingKeys.isDataSetting(key))
                .filter(key -> !SettingKeys.isZooKeeperOnly(key) && !listenerKeys.contains(key))
                .toList();
    }

    private static Map<String, String> adaptToVersion(
            BrokerConfiguration source, Map<String, String> commonSettings, VersionChange versions) {
        Map<String, String> settings = new TreeMap<>(commonSettings);
        source.commonSecrets().forEach(key -> settings.put(key, Provisioning.secretPlaceholder(key)));
        if (!versions.isChange()) {
            return settings;
        }
        // Keep the source's effective values: the default message size changed in 2.5, and the default timestamp limit
        // in 4.0.
        EffectiveSettings effective = new EffectiveSettings(source.runtime().effective());
        List<String> pinnedKeys = versions.isTargetBefore(4, 0)
                ? List.of("message.max.bytes")
                : List.of("message.max.bytes", SettingKeys.TIMESTAMP_BEFORE, SettingKeys.TIMESTAMP_AFTER);
        pinnedKeys.forEach(key -> effective.find(key).ifPresent(value -> settings.put(key, value.normalized())));
        if (!versions.isTargetBefore(4, 0)) {
            settings.keySet().removeIf(key -> SettingKeys.isRemovedInKafka4(key) || SettingKeys.isZooKeeperOnly(key));
        }
        return settings;
    }
}
