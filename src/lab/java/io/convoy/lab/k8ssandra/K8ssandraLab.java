package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.common.base.ClusterName;
import io.convoy.lab.cassandraclients.CqlClientConfig;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.kubernetes.KubernetesLab;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.kubernetes.RbacRoleInstaller;
import io.convoy.lab.nodes.Lab;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The old and the new side of a K8ssandra migration, each a control plane with optional separate data planes. The operators
 * are simulated, unless {@code -Dconvoy.operators} names a directory with the real ones. Convoy's user has only the roles of
 * {@code k8s/rbac}.
 */
public final class K8ssandraLab implements AutoCloseable {

    public static final String NAMESPACE = "shop";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(15);
    private static final String CLUSTER_TEMPLATE = """
            apiVersion: k8ssandra.io/v1alpha1
            kind: K8ssandraCluster
            metadata: {name: %s}
            spec:
              cassandra:
                serverVersion: 5.0.9
                storageConfig:
                  cassandraDataVolumeClaimSpec:
                    storageClassName: standard
                    accessModes: [ReadWriteOnce]
                    resources: {requests: {storage: 5Gi}}
                config: {cassandraYaml: {num_tokens: 16}}
            """;

    private static final String DATACENTER_TEMPLATE = """
            metadata: {name: %s}
            size: 2
            racks:
              - {name: r1, nodeAffinityLabels: {topology.kubernetes.io/zone: zone-a}}
              - {name: r2, nodeAffinityLabels: {topology.kubernetes.io/zone: zone-b}}
            """;

    private final Set<String> podsWithFailingRebuild = ConcurrentHashMap.newKeySet();
    private final List<LabWorkerNode> workerNodes = new ArrayList<>();
    private final Operators operators;
    private final KubernetesLab servers;
    private final KubernetesSide oldSide;
    private final KubernetesSide newSide;

    private K8ssandraLab(Path directory, Lab lab, List<String> dataPlanes, List<String> usedSides) {
        Operators programs = RealOperators.findConfiguredDirectory()
                .<Operators>map(binaries -> new RealOperators(binaries, lab))
                .orElseGet(() -> new SimulatedOperators(lab, podsWithFailingRebuild));
        List<ObjectNode> controlPlaneDefinitions = programs.loadDefinitions(true);
        List<ObjectNode> dataPlaneDefinitions = programs.loadDefinitions(false);
        Map<String, List<ObjectNode>> definitions = new HashMap<>();
        definitions.put(KubernetesLab.OLD, List.of());
        for (String side : usedSides) {
            definitions.put(side, controlPlaneDefinitions);
            dataPlanes.forEach(name -> definitions.put(side + "-" + name, dataPlaneDefinitions));
        }
        this.operators = programs;
        this.servers = KubernetesLab.start(directory, definitions);
        this.oldSide = findSide(servers, KubernetesLab.OLD, dataPlanes);
        this.newSide = findSide(servers, KubernetesLab.NEW, dataPlanes);
    }

    private static KubernetesSide findSide(KubernetesLab servers, String side, List<String> dataPlanes) {
        Map<String, LabKubernetesCluster> clusters = new LinkedHashMap<>();
        dataPlanes.forEach(name -> clusters.put(name, servers.cluster(side + "-" + name)));
        return new KubernetesSide(servers.cluster(side), clusters);
    }

    /** Starts one Kubernetes cluster on each side, with the contexts {@code old} and {@code new}. */
    public static K8ssandraLab start(Path directory, Lab lab) {
        return start(directory, lab, List.of());
    }

    /**
     * Starts both sides, and waits until their operators run.
     *
     * @param dataPlanes the {@code k8sContext} names; {@code east} has the kubeconfig contexts {@code old-east} and {@code new-east}
     */
    public static K8ssandraLab start(Path directory, Lab lab, List<String> dataPlanes) {
        return start(directory, lab, dataPlanes, List.of(KubernetesLab.OLD, KubernetesLab.NEW));
    }

    /** Starts the target of a move from machines. The old side is only an empty API server. */
    public static K8ssandraLab startNewSide(Path directory, Lab lab) {
        return start(directory, lab, List.of(), List.of(KubernetesLab.NEW));
    }

    private static K8ssandraLab start(Path directory, Lab lab, List<String> dataPlanes, List<String> usedSides) {
        K8ssandraLab kubernetes = new K8ssandraLab(directory, lab, dataPlanes, usedSides);
        List<KubernetesSide> sides = Stream.of(kubernetes.oldSide, kubernetes.newSide)
                .filter(side -> usedSides.contains(side.controlPlane().context()))
                .toList();
        try {
            sides.stream().flatMap(KubernetesSide::clusters).forEach(LabKubernetesCluster::startControllers);
            sides.forEach(side -> kubernetes.install(side, lab));
            sides.stream().flatMap(KubernetesSide::clusters).forEach(K8ssandraLab::awaitOperators);
            return kubernetes;
        } catch (RuntimeException e) {
            kubernetes.close();
            throw e;
        }
    }

    private void install(KubernetesSide side, Lab lab) {
        side.clusters().forEach(cluster -> {
            LabKubernetesClient api = cluster.api();
            boolean isControlPlane = cluster.equals(side.controlPlane());
            for (String namespace : List.of(NAMESPACE, OperatorKind.NAMESPACE)) {
                api.createIfAbsent(
                        LabResourceKind.NAMESPACE.collectionPath(),
                        KubernetesObject.parse("metadata: {name: %s}".formatted(namespace)));
            }
            api.createIfAbsent(
                    LabResourceKind.STORAGE_CLASS.collectionPath(),
                    KubernetesObject.parse("{metadata: {name: standard}, provisioner: example.com/none}"));
            RbacRoleInstaller.installRoles(
                    cluster, side.controlPlane().context() + (isControlPlane ? "" : "-data-plane"), NAMESPACE);
            operators.prepare(cluster);
            new OperatorDeployments(api).install(isControlPlane);
        });
        side.registerDataPlanes();
        side.clusters().forEach(cluster -> workerNodes.add(new LabWorkerNode(cluster, side, operators, lab)));
    }

    private static void awaitOperators(LabKubernetesCluster cluster) {
        if (!LabWaits.waitUntil(START_TIMEOUT, new OperatorDeployments(cluster.api())::areAvailable)) {
            throw new LabException(
                    "The operators of " + cluster.context() + " did not start; the logs are in " + cluster.directory());
        }
    }

    public static boolean hasRealOperators() {
        return RealOperators.findConfiguredDirectory().isPresent();
    }

    public KubernetesLab servers() {
        return servers;
    }

    public KubernetesSide oldSide() {
        return oldSide;
    }

    public KubernetesSide newSide() {
        return newSide;
    }

    public Path kubeconfig() {
        return servers.kubeconfig();
    }

    /** Returns a client for the API server of the old control plane. */
    public LabKubernetesClient oldApi() {
        return oldSide.controlPlane().api();
    }

    /** Makes the next rebuild of a pod fail without streaming. This needs the simulated Management API. */
    public void failNextRebuildOf(String pod) {
        podsWithFailingRebuild.add(pod);
    }

    public void createCluster(ClusterName name, List<String> datacenters) {
        createCluster(name, datacenters, JsonNodeFactory.instance.objectNode());
    }

    /**
     * Creates the source K8ssandraCluster with two nodes in each datacenter, and waits until its operator has completed a
     * pass. If there are data planes, each datacenter goes into the one at its position.
     *
     * @param extraSpec more keys for sections of the {@code spec}, such as {@code reaper}
     */
    public void createCluster(ClusterName name, List<String> datacenters, ObjectNode extraSpec) {
        ObjectNode resource = KubernetesObject.parse(CLUSTER_TEMPLATE.formatted(name));
        extraSpec.properties().forEach(section -> resource.withObject("/spec/" + section.getKey())
                .setAll((ObjectNode) section.getValue()));
        Iterator<String> dataPlanes = oldSide.dataPlanes().keySet().iterator();
        for (String datacenter : datacenters) {
            ObjectNode entry = KubernetesObject.parse(DATACENTER_TEMPLATE.formatted(datacenter));
            resource.withArray("/spec/cassandra/datacenters")
                    .add(dataPlanes.hasNext() ? entry.put("k8sContext", dataPlanes.next()) : entry);
        }
        String path = LabResourceKind.K8SSANDRA_CLUSTER.objectPath(NAMESPACE, name.value());
        // This field manager stands for the cluster's owners.
        oldApi().apply(path, "the-team", resource);
        Supplier<JsonNode> status = () -> oldApi().get(path).orElseThrow().path("status");
        if (!LabWaits.waitUntil(
                START_TIMEOUT, () -> status.get().path("observedGeneration").asLong() > 0)) {
            throw new LabException("The K8ssandraCluster " + name + " is not ready: " + status.get());
        }
    }

    /** Creates the secret from which the operators take the superuser's login. */
    public void createSuperuserSecret(ClusterName name, CqlClientConfig superuser) {
        ObjectNode secret = KubernetesObject.parse("metadata: {name: %s-superuser}".formatted(name));
        secret.putObject("stringData").put("username", superuser.user()).put("password", superuser.password());
        oldApi().createIfAbsent(LabResourceKind.SECRET.namespacePath(NAMESPACE), secret);
    }

    /** Returns the addresses of a datacenter's pods, searching both sides. */
    public List<String> findNodeAddresses(String datacenter) {
        return Stream.of(oldSide, newSide)
                .flatMap(side -> side.list(LabResourceKind.POD, NAMESPACE).stream())
                .filter(pod -> pod.hasLabel(K8ssandraNames.POD_DATACENTER, datacenter))
                .map(CassandraDatacenterReconciler::addressOf)
                .sorted()
                .toList();
    }

    public List<String> listOldSideResources() {
        return listResources(oldSide);
    }

    public List<String> listNewSideResources() {
        return listResources(newSide);
    }

    /** Lists the K8ssandraClusters, CassandraDatacenters and volume claims in the lab's namespace. */
    private static List<String> listResources(KubernetesSide side) {
        return Stream.of(
                        LabResourceKind.K8SSANDRA_CLUSTER,
                        LabResourceKind.CASSANDRA_DATACENTER,
                        LabResourceKind.VOLUME_CLAIM)
                .flatMap(kind -> side.list(kind, NAMESPACE).stream().map(object -> kind.plural() + " " + object.name()))
                .toList();
    }

    @Override
    public void close() {
        workerNodes.parallelStream().forEach(LabWorkerNode::close);
        operators.close();
        servers.close();
    }
}
