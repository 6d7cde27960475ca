package io.convoy.engine.k8ssandra.simulation;

import static io.convoy.engine.k8ssandra.model.ResourceKind.CASSANDRA_DATACENTER;
import static io.convoy.engine.k8ssandra.model.ResourceKind.CASSANDRA_TASK;
import static io.convoy.engine.k8ssandra.model.ResourceKind.K8SSANDRA_CLUSTER;
import static io.convoy.engine.k8ssandra.model.ResourceKind.MEDUSA_BACKUP;
import static io.convoy.engine.k8ssandra.model.ResourceKind.MEDUSA_BACKUP_JOB;
import static io.convoy.engine.k8ssandra.model.ResourceKind.SECRET;

import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.migration.plan.model.Replication;
import io.convoy.simulation.VirtualTime;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * How k8ssandra-operator reconciles a K8ssandraCluster. It completes one datacenter, with its replication and rebuild, before it creates the next. It
 * sets {@code observedGeneration} and starts Reaper only at the end of a pass without an error.
 */
final class K8ssandraOperator {
    static final String SKIP_USERS = "cassandra.datastax.com/skip-user-creation";

    private static final String NAME = Manifests.CLUSTER;
    private static final String HASH = "k8ssandra.io/resource-hash";
    private static final int MAX_REPLICAS = 3;

    private final Site site;
    private final ApiServer api;

    K8ssandraOperator(Site site) {
        this.site = site;
        this.api = site.controlPlane.api;
    }

    /** Returns whether nothing is left to do. */
    boolean reconcile(K8ssandraCluster cluster) {
        if (cluster.resource().isBeingDeleted()) {
            finalizeDeletion(cluster);
            return false;
        }
        api.setFinalizer(K8SSANDRA_CLUSTER, NAME, true);
        generateMissingLogins(cluster);
        for (K8ssandraDatacenter datacenter : cluster.datacenters()) {
            if (!site.planeOf(datacenter).api.outage.isOver()
                    || !applyDatacenter(cluster, datacenter)
                    || !enforceReplication(cluster)
                    || !advanceRebuild(cluster, datacenter)) {
                return false;
            }
        }
        api.set(K8SSANDRA_CLUSTER, NAME, ApiServer.generationOf(cluster.resource()), "status", "observedGeneration");
        if (cluster.hasOwnReaper()) {
            cluster.datacenters()
                    .forEach(datacenter -> api.set(
                            K8SSANDRA_CLUSTER,
                            NAME,
                            "Running",
                            "status",
                            "datacenters",
                            datacenter.resourceName(),
                            "reaper",
                            "progress"));
        }
        return true;
    }

    private void finalizeDeletion(K8ssandraCluster cluster) {
        for (K8ssandraDatacenter datacenter : cluster.datacenters()) {
            ApiServer plane = site.planeOf(datacenter).api;
            if (!plane.outage.isOver()) {
                return;
            }
            if (findResource(datacenter).isPresent()) {
                plane.delete(CASSANDRA_DATACENTER, datacenter.resourceName());
                return;
            }
        }
        api.setFinalizer(K8SSANDRA_CLUSTER, NAME, false);
    }

    private void generateMissingLogins(K8ssandraCluster cluster) {
        Manifests.LOGINS.stream()
                .limit(cluster.hasOwnReaper() ? Manifests.LOGINS.size() : 1)
                .filter(name -> api.find(SECRET, name).isEmpty())
                .forEach(name -> api.apply(
                        SECRET, name, buildLogin(name, UUID.randomUUID().toString())));
    }

    static Map<String, Object> buildLogin(String user, String password) {
        return Map.of("data", Map.of("username", encode(user), "password", encode(password)));
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns whether the datacenter is ready. An update replaces the whole resource, which drops the annotations and finalizers of others. */
    boolean applyDatacenter(K8ssandraCluster cluster, K8ssandraDatacenter datacenter) {
        String name = datacenter.resourceName();
        boolean isFirst = cluster.datacenters().get(0).resourceName().equals(name);
        boolean skipsUsers = !isFirst || cluster.resource().hasValueAt("spec", "externalDatacenters");
        String heap = datacenter.findText("config", "jvmOptions", "heapSize").orElse("default");
        String hash = heap + " " + skipsUsers;
        Optional<Resource> existing = findResource(datacenter);
        if (existing.isPresent() && existing.get().findAnnotation(HASH).equals(Optional.of(hash))) {
            return existing.get().textAt("status", "cassandraOperatorProgress").equals(Optional.of("Ready"))
                    && existing.get().intAt("status", "observedGeneration").orElse(0)
                            == ApiServer.generationOf(existing.get());
        }
        KubernetesCluster plane = site.planeOf(datacenter);
        if (!plane.canChange(CASSANDRA_DATACENTER)) {
            return false;
        }
        if (!isFirst && plane.listPods(name).isEmpty()) {
            api.annotate(K8SSANDRA_CLUSTER, NAME, K8ssandraCluster.REBUILD_ANNOTATION, name);
        }
        plane.api.set(CASSANDRA_DATACENTER, name, null, "metadata", "annotations");
        plane.api.setFinalizer(CASSANDRA_DATACENTER, name, false);
        plane.api.apply(
                CASSANDRA_DATACENTER,
                name,
                Map.of(
                        "metadata",
                                Map.of(
                                        "labels",
                                        Map.of(K8ssandraCluster.CLUSTER_LABEL, NAME),
                                        "annotations",
                                        skipsUsers ? Map.of(HASH, hash, SKIP_USERS, "true") : Map.of(HASH, hash)),
                        "spec",
                                Map.of(
                                        "clusterName",
                                        NAME,
                                        "size",
                                        datacenter.size(),
                                        "config",
                                        Map.of("heapSize", heap),
                                        "racks",
                                        datacenter.datacenterSpec().listAt("racks").stream()
                                                .map(rack -> rack.textAt("name").orElseThrow())
                                                .toList())));
        return false;
    }

    /** Overwrites the replication of its keyspaces, and drops each datacenter that the cluster does not name. */
    private boolean enforceReplication(K8ssandraCluster cluster) {
        Map<String, Integer> factors = new TreeMap<>();
        cluster.resource().textsAt("spec", "externalDatacenters").forEach(name -> factors.put(name, MAX_REPLICAS));
        cluster.datacenters().stream()
                .filter(datacenter -> findResource(datacenter)
                        .filter(found -> found.isConditionTrue("Ready"))
                        .isPresent())
                .forEach(datacenter ->
                        factors.put(datacenter.cassandraName(), Math.min(MAX_REPLICAS, datacenter.size())));
        for (String keyspace : List.of("system_traces", "system_distributed", "system_auth", "reaper_db")) {
            if (site.ring.listKeyspaces().containsKey(keyspace) && !alterKeyspace(keyspace, factors)) {
                api.set(
                        K8SSANDRA_CLUSTER,
                        NAME,
                        "CALL alter keyspaces " + keyspace + " failed on all pods",
                        "status",
                        "error");
                return false;
            }
        }
        api.set(K8SSANDRA_CLUSTER, NAME, "None", "status", "error");
        return true;
    }

    private boolean alterKeyspace(String keyspace, Map<String, Integer> factors) {
        if (Replication.perDatacenter(factors).equals(site.ring.listKeyspaces().get(keyspace))) {
            return true;
        }
        boolean isAltered =
                site.listPods().anyMatch(StatefulPod::isReady) && site.ring.alterKeyspace(keyspace, factors);
        if (isAltered) {
            site.record("k8ssandra-operator replicates " + keyspace + " as " + factors);
        }
        return isAltered;
    }

    /** Returns whether no rebuild is pending. A task counts as finished even if it has failed, or is left from an earlier request. */
    private boolean advanceRebuild(K8ssandraCluster cluster, K8ssandraDatacenter datacenter) {
        if (!cluster.rebuildingDatacenter().equals(Optional.of(datacenter.resourceName()))) {
            return true;
        }
        ApiServer plane = site.planeOf(datacenter).api;
        String task = datacenter.resourceName() + "-rebuild";
        if (plane.find(CASSANDRA_TASK, task).isEmpty()) {
            String source = cluster.resource()
                    .textAt("spec", "cassandra", "rebuild", "sourceDc")
                    .orElse(cluster.datacenters().get(0).cassandraName());
            plane.apply(
                    CASSANDRA_TASK,
                    task,
                    Map.of(
                            "spec",
                            Map.of(
                                    "datacenter",
                                    Map.of("name", datacenter.resourceName()),
                                    "jobs",
                                    List.of(Map.of("args", Map.of("source_datacenter", source))))));
        } else if (plane.find(CASSANDRA_TASK, task)
                .filter(RebuildTasks::hasEnded)
                .isPresent()) {
            api.annotate(K8SSANDRA_CLUSTER, NAME, K8ssandraCluster.REBUILD_ANNOTATION, null);
        }
        return false;
    }

    /** Runs Medusa's jobs, which fail on each pod that is not ready. */
    static void runBackups(KubernetesCluster plane) {
        for (Resource job : plane.api.list(MEDUSA_BACKUP_JOB)) {
            if (job.hasValueAt("status")) {
                continue;
            }
            List<StatefulPod> pods =
                    plane.listPods(job.textAt("spec", "cassandraDatacenter").orElseThrow());
            List<String> failed = pods.stream()
                    .filter(pod -> !pod.isReady())
                    .map(pod -> pod.name)
                    .toList();
            String now = VirtualTime.now().toString();
            plane.api.set(MEDUSA_BACKUP_JOB, job.name(), Map.of("finishTime", now, "failed", failed), "status");
            if (failed.isEmpty()) {
                plane.api.apply(
                        MEDUSA_BACKUP,
                        job.name(),
                        Map.of(
                                "spec",
                                job.childAt("spec").tree(),
                                "status",
                                Map.of("finishTime", now, "finishedNodes", pods.size())));
            }
        }
    }

    private Optional<Resource> findResource(K8ssandraDatacenter datacenter) {
        return site.planeOf(datacenter).api.find(CASSANDRA_DATACENTER, datacenter.resourceName());
    }
}
