package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.files.LabException;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabResourceKind;
import java.util.Collection;
import java.util.Map;

/**
 * Simulates how k8ssandra-operator decommissions a datacenter that was removed from its K8ssandraCluster. It refuses
 * while a user keyspace has replicas there.
 */
final class DatacenterDecommission {

    private static final String PROGRESS_FIELD = "decommissionProgress";

    private final RingAdminSessions ringSessions;

    DatacenterDecommission(RingAdminSessions ringSessions) {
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
            KubernetesObject cluster, Collection<ManagedDatacenter> removedDatacenters, ObjectNode datacenterStatuses) {
        removedDatacenters.stream().findFirst().ifPresent(datacenter -> {
            ObjectNode status =
                    datacenterStatuses.withObject("/" + datacenter.resource().name());
            if (!datacenter.resource().isBeingDeleted()) {
                status.put(PROGRESS_FIELD, "UpdatingReplication");
                requireNoUserReplicas(cluster, datacenter.resource());
                deleteWithDecommission(datacenter);
            }
            status.put(PROGRESS_FIELD, "Decommissioning");
        });
        return !removedDatacenters.isEmpty();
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

    private static void deleteWithDecommission(ManagedDatacenter datacenter) {
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        change.putObject("metadata").putObject("annotations").put(K8ssandraNames.DECOMMISSION_ON_DELETE, "true");
        ObjectNode annotated =
                datacenter.api().mergePatch(LabResourceKind.CASSANDRA_DATACENTER.pathOf(datacenter.resource()), change);
        new ManagedDatacenter(datacenter.api(), new KubernetesObject(annotated)).delete();
    }
}
