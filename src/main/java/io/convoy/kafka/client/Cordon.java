package io.convoy.kafka.client;

import io.convoy.kafka.model.BrokerId;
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
public final class Cordon {

    static final String KEY = "cordoned.log.dirs";
    private static final String EVERY_DIRECTORY = "*";

    private final Admin admin;
    private final KafkaLook.Answers answers;

    public Cordon(Admin admin, KafkaLook.Answers answers) {
        this.admin = admin;
        this.answers = answers;
    }

    /** Cordons the given brokers, which must be alive, and returns those that are now cordoned. */
    public List<BrokerId> put(Collection<BrokerId> brokers) {
        List<BrokerId> cordoned = new ArrayList<>();
        known(brokers).forEach((broker, entry) -> {
            boolean stands = EVERY_DIRECTORY.equals(entry.value());
            if (stands || change(broker, new AlterConfigOp(new ConfigEntry(KEY, EVERY_DIRECTORY), OpType.SET))) {
                cordoned.add(broker);
            }
        });
        return cordoned.stream().sorted().toList();
    }

    /** Removes the dynamic cordon from the brokers. A cordon in a broker's own configuration file stays. */
    public void lift(Collection<BrokerId> brokers) {
        known(brokers).forEach((broker, entry) -> {
            if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_BROKER_CONFIG) {
                change(broker, new AlterConfigOp(new ConfigEntry(KEY, ""), OpType.DELETE));
            }
        });
    }

    /**
     * Reads the cordon setting of each broker whose version supports it. Older brokers are omitted, because they would
     * store the setting and apply it after a later upgrade.
     */
    private Map<BrokerId, ConfigEntry> known(Collection<BrokerId> brokers) {
        List<ConfigResource> resources = brokers.stream().map(Cordon::resource).toList();
        return answers.of(admin.describeConfigs(resources).all(), "describing brokers").entrySet().stream()
                .filter(config -> entry(config.getValue()).isPresent())
                .collect(Collectors.toMap(
                        config -> new BrokerId(Integer.parseInt(config.getKey().name())),
                        config -> entry(config.getValue()).orElseThrow()));
    }

    private static Optional<ConfigEntry> entry(Config config) {
        return Optional.ofNullable(config.get(KEY));
    }

    /** Changes a broker's cordon setting. Returns false if the cluster's {@code metadata.version} is too old for it. */
    private boolean change(BrokerId broker, AlterConfigOp operation) {
        try {
            answers.of(
                    admin.incrementalAlterConfigs(Map.of(resource(broker), List.of(operation)))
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

    private static ConfigResource resource(BrokerId broker) {
        return new ConfigResource(ConfigResource.Type.BROKER, broker.toString());
    }
}
