package io.convoy.engine.k8ssandra.client;

import io.convoy.common.base.Deletable;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter.PodNode;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.plan.model.KubernetesStep.DatacenterLocation;
import io.convoy.migration.plan.model.KubernetesStep.Place;
import io.convoy.migration.provision.PlatformNodeDirectory;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Looks up the nodes and the superuser secret of a K8ssandra cluster in Kubernetes, in both the source and the target
 * of its migration.
 */
@Singleton
final class K8ssandraNodeDirectory implements PlatformNodeDirectory {

    private static final Logger LOG = Logger.getLogger(K8ssandraNodeDirectory.class);

    private final KubernetesClients kubernetesClients;

    K8ssandraNodeDirectory(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public List<Endpoint> findEndpoints(Cluster cluster) {
        return listPods(cluster)
                .map(pod -> new Endpoint(pod.node().address(), pod.datacenter().nativePort()))
                .toList();
    }

    @Override
    public Optional<String> findLogin(Cluster cluster) {
        return readClusters(cluster)
                .flatMap(found -> findSuperuser(found).stream())
                .findFirst();
    }

    /** Whether JMX asks for a role depends on the operator's version and on Reaper. A JMX that asks for none ignores the login. */
    @Override
    public Optional<String> findJmxLogin(Cluster cluster) {
        return readClusters(cluster)
                .filter(found -> found.cluster().isAuthenticationEnabled())
                .flatMap(found -> findSuperuser(found).stream())
                .findFirst();
    }

    @Override
    public Optional<Socket> forwardPort(Cluster cluster, String address, int port) throws IOException {
        Optional<Pod> matchingPod = listPods(cluster)
                .filter(pod -> pod.node().address().equals(address))
                .findFirst();
        try {
            return matchingPod.map(pod -> pod.side()
                    .apiOf(pod.datacenter())
                    .openPortForward(pod.datacenter().namespace(), pod.node().pod(), port));
        } catch (KubernetesException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private record FoundCluster(KubernetesSide side, K8ssandraCluster cluster) {}

    private record Pod(KubernetesSide side, K8ssandraDatacenter datacenter, PodNode node) {}

    /**
     * Returns the superuser's login as {@code user:password}. The secret is sought first in the K8ssandraCluster's
     * namespace, and then in each datacenter's namespace, where cass-operator keeps it when it runs without
     * k8ssandra-operator.
     */
    private static Optional<String> findSuperuser(FoundCluster found) {
        KubernetesSide side = found.side();
        Stream<Place> dataPlanes = found.cluster().datacenters().stream()
                .flatMap(datacenter -> datacenter.findLocation(side.location()).stream())
                .map(DatacenterLocation::place);
        return Stream.concat(Stream.of(side.home()), dataPlanes)
                .distinct()
                .flatMap(place -> tryRead(() ->
                        side.find(ResourceKind.SECRET, place, found.cluster().superuserSecret()).stream()))
                .flatMap(secret -> LoginSecret.toLogin(secret).stream())
                .findFirst();
    }

    private Stream<Pod> listPods(Cluster cluster) {
        return readClusters(cluster).flatMap(found -> found.cluster().datacenters().stream()
                .flatMap(datacenter -> tryRead(() -> found.side().listPods(datacenter).stream())
                        .map(node -> new Pod(found.side(), datacenter, node))));
    }

    /**
     * Reads the old and then the new cluster. The old one comes first, because it is authoritative until the migration
     * is complete.
     */
    private Stream<FoundCluster> readClusters(Cluster cluster) {
        return Stream.concat(
                        findSide(Deletable.Side.SOURCE, cluster.access()),
                        findSide(Deletable.Side.TARGET, cluster.target().flatMap(target -> target.access())))
                .flatMap(side -> tryRead(() -> side.findClusterOrPlainDatacenters().stream())
                        .map(found -> new FoundCluster(side, found)));
    }

    private Stream<KubernetesSide> findSide(Deletable.Side side, Optional<Access> access) {
        return access
                .flatMap(Access::kubernetes)
                .map(location -> new KubernetesSide(side, location, kubernetesClients))
                .stream();
    }

    /**
     * Runs a request and returns an empty stream if it fails, so that one unreachable Kubernetes cluster does not
     * prevent the lookups in the others.
     */
    private static <T> Stream<T> tryRead(Supplier<Stream<T>> request) {
        try {
            return request.get();
        } catch (KubernetesException e) {
            LOG.debugf("Some nodes or logins are not known from Kubernetes: %s", e.getMessage());
            return Stream.empty();
        }
    }
}
