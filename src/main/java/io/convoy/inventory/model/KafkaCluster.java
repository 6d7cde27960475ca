package io.convoy.inventory.model;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A Kafka cluster; where nobody has said who keeps its metadata, {@code metadata} is empty. */
public record KafkaCluster(
        ClusterProfile profile,
        List<Datacenter> datacenters,
        Optional<Access> access,
        Optional<Target> target,
        Optional<KafkaMetadata> metadata)
        implements Cluster {

    /** The label that says who runs the brokers, where that is a service or an operator such as {@code strimzi}. */
    public static final String RUN_BY = "brokers-run-by";

    public KafkaCluster {
        datacenters = List.copyOf(datacenters);
        Target.Consistency.check(profile.name(), datacenters, target);
    }

    @Override
    public Kind kind() {
        return Kind.KAFKA;
    }

    @Override
    public <T> T match(Function<CassandraCluster, T> cassandra, Function<KafkaCluster, T> kafka) {
        return kafka.apply(this);
    }
}
