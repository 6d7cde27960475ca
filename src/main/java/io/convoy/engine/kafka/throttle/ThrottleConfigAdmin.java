package io.convoy.engine.kafka.throttle;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.kafka.connection.ClusterStateReader.FutureAwaiter;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.KafkaView.LiveBroker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Reads and writes the replication throttle settings of a running cluster. */
final class ThrottleConfigAdmin {

    /** The configuration sources that apply to one topic or broker, as opposed to a cluster-wide default. */
    private static final Set<ConfigSource> RESOURCE_LEVEL_SOURCES =
            Set.of(ConfigSource.DYNAMIC_TOPIC_CONFIG, ConfigSource.DYNAMIC_BROKER_CONFIG);

    private final Admin admin;
    private final FutureAwaiter awaiter;

    ThrottleConfigAdmin(Admin admin, FutureAwaiter awaiter) {
        this.admin = admin;
        this.awaiter = awaiter;
    }

    /**
     * Reads the settings. A deleted topic has no values. The settings of a broker that is down are omitted, because
     * only the broker itself can report them.
     */
    ThrottleSettings readSettings(Collection<ThrottleSetting> requested, KafkaView view) {
        Set<String> liveBrokerIds = view.brokers().stream()
                .map(LiveBroker::id)
                .map(BrokerId::toString)
                .collect(Collectors.toSet());
        List<ThrottleSetting> readable = requested.stream()
                .filter(setting -> setting.isTopicSetting() || liveBrokerIds.contains(setting.name()))
                .toList();
        Map<ConfigResource, Config> configs = describeConfigs(readable.stream()
                .map(ThrottleConfigAdmin::toConfigResource)
                .distinct()
                .toList());
        Map<ThrottleSetting, Optional<String>> values = new TreeMap<>();
        readable.forEach(setting -> values.put(
                setting,
                Optional.ofNullable(configs.get(toConfigResource(setting)))
                        .flatMap(config -> findOwnValue(config, setting))));
        return new ThrottleSettings(values);
    }

    private Map<ConfigResource, Config> describeConfigs(List<ConfigResource> resources) {
        Map<ConfigResource, Config> configs = new HashMap<>();
        admin.describeConfigs(resources).values().forEach((resource, future) -> awaitUnlessTopicDeleted(
                        future, "describing " + resource)
                .ifPresent(config -> configs.put(resource, config)));
        return configs;
    }

    private static Optional<String> findOwnValue(Config config, ThrottleSetting setting) {
        return Optional.ofNullable(config.get(setting.key()))
                .filter(entry -> RESOURCE_LEVEL_SOURCES.contains(entry.source()))
                .flatMap(entry ->
                        entry.isSensitive() ? ThrottleSettings.HIDDEN_RATE : Optional.ofNullable(entry.value()));
    }

    /** Sets each setting that has a value and deletes the others. Deleted topics are ignored. */
    @NeedsNoProof("It changes only the speed of copies.")
    void writeSettings(Map<ThrottleSetting, Optional<String>> changes) {
        Map<ConfigResource, Collection<AlterConfigOp>> operations = new HashMap<>();
        changes.forEach((setting, value) -> operations
                .computeIfAbsent(toConfigResource(setting), ignored -> new ArrayList<>())
                .add(toAlterOperation(setting, value)));
        if (!operations.isEmpty()) {
            admin.incrementalAlterConfigs(operations)
                    .values()
                    .forEach((resource, future) -> awaitUnlessTopicDeleted(
                            future.thenApply(done -> true), "changing the configuration of " + resource));
        }
    }

    private static AlterConfigOp toAlterOperation(ThrottleSetting setting, Optional<String> value) {
        return new AlterConfigOp(
                new ConfigEntry(setting.key(), value.orElse("")), value.isPresent() ? OpType.SET : OpType.DELETE);
    }

    private <T> Optional<T> awaitUnlessTopicDeleted(KafkaFuture<T> future, String action) {
        try {
            return Optional.of(awaiter.await(future, action));
        } catch (UnreachableKafkaException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static ConfigResource toConfigResource(ThrottleSetting setting) {
        ConfigResource.Type type =
                switch (setting.scope()) {
                    case TOPIC -> ConfigResource.Type.TOPIC;
                    case BROKER -> ConfigResource.Type.BROKER;
                };
        return new ConfigResource(type, setting.name());
    }
}
