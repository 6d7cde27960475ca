package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.cassandraclients.ClusterAdministrator;
import io.convoy.lab.files.LabException;
import io.convoy.lab.kubernetes.KubernetesApi;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.ResourceKind;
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

    private final KubernetesApi api;
    private final Rings rings;

    DatacenterRebuild(KubernetesApi api, Rings rings) {
        this.api = api;
        this.rings = rings;
    }

    /** Annotates the cluster with the name of the datacenter that is being added. */
    void announce(KubernetesObject cluster, DatacenterManifest datacenter) {
        annotate(cluster, datacenter.name());
    }

    private void annotate(KubernetesObject cluster, @Nullable String datacenter) {
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        change.putObject("metadata").putObject("annotations").put(Names.REBUILD_DATACENTER, datacenter);
        cluster.json()
                .setAll(api.merge(ResourceKind.K8SSANDRA_CLUSTER.at(cluster.namespace(), cluster.name()), change));
    }

    /**
     * Performs the next rebuild step for a datacenter, and returns true once nothing is left to do. A rebuild counts as
     * finished even if it failed on every node.
     */
    boolean isDone(KubernetesObject cluster, DatacenterManifest datacenter, Map<String, Integer> ready) {
        if (!cluster.annotation(Names.REBUILD_DATACENTER).equals(Optional.of(datacenter.name()))) {
            return true;
        }
        cluster.annotation(Names.DATACENTER_REPLICATION)
                .map(DatacenterRebuild::read)
                .map(replication -> replication.path(datacenter.cassandraName()))
                .filter(JsonNode::isObject)
                .ifPresent(factors -> rings.change(
                        ClusterOperator.ring(cluster),
                        administrator -> replicate(administrator, datacenter.cassandraName(), factors)));
        Optional<KubernetesObject> task = api.get(taskPath(datacenter)).map(KubernetesObject::new);
        if (task.isEmpty()) {
            api.create(
                    ResourceKind.CASSANDRA_TASK.in(datacenter.namespace()),
                    task(
                            datacenter,
                            source(cluster, datacenter, ready),
                            ready.getOrDefault(datacenter.cassandraName(), 0)));
            return false;
        }
        int ended = task.get().status().path("succeeded").asInt()
                + task.get().status().path("failed").asInt();
        if (!task.get().label(Names.REBUILD_NODES).equals(Optional.of(Integer.toString(ended)))) {
            return false;
        }
        annotate(cluster, null);
        return true;
    }

    private static String taskPath(DatacenterManifest datacenter) {
        return ResourceKind.CASSANDRA_TASK.at(datacenter.namespace(), datacenter.name() + "-rebuild");
    }

    private static JsonNode read(String replication) {
        try {
            return JSON.readTree(replication);
        } catch (JsonProcessingException e) {
            throw new LabException(Names.DATACENTER_REPLICATION + " is no JSON: " + e.getOriginalMessage(), e);
        }
    }

    /**
     * Adds the datacenter to the replication of the user keyspaces. The annotation must list every user keyspace, and a
     * factor of zero skips one.
     */
    private static void replicate(ClusterAdministrator administrator, String datacenter, JsonNode factors) {
        Map<String, Map<String, Integer>> found = new TreeMap<>(administrator.replication());
        found.keySet().removeIf(keyspace -> !SystemReplication.isOfUsers(keyspace));
        TreeSet<String> unnamed = new TreeSet<>(found.keySet());
        factors.fieldNames().forEachRemaining(unnamed::remove);
        if (!unnamed.isEmpty()) {
            throw new LabException("the " + Names.DATACENTER_REPLICATION + " annotation must include the keyspaces "
                    + unnamed + " for datacenter " + datacenter);
        }
        found.forEach((keyspace, known) -> {
            int copies = factors.path(keyspace).asInt();
            if (copies > 0 && !known.containsKey(datacenter)) {
                Map<String, Integer> all = new TreeMap<>(known);
                all.put(datacenter, copies);
                administrator.replicate(keyspace, all);
            }
        });
    }

    /**
     * Returns the configured source datacenter if it is ready, or else the first other ready datacenter. An external
     * datacenter is never chosen.
     */
    private static String source(KubernetesObject cluster, DatacenterManifest datacenter, Map<String, Integer> ready) {
        String named = cluster.spec()
                .at("/cassandra/rebuild/sourceDc")
                .asText(cluster.annotation(Names.REBUILD_SOURCE).orElse(""));
        if (ready.containsKey(named)) {
            return named;
        }
        for (JsonNode template : cluster.spec().at("/cassandra/datacenters")) {
            String candidate = new DatacenterManifest(cluster, template).cassandraName();
            if (ready.containsKey(candidate) && !candidate.equals(datacenter.cassandraName())) {
                return candidate;
            }
        }
        throw new LabException("There is no ready datacenter to rebuild " + datacenter.name() + " from");
    }

    private static ObjectNode task(DatacenterManifest datacenter, String source, int nodes) {
        String name = datacenter.name() + "-rebuild";
        ObjectNode task = JsonNodeFactory.instance.objectNode();
        task.put("apiVersion", "control.k8ssandra.io/v1alpha1").put("kind", "CassandraTask");
        task.putObject("metadata")
                .put("name", name)
                .putObject("labels")
                .put(Names.REBUILD_NODES, Integer.toString(nodes));
        ObjectNode spec = task.putObject("spec").put("scheduledTime", Conditions.now());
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
