package io.convoy.inventory.model;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The inventory entry of a Kafka cluster. {@code metadata} is empty if the inventory does not specify ZooKeeper or
 * KRaft.
 */
public record KafkaCluster(
        ClusterProfile profile,
        List<Datacenter> datacenters,
        Optional<Access> access,
        Optional<MigrationTarget> target,
        Optional<KafkaMetadata> metadata)
        implements Cluster {

    /**
     * The label that names the managed service or Kubernetes operator that runs the brokers, such as {@code strimzi}.
     */
    public static final String MANAGED_BY_LABEL = "brokers-run-by";

    public KafkaCluster {
        datacenters = List.copyOf(datacenters);
        MigrationTarget.Consistency.checkDatacenters(profile.name(), datacenters, target);
    }

    @Override
    public ClusterKind kind() {
        return ClusterKind.KAFKA;
    }

    @Override
    public <T> T match(Function<CassandraCluster, T> cassandra, Function<KafkaCluster, T> kafka) {
        return kafka.apply(this);
    }
}
