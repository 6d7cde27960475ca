package io.convoy.kubernetes.discovery;

import io.convoy.base.Refusal;
import io.convoy.base.SecretReference;
import io.convoy.inventory.discovery.PlatformDiscovery;
import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.inventory.model.NodeRoute;
import io.convoy.kubernetes.client.KubernetesApi;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.KubernetesTrouble;
import io.convoy.kubernetes.model.ResourceKind;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Discovers the clusters that K8ssandra and Strimzi run in one Kubernetes cluster. Each K8ssandra cluster gets the
 * access settings under which it was found.
 */
@Singleton
final class KubernetesDiscovery implements PlatformDiscovery {

    private static final List<String> KEYS = List.of("kubeconfig", "context", "namespace");

    private final KubernetesClusters clusters;

    KubernetesDiscovery(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public String name() {
        return "kubernetes";
    }

    @Override
    public Fleet discoverFleet(Map<String, String> way) {
        TreeSet<String> unknown = new TreeSet<>(way.keySet());
        KEYS.forEach(unknown::remove);
        if (!unknown.isEmpty()) {
            throw Refusal.invalidAt(
                    "/access/" + unknown.first(), "Kubernetes is reached by " + String.join(", ", KEYS) + " only");
        }
        try {
            return found(way);
        } catch (KubernetesTrouble e) {
            throw Refusal.invalidAt("/address", String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            throw Refusal.invalidAt("/access", String.valueOf(e.getMessage()));
        }
    }

    private Fleet found(Map<String, String> way) {
        String namespace = way.getOrDefault("namespace", KubernetesApi.EVERYWHERE);
        KubernetesApi api = clusters.to(place(way, "default", "any"));
        List<Cluster> found = new ArrayList<>(new StrimziClusters(api, namespace).all());
        // If Strimzi clusters were found, a missing K8ssandra installation is not an error.
        if (found.isEmpty() || api.knows(ResourceKind.K8SSANDRA_CLUSTER)) {
            api.list(ResourceKind.K8SSANDRA_CLUSTER, namespace).stream()
                    .flatMap(resource -> ResourceFile.read(resource.tree(), ImportFormat.K8SSANDRA)
                            .map(cluster -> reached(cluster, place(way, resource.namespace(), resource.name()))))
                    .forEach(found::add);
        }
        if (found.isEmpty()) {
            throw Refusal.invalidAt(
                    "/address", "There is no K8ssandraCluster, and no Kafka cluster of Strimzi, that Convoy may see");
        }
        return new Fleet(Fleet.DEFAULT_NAME, found);
    }

    private static KubernetesAccess place(Map<String, String> way, String namespace, String cluster) {
        return new KubernetesAccess(
                Optional.ofNullable(way.get("kubeconfig")).map(SecretReference::new),
                Optional.ofNullable(way.get("context")),
                namespace,
                cluster,
                Optional.empty(),
                false);
    }

    private static Cluster reached(Cluster cluster, KubernetesAccess place) {
        Access access = new Access(
                List.of(), Optional.empty(), Optional.empty(), Optional.empty(), NodeRoute.DIRECT, Optional.of(place));
        return new CassandraCluster(cluster.profile(), cluster.datacenters(), Optional.of(access), Optional.empty());
    }
}
