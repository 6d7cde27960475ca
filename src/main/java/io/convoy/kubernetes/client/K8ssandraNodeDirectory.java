package io.convoy.kubernetes.client;

import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.kubernetes.model.K8ssandraCluster;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.provision.PlatformNodeDirectory;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Looks up the nodes of a K8ssandra cluster in cass-operator's status, and its superuser secret, in both the old and
 * the new Kubernetes cluster.
 */
@Singleton
final class K8ssandraNodeDirectory implements PlatformNodeDirectory {

    private static final Logger LOG = Logger.getLogger(K8ssandraNodeDirectory.class);
    private static final int NATIVE_PORT = 9042;

    private final KubernetesClients kubernetesClients;

    K8ssandraNodeDirectory(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public List<Endpoint> findEndpoints(Cluster cluster) {
        return queryBothSides(cluster, side -> side.findCluster().stream()
                        .flatMap(k8ssandraCluster -> k8ssandraCluster.datacenters().stream())
                        .flatMap(datacenter -> side.listPods(datacenter).stream())
                        .map(node -> new Endpoint(node.address(), NATIVE_PORT)))
                .toList();
    }

    @Override
    public Optional<String> findLogin(Cluster cluster) {
        return queryBothSides(
                        cluster,
                        side -> side
                                .findCluster()
                                .map(K8ssandraCluster::superuserSecret)
                                .flatMap(name -> side.find(ResourceKind.SECRET, name))
                                .flatMap(K8ssandraNodeDirectory::toLogin)
                                .stream())
                .findFirst();
    }

    @Override
    public Optional<Socket> forwardPort(Cluster cluster, String address, int port) throws IOException {
        record Pod(KubernetesApi api, String namespace, String name) {}
        Optional<Pod> matchingPod = queryBothSides(cluster, side -> side.findCluster().stream()
                        .flatMap(resource -> resource.datacenters().stream())
                        .flatMap(datacenter -> side.listPods(datacenter).stream()
                                .filter(pod -> pod.address().equals(address))
                                .map(pod -> new Pod(side.api(), datacenter.namespace(), pod.pod()))))
                .findFirst();
        try {
            return matchingPod.map(pod -> pod.api().openPortForward(pod.namespace(), pod.name(), port));
        } catch (KubernetesException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Optional<String> toLogin(Resource secret) {
        return decodeSecretValue(secret, "username")
                .flatMap(user -> decodeSecretValue(secret, "password").map(password -> user + ":" + password));
    }

    private static Optional<String> decodeSecretValue(Resource secret, String key) {
        return secret.textAt("data", key)
                .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
    }

    /**
     * Runs the query on the old and then on the new Kubernetes cluster. The old cluster's results come first, because
     * it is authoritative until the migration is complete.
     */
    private <T> Stream<T> queryBothSides(Cluster cluster, Function<KubernetesSides.KubernetesSide, Stream<T>> query) {
        Stream<Access> accessSettings =
                Stream.concat(cluster.access().stream(), cluster.target().flatMap(target -> target.access()).stream());
        return accessSettings
                .flatMap(access -> access.kubernetes().stream())
                .flatMap(access -> querySide(cluster, access, query).stream());
    }

    private <T> List<T> querySide(
            Cluster cluster, KubernetesAccess access, Function<KubernetesSides.KubernetesSide, Stream<T>> query) {
        try {
            return query.apply(new KubernetesSides.KubernetesSide(access, kubernetesClients.getApi(access)))
                    .toList();
        } catch (KubernetesException e) {
            LOG.debugf("The nodes of %s are not known from Kubernetes: %s", cluster.name(), e.getMessage());
            return List.of();
        }
    }
}
