package io.convoy.cassandra.leases;

import io.convoy.base.ClusterName;
import io.convoy.base.RunId;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.RunState;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.CassandraStep.RebuildDatacenter;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Records the keyspaces whose new replicas a rebuild has withdrawn for a while, so that this change is audited and does
 * not count as drift. If the run ends meanwhile, the replicas are not restored: they would be empty.
 */
@Singleton
public class WithdrawnReplicas extends LeaseRestorer {

    /** Keeps a keyspace's name apart from the other locations of leases, such as {@code reaper}. */
    private static final String LOCATION_PREFIX = "keyspace ";

    private static final String SETTING_PREFIX = "replicas in ";

    public WithdrawnReplicas(Leases leases) {
        super(leases, "the withdrawn replicas");
    }

    /** Records the withdrawal, unless that has been done. Call this before the keyspace is altered. */
    public void record(ClusterName cluster, RunId run, String keyspace, String datacenter, int replicas) {
        if (!listDatacentersByKeyspace(cluster).containsKey(keyspace)) {
            leases.acquireLeases(
                    cluster,
                    List.of(new Lease(
                            run, LOCATION_PREFIX + keyspace, SETTING_PREFIX + datacenter, Integer.toString(replicas))));
        }
    }

    public void release(ClusterName cluster, String keyspace) {
        leases.releaseLeases(
                cluster,
                selectOwnLeases(leases.listLeases(cluster)).stream()
                        .filter(lease -> lease.location().equals(LOCATION_PREFIX + keyspace))
                        .toList());
    }

    /** Returns the datacenter in which each affected keyspace may have no replicas now. */
    public Map<String, String> listDatacentersByKeyspace(ClusterName cluster) {
        return selectOwnLeases(leases.listLeases(cluster)).stream()
                .collect(Collectors.toMap(
                        lease -> lease.location().substring(LOCATION_PREFIX.length()),
                        lease -> lease.setting().substring(SETTING_PREFIX.length()),
                        (first, second) -> first));
    }

    @Override
    public boolean isNeededAt(Position position) {
        return position.direction() == RunState.Direction.BACK
                || position.currentSteps(RebuildDatacenter.class).findAny().isPresent();
    }

    @Override
    public List<Lease> selectOwnLeases(List<Lease> candidates) {
        return candidates.stream()
                .filter(lease -> lease.setting().startsWith(SETTING_PREFIX))
                .toList();
    }

    @Override
    public void restoreSettings(Cluster cluster, List<Lease> heldLeases) {
        leases.releaseLeases(cluster.name(), heldLeases);
    }
}
