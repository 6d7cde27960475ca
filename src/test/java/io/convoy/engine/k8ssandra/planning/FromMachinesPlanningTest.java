package io.convoy.engine.k8ssandra.planning;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.common.base.Json;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.ring.TopologyYaml;
import io.convoy.engine.k8ssandra.client.InMemoryKubernetesClients;
import io.convoy.engine.k8ssandra.model.MergePatch;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.inventory.importer.binding.InventorySnippets;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.PlatformPhases;
import io.convoy.migration.plan.review.RingDescription;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FromMachinesPlanningTest {

    private static final Cluster ORDERS = InventorySnippets.readCluster("""
            kind: cassandra
            version: 5.0.9
            datacenters: [{name: dc_old, racks: [{name: r1, nodes: 3}]}]
            access: {contactPoints: ["127.1.1.1:9042"]}
            target:
              strategy: k8ssandra-new-cluster
              datacenters: [{name: dc_new, replaces: dc_old, racks: [{name: r1, nodes: 3}]}]
              access:
                jmx: {command: port-forward}
                kubernetes: {namespace: orders, cluster: orders, datacenters: {dc_new: {storageClass: gp3}}}
            """);

    private static final Resource TEMPLATE = parse("""
            spec:
              cassandra:
                config: {jvmOptions: {heapSize: 8Gi}}
                storageConfig: {cassandraDataVolumeClaimSpec: {resources: {requests: {storage: 1Ti}}}}
            """);

    private final InMemoryKubernetesClients sides = new InMemoryKubernetesClients();
    private final Map<String, String> settings = new TreeMap<>(Map.of("num_tokens", "4"));
    private List<String> datacenters = List.of("dc_old");
    private boolean requiresLogin = true;
    private boolean ownsLowestToken;
    private boolean isOperatorManaged;

    @BeforeEach
    void createSecret() {
        storePassword("secret");
    }

    @Test
    void theSettingsBecomeTypedYamlWithoutThoseOfMachines() {
        settings.putAll(Map.of(
                "auto_bootstrap",
                "false",
                "seeds",
                "127.1.1.1",
                "cdc_enabled",
                "true",
                "phi_convict_threshold",
                "9.5",
                "max_hint_window",
                "6h",
                "authenticator",
                "Ldap",
                "authenticator.parameters.ldap.port",
                "389",
                "authenticator.parameters.password",
                "${env:PASSWORD}",
                "client_encryption_options.keystore",
                "/etc/keystore",
                "client_encryption_options.accepted_protocols",
                "[\"TLSv1.3\"]"));

        Resource spec = read("{}").manifest().orElseThrow().childAt("spec");

        assertThat(spec.childAt("cassandra", "config", "cassandraYaml")).isEqualTo(parse("""
                num_tokens: 4
                cdc_enabled: true
                phi_convict_threshold: 9.5
                max_hint_window: 6h
                authenticator: {class_name: Ldap, parameters: {ldap.port: "389"}}
                client_encryption_options: {accepted_protocols: [TLSv1.3]}
                """));
        assertThat(spec.textAt("cassandra", "clusterName")).contains("Orders EU");
        assertThat(spec.textsAt("externalDatacenters")).containsExactly("dc_old");
        assertThat(listFindings("{}")).containsExactly("WARNING settings");
    }

    @Test
    void thePlanPausesAndCopiesNothingAndRetiresTheMachines() {
        ChangePlan plan = plan();

        assertThat(listFindings("{}")).isEmpty();
        assertThat(plan.steps().stream().map(step -> step.apply().tag()))
                .containsSubsequence(
                        "apply-cluster",
                        "join-datacenter",
                        "rebuild-datacenter",
                        "point-of-no-return",
                        "detach-cluster",
                        "decommission-node",
                        "retire-nodes",
                        "await-cluster",
                        "hand-over-cluster")
                .doesNotContain("pause-operators", "copy-secrets", "retire-cluster", "provision-nodes");
    }

    @Test
    void numbersOfEveryTypeSurviveThePlansStorage() {
        settings.putAll(Map.of("whole", "12.0", "fraction", "0.1", "tiny", "1.0E-4", "large", "17179869184"));
        ChangePlan plan = plan();

        assertThat(List.of(
                        PlanSerializer.fromJson(PlanSerializer.toJson(plan)),
                        PlanSerializer.fromYaml(PlanSerializer.toYaml(plan))))
                .extracting(PlanSerializer::digestOf)
                .containsOnly(PlanSerializer.digestOf(plan));
    }

    @Test
    void theSuperuserMustWorkUnlessTheRingHasNoLogins() {
        storePassword("wrong");
        assertThat(listFindings("{}")).containsExactly("BLOCKER Secret orders-superuser");
        assertThat(listFindings("spec: {cassandra: {superuserSecretRef: {name: other}}}"))
                .containsExactly("BLOCKER Secret other");

        requiresLogin = false;
        assertThat(listFindings("{}")).isEmpty();
    }

    @Test
    void theTemplateMustSupplyStorageAndKeyStoresButNoReaper() {
        settings.put("server_encryption_options.internode_encryption", "all");

        assertThat(listFindings("spec: {reaper: {}, cassandra: {storageConfig: null}}"))
                .containsExactly("BLOCKER reaper", "BLOCKER storage", "BLOCKER serverEncryptionStores");
        assertThat(listFindings("spec: {cassandra: {serverEncryptionStores: {keystoreSecretRef: {name: keys}}}}"))
                .containsExactly("BLOCKER Secret keys");
    }

    @Test
    void anOldOperatorAStayingDatacenterAndATokenCollisionBlock() {
        isOperatorManaged = true;
        datacenters = List.of("dc_old", "analytics");
        ownsLowestToken = true;

        assertThat(listFindings("{}"))
                .containsExactly("BLOCKER operators", "BLOCKER datacenter analytics", "BLOCKER num_tokens");
    }

    @Test
    void anUnreadableRingGivesABlockedSketch() {
        PlatformPhases phases = KubernetesPhases.of(
                new KubernetesStateReader(sides, FakeRingReader.UNREACHABLE).readMigration(ORDERS, TEMPLATE));
        ChangePlan sketch =
                new AddDatacenterPlanBuilder(TestClusters.POLICY).buildPlan("fleet", ORDERS, Optional.empty(), phases);

        assertThat(KubernetesFindings.describeBlockers(sketch.findings()))
                .contains("cannot read the old nodes' settings");
    }

    @Test
    void labelsAndAnnotationsAreKeptWithoutTheStateOfAnotherResource() {
        String template =
                "metadata: {name: other, labels: {app.kubernetes.io/instance: a}, annotations: {b: c, k8ssandra.io/rebuild-dc: d}}";

        assertThat(read(template).manifest().orElseThrow().childAt("metadata"))
                .isEqualTo(
                        parse(
                                "{name: orders, namespace: orders, labels: {app.kubernetes.io/instance: a}, annotations: {b: c}}"));
        assertThat(listFindings(template)).containsExactly("WARNING pruning");
    }

    @Test
    void labelsAreComparedOnlyWithPlansThatHandOver() {
        Resource template = parse("metadata: {labels: {a: b}}");

        assertThat(K8ssandraPlanner.dropIgnoredMetadata(template, plan())).isEqualTo(template);
        assertThat(K8ssandraPlanner.dropIgnoredMetadata(
                        template, TestK8ssandraPlans.plan(TopologyYaml.read("demo-topology.yaml"))))
                .isEqualTo(Resource.EMPTY);
    }

    @Test
    void aSecretInTheTemplateBlocksThePlanAndIsMasked() {
        for (String template : List.of(
                "spec: {cassandra: {cdc: {sslKeystorePassword: hunter2}}}",
                "metadata: {annotations: {hook: 'https://a:hunter2@127.0.0.1'}}")) {
            assertThat(listFindings(template)).contains("BLOCKER secrets");
            assertThat(KubernetesPhases.of(read(template)).toString())
                    .contains("masked by Convoy")
                    .doesNotContain("hunter2");
        }
    }

    private ChangePlan plan() {
        return new AddDatacenterPlanBuilder(TestClusters.POLICY)
                .buildPlan(
                        "fleet",
                        ORDERS,
                        Optional.of(TopologyYaml.read("demo-topology.yaml")),
                        KubernetesPhases.of(read("{}")));
    }

    private List<String> listFindings(String templateChange) {
        return KubernetesFindings.of(read(templateChange)).stream()
                .filter(finding -> finding.severity() != Finding.Severity.NOTE)
                .map(finding -> finding.severity().name() + " " + finding.subject())
                .toList();
    }

    private KubernetesMigration read(String templateChange) {
        RingDescription ring = new RingDescription(
                "Orders EU",
                datacenters,
                List.of(new RingDescription.ReplacedDatacenter("dc_old", 3, "5.0.9", settings)),
                List.of("127.1.1.1"),
                requiresLogin,
                ownsLowestToken,
                isOperatorManaged);
        return new KubernetesStateReader(sides, new FakeRingReader(Optional.of(ring)))
                .readMigration(
                        ORDERS,
                        new Resource(MergePatch.apply(
                                TEMPLATE.tree(), parse(templateChange).tree())));
    }

    private void storePassword(String password) {
        sides.putInTarget(
                ResourceKind.SECRET,
                "orders-superuser",
                Map.of("data", Map.of("username", encode("admin"), "password", encode(password))));
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Resource parse(String yaml) {
        return new Resource(
                MergePatch.apply(Json.read(new YAMLMapper(), yaml, Map.class, "the test's YAML"), Map.of()));
    }
}
