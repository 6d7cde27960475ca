package io.convoy.cassandra.leases;

import io.convoy.base.ClusterName;
import io.convoy.execution.lease.LeaseKind;
import io.convoy.execution.lease.LeaseKind.Held;
import io.convoy.inventory.model.Cluster;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** A kind of lease that is stored in {@link Leases}. All settings of one run are restored together. */
public abstract class LeaseRestorer implements LeaseKind<List<Lease>> {

    protected final Leases leases;
    private final String description;

    protected LeaseRestorer(Leases leases, String description) {
        this.leases = leases;
        this.description = description;
    }

    /** Selects the leases of this kind. */
    public abstract List<Lease> selectOwnLeases(List<Lease> all);

    /** Restores the original values and releases the leases, as far as their nodes or tools can be reached. */
    public abstract void restoreSettings(Cluster cluster, List<Lease> held);

    @Override
    public Job job() {
        return Job.CASSANDRA_SETTINGS;
    }

    @Override
    public List<ClusterName> listClusters() {
        return leases.listClusters();
    }

    @Override
    public List<Held<List<Lease>>> read(ClusterName cluster) {
        return selectOwnLeases(leases.listLeases(cluster)).stream().collect(Collectors.groupingBy(Lease::run)).entrySet().stream()
                .map(ofRun -> new Held<>(Optional.of(ofRun.getKey()), description, ofRun.getValue()))
                .toList();
    }

    @Override
    public Optional<String> restore(Cluster cluster, List<Lease> held, BooleanSupplier isStillAbandoned) {
        restoreSettings(cluster, held);
        List<String> remaining = leases.listLeases(cluster.name()).stream()
                .filter(held::contains)
                .map(Lease::location)
                .distinct()
                .toList();
        return remaining.isEmpty() ? Optional.empty() : Optional.of("not restored on " + String.join(", ", remaining));
    }
}
