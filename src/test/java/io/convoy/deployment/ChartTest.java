package io.convoy.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.marcnuri.helm.LintResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChartTest {

    /** Any of these may be set together with any other: all 32 combinations are tried. */
    private static final List<Map<String, ?>> CHOICES = List.of(
            Map.of("database.own", true),
            Map.of("monitoring.enabled", true, "monitoring.labels.release", "prometheus"),
            Map.of("networkPolicy.enabled", false),
            Map.of("ingress.host", "convoy.example.com", "ingress.tlsSecret", "convoy-tls"),
            Map.of(
                    "clusterSecrets.files[0]",
                    "orders",
                    "clusterSecrets.environment[0]",
                    "logins",
                    "audit.claim",
                    "audit"));

    static final Map<String, ?> POD_VALUES = Map.of(
            "podLabels.team",
            "data",
            "podLabels.app\\.kubernetes\\.io/name",
            "other",
            "priorityClassName",
            "critical",
            "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey",
            "kubernetes.io/hostname",
            "cassandra.passwordSecret",
            "convoy-cassandra");

    static Stream<Map<String, ?>> combinations() {
        return IntStream.range(0, 1 << CHOICES.size()).mapToObj(ChartTest::combination);
    }

    private static Map<String, ?> combination(int chosen) {
        Map<String, Object> values = new TreeMap<>();
        IntStream.range(0, CHOICES.size())
                .filter(choice -> (chosen >> choice & 1) == 1)
                .forEach(choice -> values.putAll(CHOICES.get(choice)));
        return values;
    }

    @Test
    void helmLintPasses() {
        LintResult result = HelmChart.lint();

        assertThat(result.isFailed()).as("%s", result.getMessages()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("combinations")
    void everyReferencedObjectExists(Map<String, ?> values) {
        List<Manifest> manifests = HelmChart.renderManifests(values);

        for (Manifest manifest : manifests) {
            assertThat(manifest.findAllValues("volumeMounts").flatMap(ChartTest::names))
                    .as("volumes of %s", manifest.kind())
                    .isSubsetOf(manifest.findAllValues("volumes")
                            .flatMap(ChartTest::names)
                            .toList());
            assertThat(manifest.findAllValues("claimName").filter("convoy"::equals))
                    .allMatch(claim -> names(manifests, "PersistentVolumeClaim").contains(claim));
            assertThat(manifest.findAllValues("serviceAccountName"))
                    .allMatch(account -> names(manifests, "ServiceAccount").contains(account));
        }
        Object labels = one(manifests, "Deployment").valueAt("spec", "template", "metadata", "labels");
        assertThat(manifests.stream().flatMap(manifest -> manifest.findAllValues("matchLabels")))
                .isNotEmpty()
                .allMatch(labels::equals);
        assertThat(one(manifests, "Service").valueAt("spec", "selector")).isEqualTo(labels);
    }

    @Test
    void noPodHasMoreRightsThanItNeeds(@TempDir Path temporary) {
        assertThat(List.of(one(HelmChart.renderManifests(Map.of()), "Deployment"), HelmChart.renderTestPod(temporary)))
                .allSatisfy(manifest -> {
                    assertThat(manifest.findAllValues("readOnlyRootFilesystem")).containsExactly(true);
                    assertThat(manifest.findAllValues("runAsNonRoot")).containsExactly(true);
                    assertThat(manifest.findAllValues("allowPrivilegeEscalation"))
                            .containsExactly(false);
                    assertThat(manifest.findAllValues("drop")).containsExactly(List.of("ALL"));
                    assertThat(manifest.findAllValues("automountServiceAccountToken"))
                            .containsExactly(false);
                });
    }

    @Test
    void convoyMayGetExactlyTheSecretsThatInventoriesMayName() {
        List<Manifest> manifests = HelmChart.renderManifests(Map.of(
                "clusterSecrets.kubernetes[0]",
                "orders/cql",
                "clusterSecrets.kubernetes[1]",
                "clicks/scram",
                "clusterSecrets.kubernetes[2]",
                "orders/jmx"));

        assertThat(manifests)
                .filteredOn(manifest -> manifest.kind().equals("Role"))
                .allSatisfy(role -> assertThat(role.findAllValues("verbs")).containsExactly(List.of("get")))
                .extracting(role -> role.textAt("metadata", "namespace")
                        + role.findAllValues("resourceNames").toList())
                .containsExactlyInAnyOrder("orders[[cql, jmx]]", "clicks[[scram]]");
        assertThat(names(manifests, "RoleBinding")).hasSize(2);
        Manifest deployment = one(manifests, "Deployment");
        assertThat(deployment.findAllValues("automountServiceAccountToken")).containsExactly(true);
        assertThat(deployment.findAllValues("value")).contains("orders/cql,clicks/scram,orders/jmx");
        assertThat(names(HelmChart.renderManifests(Map.of()), "Role")).isEmpty();
    }

    @Test
    void theEmbeddedPostgresqlAllowsOnlyOneInstance() {
        Manifest deployment = one(HelmChart.renderManifests(Map.of("database.own", true, "replicas", 3)), "Deployment");

        assertThat(deployment.valueAt("spec", "replicas")).isEqualTo(1);
        assertThat(deployment.textAt("spec", "strategy", "type")).isEqualTo("Recreate");
    }

    @Test
    void aReplacementPodKeepsTheVolumePermissionsOfItsPredecessor() {
        Manifest deployment = one(HelmChart.renderManifests(Map.of("database.own", true)), "Deployment");

        assertThat(deployment.findAllValues("fsGroupChangePolicy")).containsExactly("OnRootMismatch");
    }

    @Test
    void theTestPodIsKeptSoThatItsLogCanBeRead(@TempDir Path temporary) {
        assertThat(HelmChart.renderTestPod(temporary).findAllValues("hook-delete-policy"))
                .containsExactly("before-hook-creation");
    }

    @Test
    void theNetworkPolicyAdmitsTheIngressController() {
        String namespace = "networkPolicy.from[0].namespaceSelector.matchLabels.team";

        assertThat(admittedPeers(Map.of())).containsExactly(List.of(Map.of("podSelector", Map.of())));
        assertThat(admittedPeers(Map.of("ingress.host", "convoy.example.com")))
                .as("a rule without peers admits every caller")
                .isEmpty();
        assertThat(admittedPeers(Map.of("ingress.host", "convoy.example.com", namespace, "edge")))
                .containsExactly(List.of(
                        Map.of("podSelector", Map.of()),
                        Map.of("namespaceSelector", Map.of("matchLabels", Map.of("team", "edge")))));
    }

    private static Stream<Object> admittedPeers(Map<String, ?> values) {
        Manifest policy = one(HelmChart.renderManifests(values), "NetworkPolicy");
        assertThat(policy.valueAt("spec", "ingress", 0, "ports", 0, "port")).isEqualTo("http");
        return policy.findAllValues("from");
    }

    @Test
    void theEksValuesInstallTheLoginCommandAndOpenOnlyThePodIdentityAgent() {
        List<Manifest> manifests = HelmChart.renderManifests(Map.of(), HelmChart.EKS_VALUES);

        Manifest deployment = one(manifests, "Deployment");
        assertThat(deployment.findAllValues("mountPath")).contains("/usr/local/bin", "/usr/local/aws-cli");
        assertThat(deployment.findAllValues("volumes").flatMap(ChartTest::names))
                .contains("login");
        assertThat(deployment.findAllValues("allowPrivilegeEscalation"))
                .as("of the init container too")
                .containsExactly(false, false);
        Manifest policy = one(manifests, "NetworkPolicy");
        assertThat(policy.findAllValues("cidr")).containsExactly("0.0.0.0/0", "::/0", "169.254.170.23/32");
        assertThat(policy.findAllValues("except")).contains(List.of("169.254.0.0/16"));
    }

    @Test
    void theGkeValuesInstallTheLoginCommandAndOpenOnlyTheMetadataServer() {
        List<Manifest> manifests = HelmChart.renderManifests(Map.of(), Path.of("k8s/chart/gke.yaml"));

        assertThat(one(manifests, "Deployment").findAllValues("mountPath")).contains("/usr/local/bin");
        assertThat(one(manifests, "NetworkPolicy").findAllValues("cidr"))
                .containsExactly("0.0.0.0/0", "::/0", "169.254.169.254/32", "169.254.169.252/32");
    }

    @Test
    void podValuesReachThePodAndCannotChangeItsSelector() {
        Manifest deployment = one(HelmChart.renderManifests(POD_VALUES), "Deployment");

        assertThat(deployment.valueAt("spec", "template", "metadata", "labels"))
                .isEqualTo(Map.of(
                        "team", "data", "app.kubernetes.io/name", "convoy", "app.kubernetes.io/instance", "convoy"));
        assertThat(deployment.findAllValues("priorityClassName")).containsExactly("critical");
        assertThat(deployment.findAllValues("podAntiAffinity")).hasSize(1);
        assertThat(deployment.findAllValues("secretKeyRef"))
                .contains(Map.of("name", "convoy-cassandra", "key", "password"));
        assertThat(deployment.findAllValues("name")).contains("CONVOY_CASSANDRA_PASSWORD");
    }

    @Test
    void settingsKeepTheirFormat() {
        Manifest settings = one(
                HelmChart.renderManifests(Map.of(
                        "settings.convoy\\.execution\\.workers",
                        1000000,
                        "settings.convoy\\.four-eyes\\.environments",
                        "production")),
                "ConfigMap");

        assertThat(settings.textAt("data", "application.properties"))
                .contains("\nconvoy.execution.workers=1000000\n")
                .contains("\nconvoy.four-eyes.environments=production\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"replica", "image.name", "database.password", "settings.password"})
    void aValueThatDoesNotExistIsRefused(String value) {
        assertThatThrownBy(() -> HelmChart.renderYaml(Map.of(value, "3")))
                .hasMessageContaining(value.replaceAll(".*\\.", ""));
    }

    private static Manifest one(List<Manifest> manifests, String kind) {
        return manifests.stream()
                .filter(manifest -> manifest.kind().equals(kind))
                .findFirst()
                .orElseThrow();
    }

    private static List<Object> names(List<Manifest> manifests, String kind) {
        return manifests.stream()
                .filter(manifest -> manifest.kind().equals(kind))
                .<Object>map(Manifest::name)
                .toList();
    }

    private static Stream<Object> names(Object list) {
        return ((List<?>) list).stream().map(element -> ((Map<?, ?>) element).get("name"));
    }

    @Test
    void singleSignOnBecomesSettingsAndItsSecretStaysInItsSecret() {
        List<Manifest> manifests = HelmChart.renderManifests(Map.of(
                "oidc.issuer",
                "https://login.example.com",
                "oidc.secret",
                "convoy-oidc",
                "oidc.groups[0].name",
                "Site Reliability",
                "oidc.groups[0].roles[0]",
                "viewer",
                "oidc.groups[0].roles[1]",
                "on-call@tenant:acme",
                "ingress.host",
                "convoy.example.com"));

        assertThat(String.valueOf(one(manifests, "ConfigMap").valueAt("data", "application.properties"))
                        .lines()
                        .skip(1))
                .containsExactly(
                        "convoy.notifications.console-url=https://convoy.example.com",
                        "convoy.oidc.client-secret=env:OIDC_CLIENT_SECRET",
                        "convoy.oidc.console-url=https://convoy.example.com",
                        "convoy.oidc.groups[0].name=Site Reliability",
                        "convoy.oidc.groups[0].roles=viewer,on-call@tenant:acme",
                        "convoy.oidc.issuer=https://login.example.com");
        assertThat(one(manifests, "Deployment").findAllValues("secretKeyRef"))
                .contains(Map.of("name", "convoy-oidc", "key", "client-secret"));
    }

    @Test
    void linksInNotificationsLeadToTheIngressAlsoWithoutSingleSignOn() {
        assertThat(HelmChart.renderYaml(Map.of("ingress.host", "convoy.example.com")))
                .contains("convoy.notifications.console-url=https://convoy.example.com");
    }

    @Test
    void vaultTheAuditKeyAndJsonLogsReachThePod() {
        Manifest deployment = one(
                HelmChart.renderManifests(Map.of(
                        "vault.address", "https://vault.example.com:8200",
                        "vault.kubernetesRole", "convoy",
                        "clusterSecrets.vault[0]", "kv/fleet/*",
                        "audit.keySecret", "convoy-audit",
                        "logs.json", true)),
                "Deployment");

        assertThat(deployment.findAllValues("name"))
                .contains("QUARKUS_LOG_CONSOLE_JSON_ENABLED", "CONVOY_VAULT_KUBERNETES_ROLE", "convoy-audit");
        assertThat(deployment.findAllValues("value"))
                .contains("kv/fleet/*", "env:CONVOY_SIGNING_KEY", "/var/run/secrets/vault/token");
        assertThat(deployment.findAllValues("audience")).containsExactly("vault");
        assertThat(one(
                                HelmChart.renderManifests(
                                        Map.of("vault.address", "https://vault", "vault.appRoleSecret", "approle")),
                                "Deployment")
                        .findAllValues("key"))
                .contains("role-id", "secret-id");
        assertThatThrownBy(() -> HelmChart.renderManifests(Map.of("vault.address", "https://vault")))
                .hasMessageContaining("vault.kubernetesRole");
    }
}
