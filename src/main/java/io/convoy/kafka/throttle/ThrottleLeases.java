package io.convoy.kafka.throttle;

import io.convoy.base.ClusterName;
import io.convoy.execution.lease.LeaseKind;
import io.convoy.execution.lease.LeaseKind.Held;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.LiveCluster;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Replication throttles as leases. The step that copies partitions maintains its own throttle. */
@Singleton
public class ThrottleLeases implements LeaseKind<Throttle> {

    private final Throttles throttles;
    private final Throttling throttling;
    private final KafkaConnections connections;

    public ThrottleLeases(Throttles throttles, Throttling throttling, KafkaConnections connections) {
        this.throttles = throttles;
        this.throttling = throttling;
        this.connections = connections;
    }

    @Override
    public Job job() {
        return Job.KAFKA_THROTTLES;
    }

    @Override
    public List<ClusterName> listClusters() {
        return throttles.throttled();
    }

    @Override
    public List<Held<Throttle>> read(ClusterName cluster) {
        return throttles
                .on(cluster)
                .map(throttle -> new Held<>(Optional.of(throttle.run()), "the replication throttle", throttle))
                .stream()
                .toList();
    }

    /** Kafka continues a reassignment while the run is idle. */
    @Override
    public boolean isNeededWhileIdle(Cluster cluster) {
        return throttles
                .on(cluster.name())
                .filter(throttle -> !ThrottledCopy.of(
                                throttle, connections.to(cluster).look())
                        .isOver())
                .isPresent();
    }

    /** Decides again under the lock: the run may have resumed, or another run may have taken the throttle over. */
    @Override
    public Optional<String> restore(Cluster cluster, Throttle throttle, BooleanSupplier isStillAbandoned) {
        return throttles
                .alone(cluster.name(), () -> {
                    LiveCluster live = connections.to(cluster);
                    ThrottleSite site = new ThrottleSite(cluster.name(), live, live.look());
                    boolean isTakenOver = throttles
                            .on(cluster.name())
                            .filter(now -> !now.run().equals(throttle.run()))
                            .isPresent();
                    if (isTakenOver || !isStillAbandoned.getAsBoolean()) {
                        return Optional.of("a run needs the throttle again");
                    }
                    ThrottleRemoval removal = throttling.liftAlone(site);
                    return removal.isDone() && removal.down().isEmpty()
                            ? Optional.<String>empty()
                            : Optional.of(removal.describe());
                })
                .orElse(Optional.of("another task is changing the throttle"));
    }
}
