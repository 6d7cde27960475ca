package io.convoy.engine.kafka.simulation.twoclusters;

import java.util.Optional;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** How a managed Kafka service differs from stock brokers. A call whose support is unknown is refused by one of them. */
enum ImitatedService {
    NONE,
    MSK,
    SERVERLESS,
    CONFLUENT,
    REDPANDA;

    static final String CANARY_GROUP = "amazon.msk.canary.group.broker-1";

    /** Returns the answer to a method of the admin client, if that is refused. */
    Optional<ApiException> findRefusal(String method) {
        if (this == SERVERLESS
                && method.matches(
                        "describe(LogDirs|MetadataQuorum|Acls|ClientQuotas|UserScramCredentials|Producers)|list(Transactions|PartitionReassignments)")) {
            return Optional.of(new UnsupportedVersionException(method));
        }
        return this == CONFLUENT && method.matches("describe(LogDirs|MetadataQuorum|ClientQuotas|UserScramCredentials)")
                ? Optional.of(new ClusterAuthorizationException(method))
                : Optional.empty();
    }

    Config filterConfig(ConfigResource resource, Config config) {
        if (this == SERVERLESS && resource.type() == ConfigResource.Type.BROKER) {
            throw new InvalidRequestException("Brokers cannot be described");
        }
        return this == REDPANDA
                ? new Config(config.entries().stream()
                        .filter(entry -> !entry.name().equals("min.insync.replicas"))
                        .toList())
                : config;
    }

    /** Returns the topic to which the service itself keeps writing. */
    Optional<String> findOwnTopic() {
        return switch (this) {
            case MSK -> Optional.of("__amazon_msk_canary");
            case CONFLUENT -> Optional.of("_confluent-metrics");
            case REDPANDA -> Optional.of("_redpanda.audit_log");
            case NONE, SERVERLESS -> Optional.empty();
        };
    }
}
