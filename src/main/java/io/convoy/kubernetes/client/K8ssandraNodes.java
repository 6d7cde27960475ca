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
final class K8ssandraNodes implements PlatformNodeDirectory {

    private static final Logger LOG = Logger.getLogger(K8ssandraNodes.class);
    private static final int NATIVE_PORT = 9042;

    private final KubernetesClusters clusters;

    K8ssandraNodes(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public List<Endpoint> findEndpoints(Cluster cluster) {
        return ask(cluster, side -> side.cluster().stream()
                        .flatMap(found -> found.datacenters().stream())
                        .flatMap(datacenter -> side.pods(datacenter).stream())
                        .map(node -> new Endpoint(node.address(), NATIVE_PORT)))
                .toList();
    }

    @Override
    public Optional<String> findLogin(Cluster cluster) {
        return ask(
                        cluster,
                        side -> side
                                .cluster()
                                .map(K8ssandraCluster::superuserSecret)
                                .flatMap(name -> side.find(ResourceKind.SECRET, name))
                                .flatMap(K8ssandraNodes::login)
                                .stream())
                .findFirst();
    }

    @Override
    public Optional<Socket> forwardPort(Cluster cluster, String address, int port) throws IOException {
        record Pod(KubernetesApi api, String namespace, String name) {}
        Optional<Pod> found = ask(cluster, side -> side.cluster().stream()
                        .flatMap(resource -> resource.datacenters().stream())
                        .flatMap(datacenter -> side.pods(datacenter).stream()
                                .filter(pod -> pod.address().equals(address))
                                .map(pod -> new Pod(side.api(), datacenter.namespace(), pod.pod()))))
                .findFirst();
        try {
            return found.map(pod -> pod.api().forward(pod.namespace(), pod.name(), port));
        } catch (KubernetesTrouble e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Optional<String> login(Resource secret) {
        return decoded(secret, "username")
                .flatMap(user -> decoded(secret, "password").map(password -> user + ":" + password));
    }

    private static Optional<String> decoded(Resource secret, String key) {
        return secret.text("data", key)
                .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
    }

    /** Runs the query on the old side first, because that side is authoritative until the migration is complete. */
    private <T> Stream<T> ask(Cluster cluster, Function<Sides.Side, Stream<T>> question) {
        Stream<Access> ways =
                Stream.concat(cluster.access().stream(), cluster.target().flatMap(target -> target.access()).stream());
        return ways.flatMap(access -> access.kubernetes().stream())
                .flatMap(access -> ask(cluster, access, question).stream());
    }

    private <T> List<T> ask(Cluster cluster, KubernetesAccess access, Function<Sides.Side, Stream<T>> question) {
        try {
            return question.apply(new Sides.Side(access, clusters.to(access))).toList();
        } catch (KubernetesTrouble e) {
            LOG.debugf("The nodes of %s are not known from Kubernetes: %s", cluster.name(), e.getMessage());
            return List.of();
        }
    }
}
