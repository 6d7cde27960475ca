package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.files.LoopbackAddresses;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The Kubernetes clusters of a test, among them {@code old} and {@code new}. Each is a real API server with K8ssandra's
 * resource definitions, and all share one etcd.
 */
public final class KubernetesLab implements AutoCloseable {

    public static final String OLD = "old";
    public static final String NEW = "new";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(6);
    private static final int ETCD_PORT = 2379;
    private static final int ETCD_PEER_PORT = 2380;
    private static final int FIRST_CLUSTER_PORT = 6443;

    private final Path directory;
    private final String address;
    private final OwnedProcess etcd;
    private final LabTokens tokens;
    private final Map<String, LabKubernetesCluster> clustersByContext = new LinkedHashMap<>();

    private KubernetesLab(Path directory, ApiServerBinaries binaries, String address, Set<String> contexts) {
        this.directory = directory;
        this.address = address;
        this.tokens = LabTokens.random();
        LabFiles.writeAtomically(directory.resolve("tokens.csv"), tokens.toTokenFileContent());
        ServiceAccountKey key = ServiceAccountKey.create(directory);
        this.etcd = OwnedProcess.start(directory.resolve("etcd.log"), etcdCommand(binaries, address));
        for (String context : new TreeSet<>(contexts)) {
            Endpoint endpoint = new Endpoint(address, FIRST_CLUSTER_PORT + clustersByContext.size());
            clustersByContext.put(context, createCluster(binaries, endpoint, context, key));
        }
    }

    /**
     * Starts the API servers {@code old} and {@code new}, without controllers, which takes a few seconds. If the server
     * binaries are missing, the exception explains how to install them.
     */
    public static KubernetesLab start(Path directory) {
        List<ObjectNode> definitions = K8ssandraCrds.loadDefinitions();
        return start(directory, Map.of(OLD, definitions, NEW, definitions));
    }

    /** Starts an API server for each context, and installs that context's resource definitions. */
    public static KubernetesLab start(Path directory, Map<String, List<ObjectNode>> definitionsByContext) {
        Path home = directory.toAbsolutePath().normalize();
        ApiServerBinaries binaries = ApiServerBinaries.find();
        LabFiles.deleteTree(home);
        String address = LoopbackAddresses.findFreeAddress(IntStream.concat(
                        IntStream.of(ETCD_PORT, ETCD_PEER_PORT),
                        IntStream.range(FIRST_CLUSTER_PORT, FIRST_CLUSTER_PORT + definitionsByContext.size()))
                .boxed()
                .toList());
        KubernetesLab lab = new KubernetesLab(home, binaries, address, definitionsByContext.keySet());
        try {
            lab.etcd.awaitReady(
                    "etcd", START_TIMEOUT, () -> LoopbackAddresses.isListening(new Endpoint(address, ETCD_PORT)));
            lab.clusters().forEach(LabKubernetesCluster::launch);
            definitionsByContext.entrySet().parallelStream().forEach(entry -> {
                LabKubernetesCluster cluster = lab.cluster(entry.getKey());
                cluster.start();
                installDefinitions(cluster.api(), entry.getValue());
            });
            LabFiles.writeAtomically(lab.kubeconfig(), lab.kubeconfigText());
            return lab;
        } catch (RuntimeException e) {
            lab.close();
            throw e;
        }
    }

    public LabKubernetesCluster oldCluster() {
        return cluster(OLD);
    }

    public LabKubernetesCluster newCluster() {
        return cluster(NEW);
    }

    public LabKubernetesCluster cluster(String context) {
        return Objects.requireNonNull(clustersByContext.get(context), () -> "The lab has no context " + context);
    }

    public Stream<LabKubernetesCluster> clusters() {
        return clustersByContext.values().stream();
    }

    /** Returns the loopback address on which all API servers listen. */
    public String address() {
        return address;
    }

    /**
     * Returns the path of a kubeconfig with a context for each cluster. Its user {@code convoy} is a
     * cluster administrator until its roles are changed.
     */
    public Path kubeconfig() {
        return directory.resolve("kubeconfig");
    }

    @Override
    public void close() {
        clusters().forEach(LabKubernetesCluster::close);
        etcd.close();
    }

    private List<String> etcdCommand(ApiServerBinaries binaries, String address) {
        String clientUrl = "http://" + address + ":" + ETCD_PORT;
        String peerUrl = "http://" + address + ":" + ETCD_PEER_PORT;
        return List.of(
                binaries.etcd().toString(),
                "--data-dir=" + directory.resolve("etcd"),
                "--listen-client-urls=" + clientUrl,
                "--advertise-client-urls=" + clientUrl,
                "--listen-peer-urls=" + peerUrl,
                "--initial-advertise-peer-urls=" + peerUrl,
                "--initial-cluster=default=" + peerUrl,
                // The lab kills processes, but the machine never loses power.
                "--unsafe-no-fsync",
                // K8ssandra's CRDs exceed etcd's default request size limit.
                "--max-request-bytes=10485760");
    }

    private LabKubernetesCluster createCluster(
            ApiServerBinaries binaries, Endpoint endpoint, String name, ServiceAccountKey key) {
        Path home = directory.resolve(name);
        List<String> command = List.of(
                binaries.apiServer().toString(),
                "--etcd-servers=http://" + endpoint.host() + ":" + ETCD_PORT,
                "--etcd-prefix=/" + name,
                "--cert-dir=" + LabKubernetesCluster.certificateDirectory(home),
                "--bind-address=" + endpoint.host(),
                "--advertise-address=" + endpoint.host(),
                "--secure-port=" + endpoint.port(),
                // The API server's endpoint reconciler would publish the server's loopback address in an Endpoints
                // object, which Kubernetes does not allow.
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
        return new LabKubernetesCluster(endpoint, home, command, binaries.controllerManager(), key, tokens);
    }

    private static void installDefinitions(LabKubernetesClient api, List<ObjectNode> definitions) {
        definitions.parallelStream()
                .forEach(definition -> api.createIfAbsent(LabResourceKind.DEFINITION.collectionPath(), definition));
        for (ObjectNode definition : definitions) {
            String name = definition.at("/metadata/name").asText();
            if (!LabWaits.waitUntil(START_TIMEOUT, () -> isEstablished(api, name))) {
                throw new LabException("The API server did not establish the resource definition " + name);
            }
        }
        api.createIfAbsent(LabResourceKind.ROLE_BINDING.collectionPath(), clusterAdminBinding());
    }

    private static boolean isEstablished(LabKubernetesClient api, String definition) {
        return api.get(LabResourceKind.DEFINITION.clusterScopedPath(definition))
                .map(KubernetesObject::new)
                .filter(object -> object.hasCondition("Established"))
                .isPresent();
    }

    private static ObjectNode clusterAdminBinding() {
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
                .put("name", LabTokens.CONVOY_USER);
        return binding;
    }

    private String kubeconfigText() {
        return Kubeconfigs.format(OLD, clustersByContext, tokens.convoy());
    }
}
