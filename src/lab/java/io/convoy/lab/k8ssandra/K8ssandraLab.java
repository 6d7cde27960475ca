package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.base.ClusterName;
import io.convoy.lab.cassandraclients.ClientRoute;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.Pause;
import io.convoy.lab.kubernetes.GrantedRoles;
import io.convoy.lab.kubernetes.KubernetesApi;
import io.convoy.lab.kubernetes.KubernetesCluster;
import io.convoy.lab.kubernetes.KubernetesLab;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.ResourceKind;
import io.convoy.lab.nodes.Lab;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A lab of two Kubernetes clusters with simulated operators. A small K8ssandraCluster can be created on the old one as
 * the source of a migration.
 */
public final class K8ssandraLab implements AutoCloseable {

    private static final String NAMESPACE = "shop";
    private static final Duration LONGEST_START = Duration.ofMinutes(10);

    private static final String RESOURCE = """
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
        Stream.of(servers.oldCluster(), servers.newCluster()).forEach(K8ssandraLab::furnish);
        return kubernetes;
    }

    private Stream<KubernetesApi> apis() {
        return Stream.of(old(), servers.newCluster().api());
    }

    private static void furnish(KubernetesCluster cluster) {
        KubernetesApi api = cluster.api();
        api.createIfAbsent(ResourceKind.NAMESPACE.everywhere(), named(NAMESPACE));
        ObjectNode storage = named("standard");
        storage.put("provisioner", "example.com/none");
        api.createIfAbsent(ResourceKind.STORAGE_CLASS.everywhere(), storage);
        GrantedRoles.give(cluster, NAMESPACE);
    }

    private static ObjectNode named(String name) {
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
        String path = ResourceKind.K8SSANDRA_CLUSTER.at(NAMESPACE, name.value());
        JsonNode resource = read();
        ArrayNode all = resource.withObject("/spec/cassandra").putArray("datacenters");
        for (String datacenter : datacenters) {
            ObjectNode one = all.addObject().put("size", 2);
            one.putObject("metadata").put("name", datacenter);
            one.putArray("racks")
                    .add(named("r1").path("metadata"))
                    .add(named("r2").path("metadata"));
        }
        old().apply(path, "the-team", resource);
        if (!Pause.until(LONGEST_START, () -> isReady(path, datacenters))) {
            throw new LabException("The K8ssandraCluster " + name + " is not ready: "
                    + old().get(path)
                            .map(found -> found.at("/status/error").asText())
                            .orElse("it is gone"));
        }
    }

    private boolean isReady(String path, List<String> datacenters) {
        return old().get(path)
                .map(KubernetesObject::new)
                .filter(cluster -> cluster.annotation(Names.REBUILD_DATACENTER).isEmpty())
                .filter(cluster -> datacenters.stream().allMatch(datacenter -> cluster.status()
                        .at("/datacenters/" + datacenter + "/cassandra/cassandraOperatorProgress")
                        .asText()
                        .equals("Ready")))
                .isPresent();
    }

    /** Creates the secret from which the operators take the superuser's login. */
    public void createSecret(ClusterName name, ClientRoute superuser) {
        ObjectNode secret = named(name + "-superuser");
        secret.putObject("stringData").put("username", superuser.user()).put("password", superuser.password());
        old().createIfAbsent(ResourceKind.SECRET.in(NAMESPACE), secret);
    }

    /** Returns the node addresses from a datacenter's status, searching both Kubernetes clusters. */
    public List<String> addresses(String datacenter) {
        return apis().flatMap(api -> api.get(ResourceKind.CASSANDRA_DATACENTER.at(NAMESPACE, datacenter)).stream())
                .flatMap(found -> found.at("/status/nodeStatuses").findValuesAsText("ip").stream())
                .sorted()
                .toList();
    }

    /** Returns a client for the API server of the old Kubernetes cluster. */
    public KubernetesApi old() {
        return servers.oldCluster().api();
    }

    public List<String> leftOnTheOldSide() {
        return left(old());
    }

    public List<String> leftOnTheNewSide() {
        return left(servers.newCluster().api());
    }

    /** Lists the K8ssandraClusters, CassandraDatacenters and volume claims in the lab's namespace. */
    private static List<String> left(KubernetesApi api) {
        return Stream.of(ResourceKind.K8SSANDRA_CLUSTER, ResourceKind.CASSANDRA_DATACENTER, ResourceKind.VOLUME_CLAIM)
                .flatMap(kind -> api.list(kind.in(NAMESPACE)).stream()
                        .map(found -> kind.plural() + " " + new KubernetesObject(found).name()))
                .toList();
    }

    private static JsonNode read() {
        try {
            return new YAMLMapper().readTree(RESOURCE);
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
