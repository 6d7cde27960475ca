package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.cassandraclients.ClusterAdministrator;
import io.convoy.lab.files.LabException;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Simulates how k8ssandra-operator rebuilds an added datacenter. It sets the replication of the user keyspaces from an
 * annotation and then creates one CassandraTask. The first datacenter of a cluster is never rebuilt.
 */
final class DatacenterRebuild {

    private static final JsonMapper JSON = new JsonMapper();

    private final KubernetesSide side;
    private final RingAdminSessions ringSessions;

    DatacenterRebuild(KubernetesSide side, RingAdminSessions ringSessions) {
        this.side = side;
        this.ringSessions = ringSessions;
    }

    /** Annotates the cluster with the name of the datacenter that is being added. */
    void markForRebuild(KubernetesObject cluster, DatacenterManifest datacenter) {
        setRebuildAnnotation(cluster, datacenter.name());
    }

    private void setRebuildAnnotation(KubernetesObject cluster, @Nullable String datacenter) {
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        change.putObject("metadata").putObject("annotations").put(K8ssandraNames.REBUILD_DATACENTER, datacenter);
        cluster.json()
                .setAll(side.controlPlane()
                        .api()
                        .mergePatch(
                                LabResourceKind.K8SSANDRA_CLUSTER.objectPath(cluster.namespace(), cluster.name()),
                                change));
    }

    /**
     * Performs the next rebuild step for a datacenter, and returns true once nothing is left to do. As in the real
     * k8ssandra-operator, a rebuild counts as finished even if it failed on every node.
     */
    boolean advanceRebuild(KubernetesObject cluster, DatacenterManifest datacenter, Map<String, Integer> readySizes) {
        if (!cluster.annotation(K8ssandraNames.REBUILD_DATACENTER).equals(Optional.of(datacenter.name()))) {
            return true;
        }
        cluster.annotation(K8ssandraNames.DATACENTER_REPLICATION)
                .map(DatacenterRebuild::parseReplication)
                .map(replication -> replication.path(datacenter.cassandraName()))
                .filter(JsonNode::isObject)
                .ifPresent(factors -> ringSessions.runAsSuperuser(
                        K8ssandraClusterReconciler.ringNameOf(cluster),
                        administrator -> addUserReplicas(administrator, datacenter.cassandraName(), factors)));
        LabKubernetesClient api = side.apiOf(datacenter.context());
        Optional<KubernetesObject> task = api.get(taskPath(datacenter)).map(KubernetesObject::new);
        if (task.isEmpty()) {
            ObjectNode newTask = buildTask(
                    datacenter,
                    chooseSource(cluster, datacenter, readySizes),
                    readySizes.getOrDefault(datacenter.cassandraName(), 0));
            // The real cass-operator makes the datacenter the task's owner, so that both are deleted together.
            api.get(LabResourceKind.CASSANDRA_DATACENTER.objectPath(datacenter.namespace(), datacenter.name()))
                    .ifPresent(owner -> newTask.withArray("/metadata/ownerReferences")
                            .add(new KubernetesObject(owner).toOwnerReference()));
            api.create(LabResourceKind.CASSANDRA_TASK.namespacePath(datacenter.namespace()), newTask);
            return false;
        }
        int finishedPods = task.get().status().path("succeeded").asInt()
                + task.get().status().path("failed").asInt();
        if (!task.get().label(K8ssandraNames.REBUILD_NODES).equals(Optional.of(Integer.toString(finishedPods)))) {
            return false;
        }
        setRebuildAnnotation(cluster, null);
        return true;
    }

    private static String taskPath(DatacenterManifest datacenter) {
        return LabResourceKind.CASSANDRA_TASK.objectPath(datacenter.namespace(), datacenter.name() + "-rebuild");
    }

    private static JsonNode parseReplication(String replication) {
        try {
            return JSON.readTree(replication);
        } catch (JsonProcessingException e) {
            throw new LabException(
                    K8ssandraNames.DATACENTER_REPLICATION + " is not valid JSON: " + e.getOriginalMessage(), e);
        }
    }

    /**
     * Adds the datacenter to the replication of the user keyspaces.
     *
     * @param factors the replication factor for each keyspace, from the {@code k8ssandra.io/dc-replication} annotation;
     *     it must list every user keyspace, and a factor of zero leaves that keyspace unchanged
     */
    private static void addUserReplicas(ClusterAdministrator administrator, String datacenter, JsonNode factors) {
        Map<String, Map<String, Integer>> userKeyspaces = new TreeMap<>(administrator.readReplication());
        userKeyspaces.keySet().removeIf(keyspace -> !SystemReplication.isUserKeyspace(keyspace));
        TreeSet<String> unlistedKeyspaces = new TreeSet<>(userKeyspaces.keySet());
        factors.fieldNames().forEachRemaining(unlistedKeyspaces::remove);
        if (!unlistedKeyspaces.isEmpty()) {
            throw new LabException("the " + K8ssandraNames.DATACENTER_REPLICATION
                    + " annotation must include the keyspaces " + unlistedKeyspaces + " for datacenter " + datacenter);
        }
        userKeyspaces.forEach((keyspace, currentFactors) -> {
            int replicas = factors.path(keyspace).asInt();
            if (replicas > 0 && !currentFactors.containsKey(datacenter)) {
                Map<String, Integer> newFactors = new TreeMap<>(currentFactors);
                newFactors.put(datacenter, replicas);
                administrator.setReplication(keyspace, newFactors);
            }
        });
    }

    /**
     * Returns the datacenter from which to rebuild: the configured source, which must be ready, or else the first other ready
     * datacenter. A datacenter outside this K8ssandraCluster is never chosen.
     */
    private static String chooseSource(
            KubernetesObject cluster, DatacenterManifest datacenter, Map<String, Integer> readySizes) {
        String configuredSource = cluster.spec()
                .at("/cassandra/rebuild/sourceDc")
                .asText(cluster.annotation(K8ssandraNames.REBUILD_SOURCE).orElse(""));
        if (readySizes.containsKey(configuredSource)) {
            return configuredSource;
        }
        if (!configuredSource.isEmpty()) {
            throw new LabException("rebuild error: src dc must a ready dc");
        }
        for (JsonNode template : cluster.spec().at("/cassandra/datacenters")) {
            String candidate = new DatacenterManifest(cluster, template).cassandraName();
            if (readySizes.containsKey(candidate) && !candidate.equals(datacenter.cassandraName())) {
                return candidate;
            }
        }
        throw new LabException("There is no ready datacenter to rebuild " + datacenter.name() + " from");
    }

    private static ObjectNode buildTask(DatacenterManifest datacenter, String source, int nodeCount) {
        String name = datacenter.name() + "-rebuild";
        ObjectNode task = JsonNodeFactory.instance.objectNode();
        task.put("apiVersion", "control.k8ssandra.io/v1alpha1").put("kind", "CassandraTask");
        task.putObject("metadata")
                .put("name", name)
                .putObject("labels")
                .put(K8ssandraNames.REBUILD_NODES, Integer.toString(nodeCount));
        ObjectNode spec = task.putObject("spec").put("scheduledTime", StatusConditions.currentTimestamp());
        spec.putObject("datacenter").put("name", datacenter.name()).put("namespace", datacenter.namespace());
        spec.putArray("jobs")
                .addObject()
                .put("name", name)
                .put("command", "rebuild")
                .putObject("args")
                .put("source_datacenter", source);
        return task;
    }
}
