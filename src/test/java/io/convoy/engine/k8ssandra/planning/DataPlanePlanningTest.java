package io.convoy.engine.k8ssandra.planning;

import static io.convoy.engine.k8ssandra.client.ReferenceTopology.NAMESPACE;
import static io.convoy.engine.k8ssandra.client.ReferenceTopology.OPERATORS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.Refusal;
import io.convoy.engine.k8ssandra.client.ReferenceTopology;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.KubernetesStep.CopyResources;
import io.convoy.migration.plan.model.KubernetesStep.CopySecrets;
import io.convoy.migration.plan.model.KubernetesStep.DatacenterLocation;
import io.convoy.migration.plan.model.KubernetesStep.KeepVolumes;
import io.convoy.migration.plan.model.KubernetesStep.Operator;
import io.convoy.migration.plan.model.KubernetesStep.PauseOperators;
import io.convoy.migration.plan.model.KubernetesStep.Place;
import io.convoy.migration.plan.model.KubernetesStep.ResourceCopy;
import io.convoy.migration.plan.model.KubernetesStep.ResumeOperators;
import io.convoy.migration.plan.model.KubernetesStep.ScheduleBackups;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Planning for clusters whose datacenters run in separate data planes. */
class DataPlanePlanningTest {

    private final ReferenceTopology topology = new ReferenceTopology();
    private Cluster orders = ReferenceTopology.inventory("orders", "");
    private Resource template = Resource.EMPTY;

    @ParameterizedTest
    @ValueSource(strings = {"orders", "carts", "users"})
    void everyClusterOfTheReferenceTopologyCanBePlanned(String name) {
        orders = ReferenceTopology.inventory(name, "");

        assertThat(blockers()).isEmpty();
    }

    @Test
    void theNewDatacentersKeepTheirContextsAndGetSeedsFromEveryOldOne() {
        assertThat(planned().datacenters())
                .extracting(datacenter -> datacenter.context().orElse(""))
                .containsExactly("east", "west");
        assertThat(planned().resource().textsAt("spec", "cassandra", "additionalSeeds"))
                .containsExactly("127.1.1.1", "127.1.1.2", "127.1.1.3", "127.1.2.1", "127.1.2.2", "127.1.2.3");
        assertThat(planned().resource().toString()).doesNotContain("skip-user-creation");
    }

    @Test
    void theInventoryPlacesANewDatacenterAndATemplateChangesItByName() throws IOException {
        orders = ReferenceTopology.inventory(
                "orders",
                "datacenters: {orders_east2: {k8sContext: local, namespace: db, resource: first, storage: 1Ti}}");
        useTemplate("{cassandra: {datacenters: {orders_west2: {mgmtAPIHeap: 128M}}}}");

        K8ssandraDatacenter east = planned().datacenters().get(0);
        assertThat(ClusterDocument.of(orders).toCluster()).isEqualTo(orders);
        assertThat(blockers()).isEmpty();
        assertThat(east.findLocation(migration().targetAccess()))
                .contains(new DatacenterLocation(
                        new Place(Optional.empty(), "db"), "first", "orders", List.of("first", "orders_east2")));
        assertThat(east.totalStorage()).contains(ByteSize.parse("3TiB"));
        assertThat(planned().datacenters())
                .extracting(datacenter -> datacenter.findText("mgmtAPIHeap").orElse(""))
                .containsExactly("", "128M");
        assertThat(copies()).contains("Secret stores in namespace db", "Secret stores in namespace shop");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      datacenters: {orders_east2: {k8sContext: north}}  | k8sContext 'north', and the inventory does not say
      datacenters: {east2: {namespace: db}}             | has settings for it, but the new datacenters are
      datacenters: {orders_west2: {storageClass: io2}}  | (context new-west) has no storage class 'io2'
      """)
    void aWrongPlacementIsABlocker(String keys, String message) {
        orders = ReferenceTopology.inventory("orders", keys);

        assertThat(blockers()).contains(message);
    }

    @Test
    void onlyTheControlPlaneIsPausedEarlyAndEachCassOperatorBeforeItsNodesLeave() {
        assertThat(steps(PauseOperators.class))
                .extracting(step -> step.operators().toString())
                .containsExactly(
                        "[k8ssandra-operator/k8ssandra-operator]",
                        "[k8ssandra-operator/k8ssandra-operator-cass-operator of context old-east]",
                        "[k8ssandra-operator/k8ssandra-operator-cass-operator of context old-west]");
        assertThat(steps(ResumeOperators.class))
                .extracting(step -> step.operators().size())
                .containsExactly(1, 3);
    }

    @Test
    void aControlPlaneThatHostsANeighboursPodsKeepsServingTheirWebhook() {
        assertThat(steps(PauseOperators.class).get(0).operators()).noneMatch(Operator::keepsRunning);

        topology.plane("old")
                .changeResource(
                        ResourceKind.K8SSANDRA_CLUSTER,
                        NAMESPACE,
                        "carts",
                        "{spec: {cassandra: {datacenters: [{metadata: {name: here}}]}}}");

        assertThat(steps(PauseOperators.class).get(0).operators())
                .singleElement()
                .matches(Operator::keepsRunning);
    }

    @Test
    void reaperStargateAndOperatorsOfOtherNamespacesAreNotPaused() {
        List<PauseOperators> before = steps(PauseOperators.class);
        Stream.of("old", "old-east").forEach(context -> topology.plane(context).putYaml("""
        kind: Deployment
        metadata:
          name: reaper
          namespace: shop
          labels: {app.kubernetes.io/name: k8ssandra-operator, app.kubernetes.io/component: reaper}
        ---
        kind: Deployment
        metadata:
          name: stargate
          namespace: shop
          labels: {app.kubernetes.io/name: k8ssandra-operator, app.kubernetes.io/component: stargate}
        ---
        kind: Deployment
        metadata: {name: own-namespace, namespace: billing}
        spec:
          template:
            spec:
              containers:
                - image: k8ssandra-operator
                  env: [{name: WATCH_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}]
        ---
        kind: Deployment
        metadata: {name: listed-namespaces, namespace: billing}
        spec:
          template: {spec: {containers: [{image: cass-operator, env: [{name: WATCH_NAMESPACE, value: "shop2,billing"}]}]}}
        """));

        assertThat(steps(PauseOperators.class)).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      new      | k8ssandra-operator               | {spec: {template: {spec: {containers: [{image: k8ssandra-operator, env: [{name: K8SSANDRA_CONTROL_PLANE, value: 'false'}]}]}}}} | that is a control plane and watches
      new      | k8ssandra-operator               | {spec: {template: {spec: {containers: [{image: k8ssandra-operator, env: [{name: WATCH_NAMESPACE, value: other}]}]}}}} | watches the namespace shop
      new      | k8ssandra-operator               | {metadata: {uid: old-1}}      | manages both the old and the new namespace
      new-west | k8ssandra-operator-cass-operator | {spec: {replicas: 0}}         | no running cass-operator that watches the new namespace shop of context new-west
      new-east | k8ssandra-operator-cass-operator | {metadata: {uid: old-east-2}} | same Kubernetes cluster and namespace as east
      """)
    void anOperatorThatCannotRunTheNewClusterIsABlocker(
            String context, String deployment, String patch, String message) {
        topology.plane(context).changeResource(ResourceKind.DEPLOYMENT, OPERATORS, deployment, patch);

        assertThat(blockers()).contains(message);
    }

    @Test
    void volumesAreNotPromisedProtectionThatAnOldCassOperatorDoesNotGive() {
        topology.plane("old-west")
                .changeResource(
                        ResourceKind.DEPLOYMENT,
                        OPERATORS,
                        "k8ssandra-operator-cass-operator",
                        "{spec: {template: {spec: {containers: [{image: 'cass-operator:v1.22.4'}]}}}}");

        assertThat(steps(KeepVolumes.class).get(0).datacenters()).containsExactly("orders-east");
        assertThat(KubernetesFindings.of(migration()))
                .anyMatch(finding -> finding.subject().equals("datacenter west")
                        && finding.remedy().contains("Retain"));
    }

    @Test
    void loginsGoToTheControlPlaneAndMountedSecretsToEachDataPlane() {
        assertThat(steps(CopySecrets.class).get(0).all())
                .containsExactly(
                        "orders-superuser", "bucket-key", "orders-medusa", "orders-reaper", "orders-reaper-ui");
        assertThat(steps(CopyResources.class).get(0).resources())
                .extracting(copy -> copy.name() + " " + copy.from().context().orElse("old") + " "
                        + copy.to().context().orElse("new"))
                .containsExactlyInAnyOrder(
                        "bucket old new",
                        "stores old-east new-east",
                        "stores old-west new-west",
                        "bucket-key old new-east",
                        "bucket-key old new-west");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
      {cassandra: {serviceAccount: backup}}                                                             | ServiceAccount backup
      {reaper: {ServiceAccountName: repairs}}                                                           | ServiceAccount repairs
      {cassandra: {extraVolumes: {volumes: [{name: a, configMap: {name: scripts}}]}}}                   | ConfigMap scripts
      {cassandra: {extraVolumes: {volumes: [{name: a, secret: {secretName: agent}}]}}}                  | Secret agent
      {cassandra: {containers: [{env: [{name: A, valueFrom: {secretKeyRef: {name: token, key: a}}}]}]}} | Secret token
      {reaper: {httpManagement: {keystores: {name: reaper-stores}}}}                                    | Secret reaper-stores
      {reaper: {reaperRef: {name: shared}}}                                                             | Reaper shared
      {medusa: {medusaConfigurationRef: {name: other}}}                                                 | MedusaConfiguration other
      """)
    void aResourceMissingOnBothSidesIsABlocker(String spec, String subject) throws IOException {
        useTemplate(spec);

        assertThat(blockers()).startsWith(subject + ": ");
    }

    @Test
    void anOptionalReferenceAndASettingThatOnlyLooksLikeOneAreNoBlockers() throws IOException {
        useTemplate(
                "{cassandra: {metadata: {labels: {secret: none}}, extraVolumes: {volumes: [{name: a, secret: {secretName: agent, optional: true}}]}}}");

        assertThat(blockers()).isEmpty();
    }

    @Test
    void backupSchedulesAreCarriedOverExceptTheOperatorsOwn() {
        assertThat(steps(ScheduleBackups.class).get(1).schedules())
                .isEqualTo(Map.of(
                        "daily-orders-orders-west2",
                        Map.of(
                                "cronSchedule",
                                "0 1 * * *",
                                "backupSpec",
                                Map.of("cassandraDatacenter", "orders-west2", "backupType", "full"))));
    }

    @Test
    void theWebhooksObjectionIsKnownBeforeAnythingIsPaused() {
        topology.plane("new").rejectManifests("the name of the StatefulSet is too long");

        assertThat(blockers())
                .contains("A dry run of the new K8ssandraCluster failed. the name of the StatefulSet is too long");
    }

    @Test
    void computedTokensOnBothSidesWouldCollide() throws IOException {
        changeOrders("{cassandra: {config: {cassandraYaml: {num_tokens: 4}}}}");
        assertThat(blockers()).contains("New nodes would get tokens that old nodes own");

        useTemplate("{cassandra: {config: {cassandraYaml: {num_tokens: 16}}}}");
        assertThat(blockers()).isEmpty();

        useTemplate("{cassandra: {datacenters: {orders_east2: {perNodeConfigMapRef: {name: tokens}}}}}");
        topology.plane("new-east").putYaml("{kind: ConfigMap, metadata: {name: tokens, namespace: shop}}");
        assertThat(blockers()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"orders_prod, orders-prod", "a--b, a--b", "1st Cluster, stcluster", "Orders.EU_1, orderseu-1"})
    void defaultSecretsAreNamedAsTheOperatorNamesThem(String clusterName, String prefix) {
        changeOrders("{cassandra: {clusterName: " + clusterName + "}}");

        assertThat(planned().loginSecrets())
                .containsExactly(prefix + "-superuser", prefix + "-reaper", prefix + "-reaper-ui", prefix + "-medusa");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
     datacenters: [east]                         | 'datacenters' is a list
     datacenters: {a: {k8scontext: east}}        | did you mean 'k8sContext'
     datacenters: {a: {storage: 500 GB}}         | is not a size in Kubernetes
     datacenters: {a: {resource: Not_A_Name}}    | is not a name in Kubernetes
     """)
    void aMalformedPlacementIsRefusedAtImport(String keys, String message) {
        assertThatThrownBy(() -> ReferenceTopology.inventory("orders", keys))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.problems().toString())
                                .contains(message, "/target/access/kubernetes/datacenters"));
    }

    @Test
    void volumesOfAnEarlierDatacenterAreNotReused() {
        topology.plane("new-west")
                .putYaml(
                        "{kind: PersistentVolumeClaim, metadata: {name: a, namespace: shop, labels: {cassandra.datastax.com/cluster: orders, cassandra.datastax.com/datacenter: orders-west2}}}");

        assertThat(blockers()).contains("datacenter orders_west2: There are volume claims of an earlier datacenter");
    }

    @Test
    void theOldRebuildSourceIsNotInherited() {
        changeOrders("{cassandra: {rebuild: {sourceDc: east, maxConcurrentRebuilds: 2}}}");

        assertThat(planned().resource().childAt("spec", "cassandra", "rebuild").tree())
                .containsOnlyKeys("maxConcurrentRebuilds");
    }

    @Test
    void aMissingPermissionNamesItsDataPlane() {
        topology.plane("old-west")
                .restrictPermissions(permission -> !permission.verb().equals("delete"));

        assertThat(blockers())
                .contains("delete cassandradatacenters.cassandra.datastax.com in shop of context old-west")
                .doesNotContain("old-east");
    }

    @Test
    void datacentersOfPlainCassOperatorBecomeAK8ssandraCluster() {
        topology.makePlain("orders");
        topology.plane("old-east").changeResource(ResourceKind.CASSANDRA_DATACENTER, NAMESPACE, "orders-east", """
        spec:
          nodeSelector: {pool: cassandra}
          users: [{secretName: app, superuser: false}]
          config:
            cassandra-yaml: {authenticator: PasswordAuthenticator, num_tokens: 4}
            jvm-server-options: {max_heap_size: 8G, per_thread_stack_size: 512k}
        """);

        K8ssandraDatacenter east = planned().datacenters().get(0);
        assertThat(blockers()).isEmpty();
        assertThat(planned().isAuthenticationEnabled()).isTrue();
        assertThat(east.context()).contains("east");
        assertThat(east.findText("config", "jvmOptions", "heap_max_size")).contains("8Gi");
        assertThat(east.findText("config", "cassandraYaml", "authorizer")).contains("AllowAllAuthorizer");
        assertThat(east.datacenterSpec().listAt("racks").get(0).textAt("nodeAffinityLabels", "pool"))
                .contains("cassandra");
        assertThat(KubernetesFindings.of(migration())).anyMatch(finding -> finding.message()
                .endsWith(": config.jvm-server-options.per_thread_stack_size, users."));
        assertThat(KubernetesPhases.of(migration()).prepareSteps())
                .extracting(StepDraft::slug)
                .containsExactly("check-kubernetes", "keep-volumes");
        assertThat(steps(PauseOperators.class)).hasSize(2);
        assertThat(copies()).containsExactly("Secret orders-superuser in namespace shop");
    }

    @Test
    void aPlainDatacenterWhoseSettingsAreInASecretIsRefused() {
        topology.makePlain("orders");
        topology.plane("old-west")
                .changeResource(
                        ResourceKind.CASSANDRA_DATACENTER,
                        NAMESPACE,
                        "orders-west",
                        "{spec: {configSecret: settings}}");

        assertThat(blockers()).contains("datacenter west: Its Cassandra settings are in a secret");
    }

    private void changeOrders(String spec) {
        topology.plane("old")
                .changeResource(ResourceKind.K8SSANDRA_CLUSTER, NAMESPACE, "orders", "{spec: " + spec + "}");
    }

    private void useTemplate(String spec) throws IOException {
        template = new Resource(Map.of("spec", new YAMLMapper().readValue(spec, Object.class)));
    }

    private KubernetesMigration migration() {
        return new KubernetesStateReader(topology, FakeRingReader.UNREACHABLE).readMigration(orders, template);
    }

    private K8ssandraCluster planned() {
        return new K8ssandraCluster(migration().manifest().orElseThrow());
    }

    private String blockers() {
        return KubernetesFindings.describeBlockers(KubernetesFindings.of(migration()));
    }

    private List<String> copies() {
        return migration().snapshot().orElseThrow().prerequisites().copies().stream()
                .map(ResourceCopy::toString)
                .toList();
    }

    private <S extends Step> List<S> steps(Class<S> kind) {
        return TestK8ssandraPlans.listSteps(topology, orders, kind);
    }
}
