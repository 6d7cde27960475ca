package io.convoy.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.convoy.cli.provisioning.ProvisionerCommand;
import io.convoy.common.base.ClusterName;
import io.convoy.common.process.ProcessResult;
import io.convoy.common.process.ProcessRunner;
import io.convoy.lab.kubernetes.ControlLoop;
import io.convoy.lab.kubernetes.Kubelet;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.kubernetes.RunningPod;
import io.convoy.lab.kubernetes.TestKubernetes;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.files.OrderDocument;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Runs {@code docs/examples/provisioners/kubernetes} with the real kubectl, API server and StatefulSet controller, and
 * with only the rights that it ships. The kubelet is a stand-in that starts no container.
 */
@Tag("kubernetes")
class StatefulSetProvisionerIT {

    private static final LabKubernetesCluster CLUSTER = TestKubernetes.lab().oldCluster();
    private static final LabKubernetesClient API = CLUSTER.api();
    private static final ObjectMapper JSON = new ObjectMapper().registerModule(new Jdk8Module());
    private static final Path EXAMPLE =
            Path.of("docs/examples/provisioners/kubernetes").toAbsolutePath();
    private static final String PROGRAM = EXAMPLE.resolve("provision.py").toString();
    private static final String NAMESPACE = "brokers";
    private static final String DOMAIN = ".brokers.svc.cluster.local";

    @TempDir
    static Path home;

    /** What the kubelet found when it started a pod. */
    private record PodStart(KubernetesObject secret, Optional<String> claimUid) {}

    @BeforeAll
    static void createTheNamespaceAndLogIn() throws Exception {
        CLUSTER.startControllers();
        API.create(
                LabResourceKind.NAMESPACE.collectionPath(),
                KubernetesObject.parse(
                        "metadata: {name: brokers, labels: {pod-security.kubernetes.io/enforce: restricted}}"));
        Files.writeString(home.resolve("kubeconfig"), CLUSTER.formatAdministratorKubeconfig("lab"));
        runSuccessfully("kubectl", "apply", "--namespace", NAMESPACE, "--filename", EXAMPLE + "/rbac.yaml");
        runSuccessfully(
                "kubectl",
                "config",
                "set-credentials",
                "convoy",
                "--token=" + CLUSTER.issueToken(NAMESPACE, "convoy-provisioner", Duration.ofHours(1)));
    }

    @AfterAll
    static void stopControllers() {
        CLUSTER.stopControllers();
    }

    @Test
    void aBrokerPassesTheLifecycleCheckAndRestartsOnItsVolume() throws Exception {
        List<PodStart> starts = checkLifecycle(
                orderBroker("b1", Map.of("cluster.id", "abc", "ssl.key.password", "${env:KEY_PASSWORD}")));

        assertThat(starts.get(1).claimUid()).isPresent().isEqualTo(starts.get(0).claimUid());
        assertThat(starts.get(0).secret().secretValue("server.properties")).contains("ssl.key.password=s3cret");
        assertThat(traceStartScript(starts.get(0).secret()))
                .containsExactly(
                        "kafka-storage.sh format --ignore-formatted --config server.properties --cluster-id=abc",
                        "kafka-server-start.sh server.properties");
    }

    @Test
    void aWorkerPassesTheLifecycleCheckAndDoesNotListenOnItsBrokersAddress() throws Exception {
        String broker = "events-b1" + DOMAIN;
        PodStart start = checkLifecycle(order(
                        "mirror",
                        broker,
                        "mirror-maker",
                        Map.of(
                                "listeners",
                                "http://" + broker + ":8083",
                                "old.sasl.oauthbearer.token.endpoint.url",
                                "https://127.0.0.1/token")))
                .get(0);

        assertThat(start.claimUid()).isEmpty();
        assertThat(start.secret().secretValue("mm2.properties"))
                .endsWith("\nlisteners=http://events-mirror" + DOMAIN + ":8083\n");
        assertThat(traceStartScript(start.secret()))
                .containsExactly(
                        "connect-mirror-maker.sh mm2.properties -Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=https://127.0.0.1/token");
    }

    @Test
    void anOldBrokerIsLeftToItsOwnProvisionerAndIsNeverAbsent() throws Exception {
        OrderDocument old = order("old", "127.0.0.9", "kafka", Map.of());

        assertThat(readState("look", old)).isEqualTo("failed");
        assertThat(readState("retire", old)).isEqualTo("failed");
        assertThat(run(JSON.writeValueAsString(old), PROGRAM, "sh", "-c", "echo $0 >&2; cat", "stop"))
                .satisfies(result -> {
                    assertThat(result.errorOutput()).contains("stop");
                    assertThat(result.output()).contains("127.0.0.9");
                });
    }

    @Test
    void anotherOwnersVolumeIsNotDeleted() throws Exception {
        String claim = createClaim("{name: events-taken}");

        assertThat(call("retire", orderBroker("taken", Map.of())).errorOutput()).contains("was not created for");
        assertThat(API.get(claim)).isPresent();
    }

    @Test
    void aNodeIsNotAbsentWhileItsVolumeClaimRemains() throws Exception {
        createClaim("{name: events-held, annotations: {convoy.io/node: events/held}, finalizers: [example.com/hold]}");

        assertThat(readState("retire", orderBroker("held", Map.of()))).isEqualTo("underway");
    }

    @Test
    void aLogDirectoryOutsideTheVolumeIsRefused() throws Exception {
        OrderDocument order = orderBroker("b2", Map.of("log.dirs", "/var/lib/kafka/data,/var/lib/kafka/data2"));

        assertThat(call("provide", order).errorOutput()).contains("data2 would be lost");
        assertThat(readState("look", order)).isEqualTo("absent");
    }

    private static List<PodStart> checkLifecycle(OrderDocument order) throws IOException {
        String name = "events-" + order.node();
        List<PodStart> starts = new CopyOnWriteArrayList<>();
        Kubelet kubelet = new Kubelet(API, pod -> Optional.of("lab"), pod -> {
            if (pod.name().equals(name + "-0")) {
                starts.add(new PodStart(
                        find(LabResourceKind.SECRET, name).orElseThrow(),
                        find(LabResourceKind.VOLUME_CLAIM, name).map(KubernetesObject::uid)));
            }
            return RunningPod.idle();
        });
        Path file = Files.writeString(home.resolve("order.json"), JSON.writeValueAsString(order));
        Map<String, String> settings = Map.of(
                "convoy.provision.provisioners.pods.command",
                PROGRAM,
                "convoy.provision.provisioners.pods.timeout",
                "2m",
                "convoy.provision.provisioners.pods.environment",
                buildEnvironment().entrySet().stream()
                        .map(variable -> variable.getKey() + "=" + variable.getValue())
                        .collect(Collectors.joining(",")));
        settings.forEach(System::setProperty);
        ControlLoop loop = ControlLoop.start("kubelet", kubelet::sync);
        try (loop) {
            StringWriter report = new StringWriter();
            int exitCode = new CommandLine(new ProvisionerCommand())
                    .setOut(new PrintWriter(report))
                    .setErr(new PrintWriter(report))
                    .execute("check", "pods", "--lifecycle", "--order", file.toString(), "--wait", "2m");
            assertThat(exitCode).as("%s", report).isZero();
        } finally {
            settings.keySet().forEach(System::clearProperty);
        }
        assertThat(List.of(
                        LabResourceKind.STATEFUL_SET,
                        LabResourceKind.VOLUME_CLAIM,
                        LabResourceKind.SECRET,
                        new LabResourceKind("api/v1", "services")))
                .allMatch(kind -> find(kind, name).isEmpty());
        assertThat(starts).hasSize(2);
        return starts;
    }

    /** Runs the container's script on the Secret's files. Stand-ins for Kafka's scripts print how they are called. */
    private static List<String> traceStartScript(KubernetesObject secret) throws Exception {
        Path directory = home.resolve(secret.name());
        Path bin = Files.createDirectories(directory.resolve("bin"));
        for (String script : List.of("kafka-storage.sh", "kafka-server-start.sh", "connect-mirror-maker.sh")) {
            Files.writeString(bin.resolve(script), "#!/bin/sh\necho " + script + " $* $KAFKA_OPTS\n");
            Files.setPosixFilePermissions(bin.resolve(script), PosixFilePermissions.fromString("rwx------"));
        }
        for (var file : secret.json().path("data").properties()) {
            Files.writeString(directory.resolve(file.getKey()), secret.secretValue(file.getKey()));
        }
        return runSuccessfully("env", "--chdir=" + directory, "KAFKA_HOME=.", "sh", "start.sh")
                .lines()
                .toList();
    }

    private static String createClaim(String metadata) {
        return LabResourceKind.VOLUME_CLAIM.pathOf(new KubernetesObject(API.create(
                LabResourceKind.VOLUME_CLAIM.namespacePath(NAMESPACE),
                KubernetesObject.parse("metadata: " + metadata
                        + "\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"))));
    }

    private static Optional<KubernetesObject> find(LabResourceKind kind, String name) {
        return API.get(kind.objectPath(NAMESPACE, name)).map(KubernetesObject::new);
    }

    private static OrderDocument orderBroker(String node, Map<String, String> settings) {
        return order(node, "events-" + node + DOMAIN, "kafka", settings);
    }

    private static OrderDocument order(String node, String address, String software, Map<String, String> settings) {
        NodeOrder.Placement placement =
                new NodeOrder.Placement("new", "zone-a", Optional.empty(), Optional.empty(), Optional.empty());
        return OrderDocument.of(new NodeOrder(
                new ClusterName("events"), node, placement, Optional.of(address), software, "4.3.1", settings));
    }

    private static String readState(String verb, OrderDocument order) throws Exception {
        return JSON.readTree(call(verb, order).output()).path("state").asText();
    }

    private static ProcessResult call(String verb, OrderDocument order) throws Exception {
        return run(JSON.writeValueAsString(order), PROGRAM, verb);
    }

    private static String runSuccessfully(String... command) throws Exception {
        ProcessResult result = run("", command);
        assertThat(result.isSuccess()).as("%s", result.errorOutput()).isTrue();
        return result.output();
    }

    private static ProcessResult run(String input, String... command) throws Exception {
        return new ProcessRunner(Duration.ofMinutes(2), Duration.ZERO, /* stopsOnInterrupt= */ true)
                .run(List.of(command), buildEnvironment(), input, output -> {});
    }

    /** The system's Python comes first, because a version manager's shim takes longer than the provisioner. */
    private static Map<String, String> buildEnvironment() {
        return Map.of(
                "PATH",
                "/usr/bin:" + System.getenv("PATH"),
                "HOME",
                home.toString(),
                "KUBECONFIG",
                home.resolve("kubeconfig").toString(),
                "PROVISION_CONTEXT",
                "lab",
                "PROVISION_NAMESPACE",
                NAMESPACE,
                "PYTHONDONTWRITEBYTECODE",
                "1",
                "KEY_PASSWORD",
                "s3cret");
    }
}
