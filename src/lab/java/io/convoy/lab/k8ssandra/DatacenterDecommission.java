package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.files.LabException;
import io.convoy.lab.kubernetes.KubernetesApi;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.ResourceKind;
import java.util.Collection;
import java.util.Map;

/**
 * Simulates how k8ssandra-operator decommissions a datacenter that was removed from its K8ssandraCluster. It refuses
 * while a user keyspace has replicas there.
 */
final class DatacenterDecommission {

    private static final String PROGRESS = "decommissionProgress";

    private final KubernetesApi api;
    private final Rings rings;

    DatacenterDecommission(KubernetesApi api, Rings rings) {
        this.api = api;
        this.rings = rings;
    }

    /**
     * Performs the next decommission step for the first removed datacenter.
     *
     * @param removedDatacenters the datacenters that exist but are no longer in the cluster's spec
     * @param datacenterStatuses the datacenter section of the cluster's status, which this method updates
     * @return false if no datacenter is left to decommission
     */
    boolean isUnderway(KubernetesObject cluster, Collection<KubernetesObject> unnamed, ObjectNode shown) {
        for (KubernetesObject datacenter : unnamed) {
            if (datacenter.isEnding()) {
                shown.withObject("/" + datacenter.name()).put(PROGRESS, "Decommissioning");
                Finalizers.remove(api, ResourceKind.CASSANDRA_DATACENTER, datacenter, Names.CLUSTER_FINALIZER);
            } else {
                shown.withObject("/" + datacenter.name()).put(PROGRESS, "UpdatingReplication");
                requireEmpty(cluster, datacenter);
                end(datacenter);
            }
            return true;
        }
        return false;
    }

    private void requireEmpty(KubernetesObject cluster, KubernetesObject datacenter) {
        String name = datacenter.status().path("datacenterName").asText(datacenter.name());
        Map<String, Map<String, Integer>> replication =
                rings.ask(ClusterOperator.ring(cluster), administrator -> administrator.replication());
        replication.forEach((keyspace, factors) -> {
            if (SystemReplication.isOfUsers(keyspace) && factors.containsKey(name)) {
                throw new LabException("cannot decommission DC " + datacenter.name() + ": keyspace " + keyspace
                        + " still has replicas on it");
            }
        });
    }

    private void end(KubernetesObject datacenter) {
        String path = ResourceKind.CASSANDRA_DATACENTER.at(datacenter.namespace(), datacenter.name());
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        change.putObject("metadata").putObject("annotations").put(Names.DECOMMISSION_ON_DELETE, "true");
        api.merge(path, change);
        api.delete(path);
    }
}
