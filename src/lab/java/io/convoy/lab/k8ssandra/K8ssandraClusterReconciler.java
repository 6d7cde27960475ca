package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.base.ClusterName;
import io.convoy.base.Digest;
import io.convoy.lab.files.LabException;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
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
final class K8ssandraClusterReconciler {

    private static final Pattern ADDRESS = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*");

    private final LabKubernetesClient api;
    private final RingAdminSessions ringSessions;
    private final DatacenterRebuild rebuild;
    private final DatacenterDecommission decommission;

    K8ssandraClusterReconciler(LabKubernetesClient api, RingAdminSessions ringSessions) {
        this.api = api;
        this.ringSessions = ringSessions;
        this.rebuild = new DatacenterRebuild(api, ringSessions);
        this.decommission = new DatacenterDecommission(api, ringSessions);
    }

    /** Moves the cluster one step towards the state that its resource specifies. */
    void reconcile(KubernetesObject cluster) {
        if (cluster.isBeingDeleted()) {
            finalizeDeletion(cluster);
            return;
        }
        ObjectNode status = ResourceStatus.mutableCopyOf(cluster);
        try {
            Finalizers.add(api, LabResourceKind.K8SSANDRA_CLUSTER, cluster, K8ssandraNames.CLUSTER_FINALIZER);
            ensureSuperuserSecret(cluster);
            reconcileDatacenters(cluster, status);
            status.put("error", "None");
        } catch (LabException e) {
            status.put("error", String.valueOf(e.getMessage()));
        }
        status.put("observedGeneration", cluster.generation());
        ResourceStatus.writeIfChanged(api, LabResourceKind.K8SSANDRA_CLUSTER, cluster, status);
    }

    /** Deletes the cluster's datacenters without decommissioning their nodes, and then removes the finalizer. */
    private void finalizeDeletion(KubernetesObject cluster) {
        List<KubernetesObject> remainingDatacenters = listDatacenters(cluster);
        for (KubernetesObject datacenter : remainingDatacenters) {
            if (datacenter.isBeingDeleted()) {
                Finalizers.remove(
                        api, LabResourceKind.CASSANDRA_DATACENTER, datacenter, K8ssandraNames.CLUSTER_FINALIZER);
            } else {
                api.delete(LabResourceKind.CASSANDRA_DATACENTER.objectPath(datacenter.namespace(), datacenter.name()));
            }
        }
        if (remainingDatacenters.isEmpty()) {
            Finalizers.remove(api, LabResourceKind.K8SSANDRA_CLUSTER, cluster, K8ssandraNames.CLUSTER_FINALIZER);
        }
    }

    private List<KubernetesObject> listDatacenters(KubernetesObject cluster) {
        return api
                .list(LabResourceKind.CASSANDRA_DATACENTER.collectionPath() + "?labelSelector="
                        + K8ssandraNames.CLUSTER_LABEL + "%3D" + cluster.name())
                .stream()
                .map(KubernetesObject::new)
                .filter(datacenter -> datacenter
                        .label(K8ssandraNames.CLUSTER_NAMESPACE_LABEL)
                        .equals(Optional.of(cluster.namespace())))
                .toList();
    }

    /**
     * Creates the default superuser secret unless it exists. A secret that the resource names explicitly is never
     * created.
     */
    private void ensureSuperuserSecret(KubernetesObject cluster) {
        String name = DatacenterManifest.superuserSecretNameOf(cluster);
        if (api.get(LabResourceKind.SECRET.objectPath(cluster.namespace(), name))
                .isPresent()) {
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
        api.createIfAbsent(LabResourceKind.SECRET.namespacePath(cluster.namespace()), secret);
    }

    private void reconcileDatacenters(KubernetesObject cluster, ObjectNode status) {
        Map<String, KubernetesObject> existingDatacenters = new TreeMap<>();
        listDatacenters(cluster).forEach(datacenter -> existingDatacenters.put(datacenter.name(), datacenter));
        ObjectNode datacenterStatuses = status.withObject("/datacenters");
        if (decommission.advanceDecommission(
                cluster, findRemovedDatacenters(cluster, existingDatacenters), datacenterStatuses)) {
            return;
        }
        datacenterStatuses.retain(existingDatacenters.keySet());
        Map<String, Integer> readySizes = new TreeMap<>();
        Map<String, Integer> initialisedSizes = findInitialisedSizes(existingDatacenters.values());
        boolean isFirst = true;
        for (JsonNode template : cluster.spec().at("/cassandra/datacenters")) {
            DatacenterManifest manifest = new DatacenterManifest(cluster, template);
            if (!datacenterStatuses.has(manifest.name()) && !datacenterStatuses.isEmpty()) {
                rebuild.markForRebuild(cluster, manifest);
            }
            KubernetesObject datacenter = applyDatacenter(
                    manifest,
                    isFirst,
                    chooseSeeds(cluster, existingDatacenters, manifest),
                    existingDatacenters.get(manifest.name()));
            isFirst = false;
            ObjectNode entry = datacenterStatuses.putObject(manifest.name());
            if (datacenter.status().isObject()) {
                entry.set("cassandra", datacenter.status());
            }
            if (!isReady(datacenter)) {
                return;
            }
            status.set(
                    "conditions",
                    new StatusConditions(cluster.status())
                            .set("CassandraInitialized", true)
                            .toJson());
            readySizes.put(
                    manifest.cassandraName(), datacenter.spec().path("size").asInt());
            initialisedSizes.putAll(readySizes);
            updateSystemReplication(cluster, initialisedSizes);
            if (cluster.spec().has("reaper")) {
                // The lab only reports this status and does not start Reaper.
                entry.putObject("reaper").put("progress", "Running");
            }
            if (!rebuild.advanceRebuild(cluster, manifest, readySizes)) {
                return;
            }
        }
    }

    /**
     * Returns the node count of each datacenter that has been up at some time, keyed by its name in Cassandra. The
     * system keyspaces keep their replicas in these datacenters, including any that the current reconciliation pass has
     * not processed yet.
     */
    private static Map<String, Integer> findInitialisedSizes(Collection<KubernetesObject> datacenters) {
        Map<String, Integer> sizes = new TreeMap<>();
        datacenters.stream()
                .filter(datacenter -> datacenter.hasCondition("Initialized"))
                .forEach(datacenter -> sizes.put(
                        datacenter.status().path("datacenterName").asText(),
                        datacenter.spec().path("size").asInt()));
        return sizes;
    }

    private static List<KubernetesObject> findRemovedDatacenters(
            KubernetesObject cluster, Map<String, KubernetesObject> existingDatacenters) {
        Map<String, KubernetesObject> removed = new TreeMap<>(existingDatacenters);
        cluster.spec()
                .at("/cassandra/datacenters")
                .forEach(template -> removed.remove(new DatacenterManifest(cluster, template).name()));
        return List.copyOf(removed.values());
    }

    /** Creates the CassandraDatacenter, or updates it if its section of the cluster resource has changed. */
    private KubernetesObject applyDatacenter(
            DatacenterManifest manifest, boolean isFirst, List<String> seeds, @Nullable KubernetesObject existing) {
        ObjectNode desired = manifest.buildResource(isFirst, seeds);
        Optional<String> hash = new KubernetesObject(desired).annotation(K8ssandraNames.RESOURCE_HASH);
        if (existing != null
                && existing.annotation(K8ssandraNames.RESOURCE_HASH).equals(hash)) {
            return existing;
        }
        return new KubernetesObject(api.apply(
                LabResourceKind.CASSANDRA_DATACENTER.objectPath(manifest.namespace(), manifest.name()),
                SimulatedOperator.K8SSANDRA.label(),
                desired));
    }

    /**
     * Returns one node of each other datacenter, plus the additional seeds that are IP addresses. Host names are
     * dropped silently.
     */
    private static List<String> chooseSeeds(
            KubernetesObject cluster, Map<String, KubernetesObject> existingDatacenters, DatacenterManifest manifest) {
        List<String> seeds = new ArrayList<>();
        cluster.spec().at("/cassandra/additionalSeeds").forEach(seed -> {
            if (ADDRESS.matcher(seed.asText()).matches()) {
                seeds.add(seed.asText());
            }
        });
        KubernetesObject existing = existingDatacenters.get(manifest.name());
        if (existing != null) {
            // Seeds matter only at startup, so an existing datacenter keeps its seeds and is not restarted when the
            // cluster grows.
            List<String> existingSeeds = new ArrayList<>();
            existing.spec().path("additionalSeeds").forEach(seed -> existingSeeds.add(seed.asText()));
            return existingSeeds;
        }
        existingDatacenters
                .values()
                .forEach(other -> other.status().path("nodeStatuses").findValuesAsText("ip").stream()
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

    private void updateSystemReplication(KubernetesObject cluster, Map<String, Integer> readySizes) {
        List<String> externalDatacenters = new ArrayList<>();
        cluster.spec().path("externalDatacenters").forEach(datacenter -> externalDatacenters.add(datacenter.asText()));
        Map<String, Integer> desiredFactors = SystemReplication.desiredFactors(readySizes, externalDatacenters);
        ringSessions.runAsSuperuser(ringNameOf(cluster), administrator -> {
            Map<String, Map<String, Integer>> currentReplication = administrator.readReplication();
            SystemReplication.managedKeyspaces(cluster.spec().has("reaper")).stream()
                    .filter(currentReplication::containsKey)
                    .filter(keyspace -> !desiredFactors.equals(currentReplication.get(keyspace)))
                    .forEach(keyspace -> administrator.setReplication(keyspace, desiredFactors));
        });
    }

    static ClusterName ringNameOf(KubernetesObject cluster) {
        return new ClusterName(K8ssandraNames.toKubernetesName(DatacenterManifest.clusterNameOf(cluster)));
    }
}
