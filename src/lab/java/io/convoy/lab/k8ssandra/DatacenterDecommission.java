package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.files.LabException;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import java.util.Collection;
import java.util.Map;

/**
 * Simulates how k8ssandra-operator decommissions a datacenter that was removed from its K8ssandraCluster. It refuses
 * while a user keyspace has replicas there.
 */
final class DatacenterDecommission {

    private static final String PROGRESS_FIELD = "decommissionProgress";

    private final LabKubernetesClient api;
    private final RingAdminSessions ringSessions;

    DatacenterDecommission(LabKubernetesClient api, RingAdminSessions ringSessions) {
        this.api = api;
        this.ringSessions = ringSessions;
    }

    /**
     * Performs the next decommission step for the first removed datacenter.
     *
     * @param removedDatacenters the datacenters that exist but are no longer in the cluster's spec
     * @param datacenterStatuses the datacenter section of the cluster's status, which this method updates
     * @return false if no datacenter is left to decommission
     */
    boolean advanceDecommission(
            KubernetesObject cluster, Collection<KubernetesObject> removedDatacenters, ObjectNode datacenterStatuses) {
        for (KubernetesObject datacenter : removedDatacenters) {
            if (datacenter.isBeingDeleted()) {
                datacenterStatuses.withObject("/" + datacenter.name()).put(PROGRESS_FIELD, "Decommissioning");
                Finalizers.remove(
                        api, LabResourceKind.CASSANDRA_DATACENTER, datacenter, K8ssandraNames.CLUSTER_FINALIZER);
            } else {
                datacenterStatuses.withObject("/" + datacenter.name()).put(PROGRESS_FIELD, "UpdatingReplication");
                requireNoUserReplicas(cluster, datacenter);
                deleteWithDecommission(datacenter);
            }
            return true;
        }
        return false;
    }

    private void requireNoUserReplicas(KubernetesObject cluster, KubernetesObject datacenter) {
        String name = datacenter.status().path("datacenterName").asText(datacenter.name());
        Map<String, Map<String, Integer>> replication = ringSessions.queryAsSuperuser(
                K8ssandraClusterReconciler.ringNameOf(cluster), administrator -> administrator.readReplication());
        replication.forEach((keyspace, factors) -> {
            if (SystemReplication.isUserKeyspace(keyspace) && factors.containsKey(name)) {
                throw new LabException("cannot decommission DC " + datacenter.name() + ": keyspace " + keyspace
                        + " still has replicas on it");
            }
        });
    }

    private void deleteWithDecommission(KubernetesObject datacenter) {
        String path = LabResourceKind.CASSANDRA_DATACENTER.objectPath(datacenter.namespace(), datacenter.name());
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        change.putObject("metadata").putObject("annotations").put(K8ssandraNames.DECOMMISSION_ON_DELETE, "true");
        api.mergePatch(path, change);
        api.delete(path);
    }
}
