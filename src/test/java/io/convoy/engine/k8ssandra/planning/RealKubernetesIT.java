package io.convoy.engine.k8ssandra.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.RunId;
import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesApi;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.client.RealKubernetesClients;
import io.convoy.engine.k8ssandra.client.SecretScenarios;
import io.convoy.engine.k8ssandra.model.InstalledOperator;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.engine.k8ssandra.operators.InMemoryPauseLedger;
import io.convoy.engine.k8ssandra.operators.OperatorPauseManager;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.lab.kubernetes.KubernetesLab;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.kubernetes.TestKubelet;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.KubernetesStep.Operator;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests Convoy's reads and writes with two real API servers and K8ssandra's own definitions. The servers hold the
 * resources of the sample plan but run no pods. If no API server has been built, the test fails with build
 * instructions.
 */
@Timeout(300)
@Tag("kubernetes")
class RealKubernetesIT {

    private static final Map<String, LabResourceKind> KINDS = Map.of(
            "K8ssandraCluster",
            LabResourceKind.K8SSANDRA_CLUSTER,
            "CassandraDatacenter",
            LabResourceKind.CASSANDRA_DATACENTER,
            "Pod",
            LabResourceKind.POD,
            "Node",
            LabResourceKind.NODE,
            "Secret",
            LabResourceKind.SECRET,
            "Deployment",
            LabResourceKind.DEPLOYMENT,
            "StorageClass",
            LabResourceKind.STORAGE_CLASS);
    private static final Operator OPERATOR = new Operator("k8ssandra-operator", "k8ssandra-operator");

    private static KubernetesLab lab;
    private static KubernetesClients kubernetesClients;
    private static Cluster orders;

    @BeforeAll
    static void fillBoth() throws IOException {
        lab = KubernetesLab.start(Path.of("target", "kubernetes-resources"));
        fill(lab.oldCluster().api(), "old-side.yaml");
        fill(lab.newCluster().api(), "new-side.yaml");
        kubernetesClients = RealKubernetesClients.createAllowing(lab.kubeconfig());
        String inventory = Files.readString(Path.of("inventory", "k8ssandra.yaml"))
                .replace("/etc/convoy/kubeconfig", lab.kubeconfig().toString());
        orders = new InventoryReader(ByteSize.parse("1MiB"))
                .readFleet(inventory.getBytes(StandardCharsets.UTF_8), ImportFormat.YAML, "k8ssandra")
                .clusters()
                .get(0);
    }

    @AfterAll
    static void end() {
        lab.close();
    }

    private static void fill(io.convoy.lab.kubernetes.LabKubernetesClient api, String file) throws IOException {
        for (String namespace : List.of("orders", OPERATOR.namespace())) {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            object.putObject("metadata").put("name", namespace);
            api.createIfAbsent(LabResourceKind.NAMESPACE.collectionPath(), object);
        }
        try (InputStream text = Objects.requireNonNull(
                        RealKubernetesIT.class.getResourceAsStream("/io/convoy/engine/k8ssandra/" + file), file);
                MappingIterator<ObjectNode> documents =
                        new YAMLMapper().readerFor(ObjectNode.class).readValues(text)) {
            while (documents.hasNext()) {
                apply(api, documents.next());
            }
        }
    }

    private static void apply(io.convoy.lab.kubernetes.LabKubernetesClient api, ObjectNode document) {
        LabResourceKind kind =
                Objects.requireNonNull(KINDS.get(document.path("kind").asText()));
        String name = document.at("/metadata/name").asText();
        String namespace = document.at("/metadata/namespace").asText();
        String path = namespace.isEmpty() ? kind.clusterScopedPath(name) : kind.objectPath(namespace, name);
        ObjectNode metadata = (ObjectNode) document.path("metadata");
        metadata.remove(List.of("uid", "generation"));
        if (kind.equals(LabResourceKind.DEPLOYMENT)) {
            ObjectNode spec = (ObjectNode) document.path("spec");
            spec.putObject("selector").putObject("matchLabels").put("app", name);
            ((ObjectNode) spec.path("template"))
                    .putObject("metadata")
                    .putObject("labels")
                    .put("app", name);
        }
        JsonNode status = document.remove("status");
        api.apply(path, "the-team", document);
        if (status != null) {
            ((ObjectNode) status).remove("observedGeneration");
            ObjectNode change = JsonNodeFactory.instance.objectNode();
            change.set("status", status);
            api.mergePatch(path + "/status", change);
        }
    }

    @Test
    void bothSidesAreReadAndTheNewClusterIsAcceptedByItsDefinition() {
        KubernetesMigration migration = new KubernetesStateReader(kubernetesClients, FakeRingReader.UNREACHABLE)
                .readMigration(orders, Resource.EMPTY);

        assertThat(KubernetesFindings.of(migration)).noneMatch(found -> found.severity() == Finding.Severity.BLOCKER);
        KubernetesSide fresh = KubernetesSides.of(orders, kubernetesClients).target();
        Resource manifest = migration.manifest().orElseThrow();
        assertThat(fresh.findCluster()).as("The dry run stores nothing").isEmpty();
        fresh.api().apply(ResourceKind.K8SSANDRA_CLUSTER, manifest);
        fresh.api().apply(ResourceKind.K8SSANDRA_CLUSTER, manifest);

        K8ssandraCluster there = fresh.findCluster().orElseThrow();
        assertThat(there.resource().textsAt("spec", "externalDatacenters")).containsExactly("dc_old");
        assertThat(there.findDatacenter("dc_new"))
                .hasValueSatisfying(added -> assertThat(added.size()).isEqualTo(3));

        Map<String, Object> nothing = new HashMap<>();
        nothing.put("externalDatacenters", null);
        fresh.api().patch(ResourceKind.K8SSANDRA_CLUSTER, "orders", "orders", Map.of("spec", nothing));
        assertThat(fresh.findCluster().orElseThrow().resource().textsAt("spec", "externalDatacenters"))
                .isEmpty();
        fresh.api().delete(ResourceKind.K8SSANDRA_CLUSTER, "orders", "orders");
        assertThat(fresh.findCluster()).isEmpty();
    }

    @Test
    void aResourceThatViolatesTheDefinitionIsRefusedWithTheReason() {
        Resource wrong = new Resource(Map.of(
                "apiVersion",
                "k8ssandra.io/v1alpha1",
                "kind",
                "K8ssandraCluster",
                "metadata",
                Map.of("name", "wrong", "namespace", "orders"),
                "spec",
                Map.of("cassandra", Map.of("datacenters", "none"))));

        assertThatExceptionOfType(KubernetesException.class)
                .isThrownBy(() -> KubernetesSides.of(orders, kubernetesClients)
                        .target()
                        .api()
                        .apply(ResourceKind.K8SSANDRA_CLUSTER, wrong))
                .withMessageContaining("spec.cassandra.datacenters")
                .matches(KubernetesException::isPermanent);
    }

    @Test
    void theDryRunFindsAWrongTemplateAndAMissingNamespace() {
        Resource template = new Resource(
                Map.of("spec", Map.of("cassandra", Map.of("datacenters", Map.of("dc_new", Map.of("size", "three"))))));
        KubernetesMigration migration = new KubernetesStateReader(kubernetesClients, FakeRingReader.UNREACHABLE)
                .readMigration(orders, template);

        assertThat(KubernetesFindings.describeBlockers(KubernetesFindings.of(migration)))
                .contains("A dry run of the new K8ssandraCluster failed", "size");

        Resource homeless = new Resource(Map.of(
                "apiVersion",
                "k8ssandra.io/v1alpha1",
                "kind",
                "K8ssandraCluster",
                "metadata",
                Map.of("name", "a", "namespace", "absent")));
        assertThatExceptionOfType(KubernetesException.class)
                .isThrownBy(() -> targetApi().dryRunApply(ResourceKind.K8SSANDRA_CLUSTER, homeless))
                .withMessageContaining("create its namespace");
    }

    @Test
    void longListsAreReadPageByPageWithTheirSelector() {
        for (int i = 0; i < 104; i++) {
            targetApi().apply(ResourceKind.CONFIG_MAP, configMap("paged-" + i, i < 102 ? "yes" : "no"));
        }

        assertThat(targetApi().list(ResourceKind.CONFIG_MAP, "orders", Map.of("paged", "yes")))
                .hasSize(102)
                .doesNotHaveDuplicates();
    }

    @Test
    void aCopyThatAnotherClusterHasJustJoinedIsNeitherDeletedNorLosesItsLabel() {
        KubernetesApi api = targetApi();
        api.apply(ResourceKind.CONFIG_MAP, configMap("shared", "no"));
        Resource before = api.find(ResourceKind.CONFIG_MAP, "orders", "shared").orElseThrow();
        api.patch(
                ResourceKind.CONFIG_MAP,
                "orders",
                "shared",
                Map.of("metadata", Map.of("labels", Map.of("used-by.convoy.io/clicks", "true"))));
        api.apply(ResourceKind.CONFIG_MAP, configMap("shared", "no"));

        assertThatExceptionOfType(KubernetesException.class)
                .isThrownBy(() -> api.deleteIfUnchanged(ResourceKind.CONFIG_MAP, before))
                .matches(conflict -> !conflict.isPermanent());
        Resource after = api.find(ResourceKind.CONFIG_MAP, "orders", "shared").orElseThrow();
        assertThat(after.findLabel("used-by.convoy.io/clicks")).isPresent();
        api.deleteIfUnchanged(ResourceKind.CONFIG_MAP, after);
        assertThat(api.find(ResourceKind.CONFIG_MAP, "orders", "shared")).isEmpty();
    }

    @Test
    void anOperatorIsSwitchedToDataPlaneModeAndBackWithNothingElseChanged() {
        KubernetesApi old =
                KubernetesSides.of(orders, kubernetesClients).source().api();
        Supplier<Resource> deployment =
                () -> old.find(ResourceKind.DEPLOYMENT, OPERATOR.namespace(), OPERATOR.deployment())
                        .orElseThrow();
        Resource before = deployment.get();
        Operator operator =
                new Operator(OPERATOR.namespace(), OPERATOR.deployment(), Optional.empty(), Optional.of(true));
        OperatorPauseManager pauseManager = new OperatorPauseManager(new InMemoryPauseLedger());
        RunId run = new RunId(new UUID(1, 3));

        pauseManager.pauseOperator(old, operator, run, orders.name());
        assertThat(InstalledOperator.findControlPlaneSetting(deployment.get())).contains(false);
        pauseManager.resumeOperator(old, operator, run);

        assertThat(deployment.get().childAt("spec")).isEqualTo(before.childAt("spec"));
    }

    private static KubernetesApi targetApi() {
        return KubernetesSides.of(orders, kubernetesClients).target().api();
    }

    private static Resource configMap(String name, String label) {
        return new Resource(Map.of(
                "apiVersion",
                "v1",
                "kind",
                "ConfigMap",
                "metadata",
                Map.of("name", name, "namespace", "orders", "labels", Map.of("paged", label))));
    }

    @Test
    void secretReferencesAreResolvedWithinTheAllowListAndTheRole(@TempDir Path directory) throws IOException {
        try (SecretScenarios secrets = new SecretScenarios(lab, directory)) {
            secrets.assertAllowedSecretsAreRead();
            secrets.assertEachRefusalNamesItsRemedy();
            secrets.assertRotationIsPickedUp();
        }
    }

    @Test
    void anOperatorIsScaledToZeroAndBack() {
        KubernetesApi old =
                KubernetesSides.of(orders, kubernetesClients).source().api();
        OperatorPauseManager pauseManager = new OperatorPauseManager(new InMemoryPauseLedger());
        RunId run = new RunId(new UUID(1, 2));

        pauseManager.pauseOperator(old, OPERATOR, run, orders.name());
        assertThat(pauseManager.pauseOperator(old, OPERATOR, run, orders.name()).isComplete())
                .isTrue();

        assertThat(pauseManager.resumeOperator(old, OPERATOR, run).description())
                .contains("has 2 replicas again");
    }

    @Test
    void aStepWaitsForAnUnavailableApiServerAndThenContinues() {
        Supplier<Outcome> step =
                () -> ApiErrorPolicy.runPoll(() -> Outcome.done(KubernetesSides.of(orders, kubernetesClients)
                        .source()
                        .findCluster()
                        .orElseThrow()
                        .name()));

        lab.oldCluster().stop();
        Outcome meanwhile = step.get();
        lab.oldCluster().start();

        assertThat(meanwhile).isInstanceOf(Outcome.Waiting.class);
        await().atMost(Duration.ofMinutes(2)).until(step::get, Outcome.Done.class::isInstance);
    }

    @Test
    void aStepWaitsWhileItsTokenIsExpiredAndContinuesWithANewOne() throws IOException {
        ObjectNode account = JsonNodeFactory.instance.objectNode();
        account.putObject("metadata").put("name", "mover");
        lab.oldCluster().api().createIfAbsent(LabResourceKind.SERVICE_ACCOUNT.namespacePath("orders"), account);
        String before = Files.readString(lab.kubeconfig());
        try {
            assertThat(askWithTokenFor(Duration.ofMinutes(-10), before).toString())
                    .startsWith("Waiting")
                    .contains("renew the token");
            assertThat(askWithTokenFor(Duration.ofHours(1), before)).isInstanceOf(Outcome.Done.class);
        } finally {
            Files.writeString(lab.kubeconfig(), before);
        }
    }

    @Test
    void aPodPortIsForwardedThroughTheApiServerAndReleased() throws IOException {
        String pod = "{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: orders}, spec: {nodeName: worker-a,"
                + " containers: [{name: a, image: a}]}, status: {podIP: 127.0.0.1}}";
        apply(lab.newCluster().api(), new YAMLMapper().readValue(pod, ObjectNode.class));
        KubernetesApi api =
                KubernetesSides.of(orders, kubernetesClients).target().api();
        byte[] bytes = new byte[20_000];
        new Random(1).nextBytes(bytes);

        try (TestKubelet kubelet = new TestKubelet(lab.newCluster());
                ServerSocket jmx = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            jmx.setSoTimeout(60_000);
            Socket near = api.openPortForward("orders", "a", jmx.getLocalPort());
            try (Socket far = jmx.accept()) {
                far.setSoTimeout(60_000);
                near.setSoTimeout(60_000);
                near.getOutputStream().write(bytes);
                far.getOutputStream().write(far.getInputStream().readNBytes(bytes.length));
                assertThat(near.getInputStream().readNBytes(bytes.length)).isEqualTo(bytes);

                near.close();
                await().atMost(Duration.ofMinutes(1)).until(() -> kubelet.openConnections() == 0);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"tokenFile: token", "exec: {apiVersion: client.authentication.k8s.io/v1, command: ./login}"})
    void aTokenFromAFileOrACommandIsRenewedAndAFailureIsNamed(String login) throws IOException {
        lab.oldCluster()
                .api()
                .createIfAbsent(
                        LabResourceKind.SERVICE_ACCOUNT.namespacePath("orders"),
                        KubernetesObject.parse("metadata: {name: mover}"));
        Path token = Files.writeString(lab.kubeconfig().resolveSibling("token"), "expired");
        Path script = Files.writeString(token.resolveSibling("login"), """
        #!/bin/sh -e
        echo 'WARNING: a newer version exists' >&2
        token=$(cat "$(dirname "$0")/token")
        printf '{"status": {"token": "%s"}}' "$token"
        """);
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        String before = Files.readString(lab.kubeconfig());
        try {
            Files.writeString(lab.kubeconfig(), before.replaceFirst("token: \"[^\"]*\"", login));
            KubernetesApi api =
                    KubernetesSides.of(orders, kubernetesClients).source().api();
            Files.delete(token);
            assertThatExceptionOfType(KubernetesException.class)
                    .isThrownBy(api::version)
                    .withMessageContaining("/token");

            Files.writeString(token, lab.oldCluster().issueToken("orders", "mover", Duration.ofHours(1)));
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(api::version, version -> version.startsWith("v1."));
        } finally {
            Files.writeString(lab.kubeconfig(), before);
        }
    }

    @Test
    void aRestrictedNamespaceAndASmallQuotaBlockThePlan() {
        LabKubernetesClient api = lab.newCluster().api();
        api.create(
                LabResourceKind.NAMESPACE.collectionPath(),
                KubernetesObject.parse(
                        "metadata: {name: strict, labels: {pod-security.kubernetes.io/enforce: restricted}}"));
        api.create(
                "api/v1/namespaces/strict/resourcequotas",
                KubernetesObject.parse("{metadata: {name: small}, spec: {hard: {requests.storage: 1Ti, pods: 3}}}"));
        Resource template = new Resource(Map.of(
                "spec",
                Map.of(
                        "cassandra",
                        Map.of("datacenters", Map.of("dc_new", Map.of("metadata", Map.of("namespace", "strict")))))));

        assertThat(KubernetesFindings.describeBlockers(
                        KubernetesFindings.of(new KubernetesStateReader(kubernetesClients, FakeRingReader.UNREACHABLE)
                                .readMigration(orders, template))))
                .contains("level 'restricted'", "limits requests.storage to 1Ti")
                .doesNotContain("limits pods");
    }

    private static Outcome askWithTokenFor(Duration life, String kubeconfig) throws IOException {
        String token = lab.oldCluster().issueToken("orders", "mover", life);
        Files.writeString(lab.kubeconfig(), kubeconfig.replaceFirst("token: \"[^\"]*", "token: \"" + token));
        return ApiErrorPolicy.runPoll(() -> Outcome.done(
                KubernetesSides.of(orders, kubernetesClients).source().api().version()));
    }
}
