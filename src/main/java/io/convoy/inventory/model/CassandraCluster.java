package io.convoy.inventory.model;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The inventory entry of a Cassandra cluster. */
public record CassandraCluster(
        ClusterProfile profile, List<Datacenter> datacenters, Optional<Access> access, Optional<MigrationTarget> target)
        implements Cluster {

    public CassandraCluster {
        datacenters = List.copyOf(datacenters);
        MigrationTarget.Consistency.checkDatacenters(profile.name(), datacenters, target);
        MigrationTarget.Consistency.checkNoControllers(datacenters, target);
    }

    @Override
    public ClusterKind kind() {
        return ClusterKind.CASSANDRA;
    }

    @Override
    public <T> T match(Function<CassandraCluster, T> cassandra, Function<KafkaCluster, T> kafka) {
        return cassandra.apply(this);
    }
}
