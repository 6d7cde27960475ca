package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LoopbackAddresses;
import io.convoy.lab.files.Pause;
import io.convoy.lab.files.StoredFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * An old and a new Kubernetes cluster for tests. Each is a real API server with K8ssandra's resource definitions, and
 * both share one etcd.
 */
public final class KubernetesLab implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int ETCD = 2379;
    private static final int ETCD_PEERS = 2380;
    private static final int OLD = 6443;
    private static final int NEW = 6444;

    private final Path directory;
    private final OwnedProcess etcd;
    private final LabTokens tokens;
    private final KubernetesCluster oldCluster;
    private final KubernetesCluster newCluster;

    private KubernetesLab(Path directory, ApiServerPrograms programs, String address) {
        this.directory = directory;
        this.tokens = LabTokens.random();
        StoredFile.replace(directory.resolve("tokens.csv"), tokens.file());
        ServiceAccountKey key = ServiceAccountKey.create(directory);
        this.etcd = OwnedProcess.start(directory.resolve("etcd.log"), etcd(programs, address));
        this.oldCluster = cluster(programs, new Endpoint(address, OLD), "old", key);
        this.newCluster = cluster(programs, new Endpoint(address, NEW), "new", key);
    }

    /**
     * Starts both clusters with only the resource definitions installed, which takes a few seconds. If the binaries are
     * missing, the exception explains how to install them.
     */
    public static KubernetesLab start(Path directory) {
        Path home = directory.toAbsolutePath().normalize();
        ApiServerPrograms programs = ApiServerPrograms.find();
        StoredFile.deleteTree(home);
        String address = LoopbackAddresses.anyFree(List.of(ETCD, ETCD_PEERS, OLD, NEW));
        KubernetesLab lab = new KubernetesLab(home, programs, address);
        try {
            lab.etcd.await("etcd", LIMIT, () -> LoopbackAddresses.answers(new Endpoint(address, ETCD)));
            List<ObjectNode> definitions = CustomResources.definitions();
            lab.clusters().parallel().forEach(cluster -> {
                cluster.start();
                furnish(cluster.api(), definitions);
            });
            StoredFile.replace(lab.kubeconfig(), lab.kubeconfigText());
            return lab;
        } catch (RuntimeException e) {
            lab.close();
            throw e;
        }
    }

    public KubernetesCluster oldCluster() {
        return oldCluster;
    }

    public KubernetesCluster newCluster() {
        return newCluster;
    }

    private Stream<KubernetesCluster> clusters() {
        return Stream.of(oldCluster, newCluster);
    }

    /**
     * Returns the path of a kubeconfig with the contexts {@code old} and {@code new}. Its user {@code convoy} is a
     * cluster administrator until its roles are changed.
     */
    public Path kubeconfig() {
        return directory.resolve("kubeconfig");
    }

    @Override
    public void close() {
        clusters().forEach(KubernetesCluster::stop);
        etcd.close();
    }

    private List<String> etcd(ApiServerPrograms programs, String address) {
        String clients = "http://" + address + ":" + ETCD;
        String peers = "http://" + address + ":" + ETCD_PEERS;
        return List.of(
                programs.etcd().toString(),
                "--data-dir=" + directory.resolve("etcd"),
                "--listen-client-urls=" + clients,
                "--advertise-client-urls=" + clients,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=default=" + peers,
                // K8ssandra's definitions exceed etcd's default request size.
                "--max-request-bytes=10485760");
    }

    private KubernetesCluster cluster(
            ApiServerPrograms programs, Endpoint endpoint, String name, ServiceAccountKey key) {
        Path home = directory.resolve(name);
        List<String> command = List.of(
                programs.apiServer().toString(),
                "--etcd-servers=http://" + endpoint.host() + ":" + ETCD,
                "--etcd-prefix=/" + name,
                "--cert-dir=" + KubernetesCluster.certificates(home),
                "--bind-address=" + endpoint.host(),
                "--advertise-address=" + endpoint.host(),
                "--secure-port=" + endpoint.port(),
                // The reconciler would publish the server's address as an endpoint, and loopback endpoints are not
                // allowed.
                "--endpoint-reconciler-type=none",
                "--service-cluster-ip-range=10.0.0.0/24",
                "--token-auth-file=" + directory.resolve("tokens.csv"),
                "--authorization-mode=RBAC",
                "--service-account-issuer=" + ServiceAccountKey.ISSUER,
                "--service-account-key-file=" + key.publicFile(),
                "--service-account-signing-key-file=" + key.privateFile(),
                // These plugins depend on controllers that create service accounts and release volumes, which the lab
                // lacks.
                "--disable-admission-plugins=ServiceAccount,StorageObjectInUseProtection");
        return new KubernetesCluster(endpoint, home, command, key, tokens);
    }

    private static void furnish(KubernetesApi api, List<ObjectNode> definitions) {
        definitions.parallelStream()
                .forEach(definition -> api.createIfAbsent(ResourceKind.DEFINITION.everywhere(), definition));
        for (ObjectNode definition : definitions) {
            String name = definition.at("/metadata/name").asText();
            if (!Pause.until(LIMIT, () -> isEstablished(api, name))) {
                throw new LabException("The API server does not take the definition of " + name);
            }
        }
        api.createIfAbsent(ResourceKind.ROLE_BINDING.everywhere(), everythingForConvoy());
    }

    private static boolean isEstablished(KubernetesApi api, String definition) {
        return api.get(ResourceKind.DEFINITION.named(definition))
                .map(KubernetesObject::new)
                .filter(found -> found.hasCondition("Established"))
                .isPresent();
    }

    private static ObjectNode everythingForConvoy() {
        ObjectNode binding = JsonNodeFactory.instance.objectNode();
        binding.putObject("metadata").put("name", "convoy-may-do-everything");
        binding.putObject("roleRef")
                .put("apiGroup", "rbac.authorization.k8s.io")
                .put("kind", "ClusterRole")
                .put("name", "cluster-admin");
        binding.putArray("subjects")
                .addObject()
                .put("apiGroup", "rbac.authorization.k8s.io")
                .put("kind", "User")
                .put("name", LabTokens.CONVOY);
        return binding;
    }

    private String kubeconfigText() {
        StringBuilder text = new StringBuilder("apiVersion: v1\nkind: Config\ncurrent-context: old\n");
        text.append("users:\n- {name: convoy, user: {token: \"")
                .append(tokens.convoy())
                .append("\"}}\nclusters:\n");
        clusters()
                .forEach(cluster ->
                        text.append("- {name: %s, cluster: {server: \"%s\", certificate-authority-data: %s}}\n"
                                .formatted(
                                        cluster.context(),
                                        cluster.url(),
                                        Base64.getEncoder()
                                                .encodeToString(StoredFile.read(cluster.certificate())
                                                        .orElseThrow()
                                                        .getBytes(java.nio.charset.StandardCharsets.UTF_8)))));
        text.append("contexts:\n");
        clusters()
                .forEach(cluster -> text.append(
                        "- {name: %1$s, context: {cluster: %1$s, user: convoy}}\n".formatted(cluster.context())));
        return text.toString();
    }
}
