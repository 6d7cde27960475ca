package io.convoy.engine.kafka.connection;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.kafka.model.BrokerId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;

/**
 * Keeps new partitions off brokers that are about to be retired. Existing replicas stay and are still served. This
 * needs Kafka 4.3 or later with a matching {@code metadata.version} (KIP-1066).
 */
public final class BrokerCordon {

    static final String KEY = "cordoned.log.dirs";
    private static final String EVERY_DIRECTORY = "*";

    private final Admin admin;
    private final ClusterStateReader.FutureAwaiter awaiter;

    public BrokerCordon(Admin admin, ClusterStateReader.FutureAwaiter awaiter) {
        this.admin = admin;
        this.awaiter = awaiter;
    }

    /**
     * Sets {@code cordoned.log.dirs} on the given live brokers, so that they get no new partitions. Returns the brokers
     * on which the setting is now in effect.
     */
    public List<BrokerId> cordonBrokers(Collection<BrokerId> brokers) {
        List<BrokerId> cordoned = new ArrayList<>();
        readCordonSettings(brokers).forEach((broker, entry) -> {
            boolean isCordoned = EVERY_DIRECTORY.equals(entry.value());
            if (isCordoned
                    || tryAlterSetting(broker, new AlterConfigOp(new ConfigEntry(KEY, EVERY_DIRECTORY), OpType.SET))) {
                cordoned.add(broker);
            }
        });
        return cordoned.stream().sorted().toList();
    }

    /**
     * Deletes the dynamic {@code cordoned.log.dirs} setting of the brokers, so that they can get new partitions again.
     * A value in a broker's own configuration file stays.
     */
    public void uncordonBrokers(Collection<BrokerId> brokers) {
        listCordoned(brokers)
                .forEach(broker -> tryAlterSetting(broker, new AlterConfigOp(new ConfigEntry(KEY, ""), OpType.DELETE)));
    }

    /** Lists those of the live brokers that have a dynamic {@code cordoned.log.dirs} setting. */
    public List<BrokerId> listCordoned(Collection<BrokerId> brokers) {
        return readCordonSettings(brokers).entrySet().stream()
                .filter(setting -> setting.getValue().source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /**
     * Reads {@code cordoned.log.dirs} from each broker that knows this setting. Older brokers are omitted so that it is
     * never set on them: they would store it without effect, and apply it unexpectedly after a later upgrade.
     */
    private Map<BrokerId, ConfigEntry> readCordonSettings(Collection<BrokerId> brokers) {
        List<ConfigResource> resources =
                brokers.stream().map(BrokerCordon::toBrokerResource).toList();
        return awaiter.await(admin.describeConfigs(resources).all(), "describing brokers").entrySet().stream()
                .filter(config -> findCordonEntry(config.getValue()).isPresent())
                .collect(Collectors.toMap(
                        config -> new BrokerId(Integer.parseInt(config.getKey().name())),
                        config -> findCordonEntry(config.getValue()).orElseThrow()));
    }

    private static Optional<ConfigEntry> findCordonEntry(Config config) {
        return Optional.ofNullable(config.get(KEY));
    }

    /** Changes a broker's cordon setting. Returns false if the cluster's {@code metadata.version} is too old for it. */
    @NeedsNoProof("A cordon keeps new replicas away, and leaves the existing ones.")
    private boolean tryAlterSetting(BrokerId broker, AlterConfigOp operation) {
        try {
            awaiter.await(
                    admin.incrementalAlterConfigs(Map.of(toBrokerResource(broker), List.of(operation)))
                            .all(),
                    "changing " + KEY + " of broker " + broker);
            return true;
        } catch (UnreachableKafkaException e) {
            if (e.getCause() instanceof InvalidConfigurationException) {
                return false;
            }
            throw e;
        }
    }

    private static ConfigResource toBrokerResource(BrokerId broker) {
        return new ConfigResource(ConfigResource.Type.BROKER, broker.toString());
    }
}
