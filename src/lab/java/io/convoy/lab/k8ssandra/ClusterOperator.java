package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.base.ClusterName;
import io.convoy.base.Digest;
import io.convoy.lab.files.LabException;
import io.convoy.lab.kubernetes.KubernetesApi;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.ResourceKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Simulates how k8ssandra-operator reconciles a K8ssandraCluster. It completes one datacenter, including replication
 * and rebuild, before it starts the next.
 */
final class ClusterOperator {

    private static final Pattern ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*");

    private final KubernetesApi api;
    private final Rings rings;
    private final DatacenterRebuild rebuild;
    private final DatacenterDecommission decommission;

    ClusterOperator(KubernetesApi api, Rings rings) {
        this.api = api;
        this.rings = rings;
        this.rebuild = new DatacenterRebuild(api, rings);
        this.decommission = new DatacenterDecommission(api, rings);
    }

    /** Moves the cluster one step towards the state that its resource specifies. */
    void reconcile(KubernetesObject cluster) {
        if (cluster.isEnding()) {
            end(cluster);
            return;
        }
        ObjectNode status = Status.of(cluster);
        try {
            Finalizers.add(api, ResourceKind.K8SSANDRA_CLUSTER, cluster, Names.CLUSTER_FINALIZER);
            makeSuperuser(cluster);
            advance(cluster, status);
            status.put("error", "None");
        } catch (LabException e) {
            status.put("error", String.valueOf(e.getMessage()));
        }
        status.put("observedGeneration", cluster.generation());
        Status.write(api, ResourceKind.K8SSANDRA_CLUSTER, cluster, status);
    }

    /** Deletes the cluster's datacenters without decommissioning their nodes, and then removes the finalizer. */
    private void end(KubernetesObject cluster) {
        List<KubernetesObject> left = datacenters(cluster);
        for (KubernetesObject datacenter : left) {
            if (datacenter.isEnding()) {
                Finalizers.remove(api, ResourceKind.CASSANDRA_DATACENTER, datacenter, Names.CLUSTER_FINALIZER);
            } else {
                api.delete(ResourceKind.CASSANDRA_DATACENTER.at(datacenter.namespace(), datacenter.name()));
            }
        }
        if (left.isEmpty()) {
            Finalizers.remove(api, ResourceKind.K8SSANDRA_CLUSTER, cluster, Names.CLUSTER_FINALIZER);
        }
    }

    private List<KubernetesObject> datacenters(KubernetesObject cluster) {
        return api
                .list(ResourceKind.CASSANDRA_DATACENTER.everywhere() + "?labelSelector=" + Names.CLUSTER_LABEL + "%3D"
                        + cluster.name())
                .stream()
                .map(KubernetesObject::new)
                .filter(datacenter ->
                        datacenter.label(Names.CLUSTER_NAMESPACE_LABEL).equals(Optional.of(cluster.namespace())))
                .toList();
    }

    /**
     * Creates the default superuser secret unless it exists. A secret that the resource names explicitly is never
     * created.
     */
    private void makeSuperuser(KubernetesObject cluster) {
        String name = DatacenterManifest.superuserSecret(cluster);
        if (api.get(ResourceKind.SECRET.at(cluster.namespace(), name)).isPresent()) {
            return;
        }
        if (cluster.spec().at("/cassandra").has("superuserSecretRef")) {
            throw new LabException("Failed to verify superuser secret: " + name + " does not exist");
        }
        ObjectNode secret = JsonNodeFactory.instance.objectNode();
        secret.putObject("metadata").put("name", name);
        secret.putObject("stringData")
                .put("username", name)
                .put(
                        "password",
                        Digest.of(cluster.json().at("/metadata/uid").asText()).brief());
        api.createIfAbsent(ResourceKind.SECRET.in(cluster.namespace()), secret);
    }

    private void advance(KubernetesObject cluster, ObjectNode status) {
        Map<String, KubernetesObject> known = new TreeMap<>();
        datacenters(cluster).forEach(datacenter -> known.put(datacenter.name(), datacenter));
        ObjectNode shown = status.withObject("/datacenters");
        if (decommission.isUnderway(cluster, unnamed(cluster, known), shown)) {
            return;
        }
        shown.retain(known.keySet());
        Map<String, Integer> ready = new TreeMap<>();
        Map<String, Integer> initialised = initialised(known.values());
        boolean first = true;
        for (JsonNode template : cluster.spec().at("/cassandra/datacenters")) {
            DatacenterManifest manifest = new DatacenterManifest(cluster, template);
            if (!shown.has(manifest.name()) && !shown.isEmpty()) {
                rebuild.announce(cluster, manifest);
            }
            KubernetesObject datacenter =
                    keep(manifest, first, seeds(cluster, known, manifest), known.get(manifest.name()));
            first = false;
            ObjectNode entry = shown.putObject(manifest.name());
            if (datacenter.status().isObject()) {
                entry.set("cassandra", datacenter.status());
            }
            if (!isReady(datacenter)) {
                return;
            }
            status.set(
                    "conditions",
                    new Conditions(cluster.status())
                            .set("CassandraInitialized", true)
                            .json());
            ready.put(manifest.cassandraName(), datacenter.spec().path("size").asInt());
            initialised.putAll(ready);
            replicateSystem(cluster, initialised);
            if (cluster.spec().has("reaper")) {
                // The lab only reports this status and does not start Reaper.
                entry.putObject("reaper").put("progress", "Running");
            }
            if (!rebuild.isDone(cluster, manifest, ready)) {
                return;
            }
        }
    }

    /**
     * Returns the sizes of the datacenters that have been up before, by Cassandra name. They count towards system
     * replication regardless of the order of reconciliation.
     */
    private static Map<String, Integer> initialised(Collection<KubernetesObject> datacenters) {
        Map<String, Integer> sizes = new TreeMap<>();
        datacenters.stream()
                .filter(datacenter -> datacenter.hasCondition("Initialized"))
                .forEach(datacenter -> sizes.put(
                        datacenter.status().path("datacenterName").asText(),
                        datacenter.spec().path("size").asInt()));
        return sizes;
    }

    private static List<KubernetesObject> unnamed(KubernetesObject cluster, Map<String, KubernetesObject> known) {
        Map<String, KubernetesObject> unnamed = new TreeMap<>(known);
        cluster.spec()
                .at("/cassandra/datacenters")
                .forEach(template -> unnamed.remove(new DatacenterManifest(cluster, template).name()));
        return List.copyOf(unnamed.values());
    }

    /** Creates the CassandraDatacenter, or updates it if its section of the cluster resource has changed. */
    private KubernetesObject keep(
            DatacenterManifest manifest, boolean first, List<String> seeds, @Nullable KubernetesObject known) {
        ObjectNode wanted = manifest.object(first, seeds);
        Optional<String> hash = new KubernetesObject(wanted).annotation(Names.RESOURCE_HASH);
        if (known != null && known.annotation(Names.RESOURCE_HASH).equals(hash)) {
            return known;
        }
        return new KubernetesObject(api.apply(
                ResourceKind.CASSANDRA_DATACENTER.at(manifest.namespace(), manifest.name()),
                Operator.K8SSANDRA.label(),
                wanted));
    }

    /**
     * Returns one node of each other datacenter, plus the additional seeds that are IP addresses. Host names are
     * dropped silently.
     */
    private static List<String> seeds(
            KubernetesObject cluster, Map<String, KubernetesObject> known, DatacenterManifest manifest) {
        List<String> seeds = new ArrayList<>();
        cluster.spec().at("/cassandra/additionalSeeds").forEach(seed -> {
            if (ADDRESS.matcher(seed.asText()).matches()) {
                seeds.add(seed.asText());
            }
        });
        KubernetesObject own = known.get(manifest.name());
        if (own != null) {
            // Seeds matter only at startup, so an existing datacenter keeps its seeds and is not restarted when the
            // cluster grows.
            List<String> kept = new ArrayList<>();
            own.spec().path("additionalSeeds").forEach(seed -> kept.add(seed.asText()));
            return kept;
        }
        known.values().forEach(other -> other.status().path("nodeStatuses").findValuesAsText("ip").stream()
                .limit(1)
                .forEach(seeds::add));
        return seeds;
    }

    private static boolean isReady(KubernetesObject datacenter) {
        return datacenter.hasCondition("Ready")
                && datacenter
                        .status()
                        .path("cassandraOperatorProgress")
                        .asText()
                        .equals("Ready")
                && datacenter.status().path("observedGeneration").asLong() == datacenter.generation();
    }

    private void replicateSystem(KubernetesObject cluster, Map<String, Integer> ready) {
        List<String> external = new ArrayList<>();
        cluster.spec().path("externalDatacenters").forEach(datacenter -> external.add(datacenter.asText()));
        Map<String, Integer> wanted = SystemReplication.wanted(ready, external);
        rings.change(ring(cluster), administrator -> {
            Map<String, Map<String, Integer>> found = administrator.replication();
            SystemReplication.keyspaces(cluster.spec().has("reaper")).stream()
                    .filter(found::containsKey)
                    .filter(keyspace -> !wanted.equals(found.get(keyspace)))
                    .forEach(keyspace -> administrator.replicate(keyspace, wanted));
        });
    }

    static ClusterName ring(KubernetesObject cluster) {
        return new ClusterName(Names.cleaned(DatacenterManifest.clusterName(cluster)));
    }
}
