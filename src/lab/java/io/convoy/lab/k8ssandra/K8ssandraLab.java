package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.base.ClusterName;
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
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A local test environment (lab) of two Kubernetes clusters, the old and the new side of a migration, with simulated
 * K8ssandra operators. A small K8ssandraCluster can be created on the old one as the source of a migration. It is
 * applied under the field manager {@code the-team}, which stands for the cluster's owners.
 */
public final class K8ssandraLab implements AutoCloseable {

    private static final String NAMESPACE = "shop";
    private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

    private static final String CLUSTER_TEMPLATE = """
            apiVersion: k8ssandra.io/v1alpha1
            kind: K8ssandraCluster
            metadata: {name: shop, namespace: shop}
            spec:
              cassandra:
                serverVersion: 5.0.9
                storageConfig:
                  cassandraDataVolumeClaimSpec:
                    storageClassName: standard
                    accessModes: [ReadWriteOnce]
                    resources: {requests: {storage: 5Gi}}
                config: {cassandraYaml: {num_tokens: 4}}
            """;

    private final KubernetesLab servers;
    private final LabOperators operators;

    private K8ssandraLab(KubernetesLab servers, LabOperators operators) {
        this.servers = servers;
        this.operators = operators;
    }

    public static K8ssandraLab start(Path directory, Lab lab) {
        KubernetesLab servers = KubernetesLab.start(directory);
        K8ssandraLab kubernetes = new K8ssandraLab(servers, LabOperators.start(servers, lab));
        Stream.of(servers.oldCluster(), servers.newCluster()).forEach(K8ssandraLab::prepareNamespace);
        return kubernetes;
    }

    private Stream<LabKubernetesClient> apis() {
        return Stream.of(oldApi(), servers.newCluster().api());
    }

    private static void prepareNamespace(LabKubernetesCluster cluster) {
        LabKubernetesClient api = cluster.api();
        api.createIfAbsent(LabResourceKind.NAMESPACE.collectionPath(), newObjectNamed(NAMESPACE));
        ObjectNode storageClass = newObjectNamed("standard");
        storageClass.put("provisioner", "example.com/none");
        api.createIfAbsent(LabResourceKind.STORAGE_CLASS.collectionPath(), storageClass);
        RbacRoleInstaller.installRoles(cluster, NAMESPACE);
    }

    private static ObjectNode newObjectNamed(String name) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.putObject("metadata").put("name", name);
        return object;
    }

    public KubernetesLab servers() {
        return servers;
    }

    public LabOperators operators() {
        return operators;
    }

    public Path kubeconfig() {
        return servers.kubeconfig();
    }

    /**
     * Creates the source K8ssandraCluster with two nodes in each datacenter, and waits until its operators report it as
     * ready.
     */
    public void createCluster(ClusterName name, List<String> datacenters) {
        String path = LabResourceKind.K8SSANDRA_CLUSTER.objectPath(NAMESPACE, name.value());
        JsonNode resource = parseClusterTemplate();
        ArrayNode datacenterList = resource.withObject("/spec/cassandra").putArray("datacenters");
        for (String datacenter : datacenters) {
            ObjectNode entry = datacenterList.addObject().put("size", 2);
            entry.putObject("metadata").put("name", datacenter);
            entry.putArray("racks")
                    .add(newObjectNamed("r1").path("metadata"))
                    .add(newObjectNamed("r2").path("metadata"));
        }
        oldApi().apply(path, "the-team", resource);
        if (!LabWaits.waitUntil(START_TIMEOUT, () -> isReady(path, datacenters))) {
            throw new LabException("The K8ssandraCluster " + name + " is not ready: "
                    + oldApi().get(path)
                            .map(object -> object.at("/status/error").asText())
                            .orElse("it is gone"));
        }
    }

    private boolean isReady(String path, List<String> datacenters) {
        return oldApi().get(path)
                .map(KubernetesObject::new)
                .filter(cluster ->
                        cluster.annotation(K8ssandraNames.REBUILD_DATACENTER).isEmpty())
                .filter(cluster -> datacenters.stream().allMatch(datacenter -> cluster.status()
                        .at("/datacenters/" + datacenter + "/cassandra/cassandraOperatorProgress")
                        .asText()
                        .equals("Ready")))
                .isPresent();
    }

    /** Creates the secret from which the operators take the superuser's login. */
    public void createSuperuserSecret(ClusterName name, CqlClientConfig superuser) {
        ObjectNode secret = newObjectNamed(name + "-superuser");
        secret.putObject("stringData").put("username", superuser.user()).put("password", superuser.password());
        oldApi().createIfAbsent(LabResourceKind.SECRET.namespacePath(NAMESPACE), secret);
    }

    /** Returns the node addresses from a datacenter's status, searching both Kubernetes clusters. */
    public List<String> findNodeAddresses(String datacenter) {
        return apis().flatMap(
                        api -> api.get(LabResourceKind.CASSANDRA_DATACENTER.objectPath(NAMESPACE, datacenter)).stream())
                .flatMap(object -> object.at("/status/nodeStatuses").findValuesAsText("ip").stream())
                .sorted()
                .toList();
    }

    /** Returns a client for the API server of the old Kubernetes cluster. */
    public LabKubernetesClient oldApi() {
        return servers.oldCluster().api();
    }

    public List<String> listOldSideResources() {
        return listResources(oldApi());
    }

    public List<String> listNewSideResources() {
        return listResources(servers.newCluster().api());
    }

    /** Lists the K8ssandraClusters, CassandraDatacenters and volume claims in the lab's namespace. */
    private static List<String> listResources(LabKubernetesClient api) {
        return Stream.of(
                        LabResourceKind.K8SSANDRA_CLUSTER,
                        LabResourceKind.CASSANDRA_DATACENTER,
                        LabResourceKind.VOLUME_CLAIM)
                .flatMap(kind -> api.list(kind.namespacePath(NAMESPACE)).stream()
                        .map(object -> kind.plural() + " " + new KubernetesObject(object).name()))
                .toList();
    }

    private static JsonNode parseClusterTemplate() {
        try {
            return new YAMLMapper().readTree(CLUSTER_TEMPLATE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        operators.close();
        servers.close();
    }
}
