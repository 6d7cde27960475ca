package io.convoy.engine.cassandra.leases;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Records the keyspaces whose replicas in the new datacenter a reset has temporarily removed, in order to
 * clear their data there. Each removal is stored as a lease, so that it is audited and does not count as drift. Unlike
 * other leases, it is not restored if the run ends in the meantime, because the replicas would be empty.
 */
@Singleton
public class WithdrawnReplicas extends LeaseRestorer {

    /** Distinguishes a keyspace's name from other values of {@link Lease#location()}, such as {@code reaper}. */
    private static final String LOCATION_PREFIX = "keyspace ";

    private static final String SETTING_PREFIX = "replicas in ";

    public WithdrawnReplicas(Leases leases) {
        super(leases, "the withdrawn replicas");
    }

    /**
     * Records that the keyspace's replicas in the datacenter are being removed, unless the keyspace already has such a
     * record. Call this before the keyspace is altered.
     */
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

    /** Maps each recorded keyspace to the datacenter from which its replicas may currently be removed. */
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
                || position.currentSteps(RebuildDatacenter.class).findAny().isPresent()
                || position.currentSteps(VerifyDatacenter.class).findAny().isPresent();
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
