package io.convoy.engine.k8ssandra.clusters;

import static io.convoy.engine.k8ssandra.client.ReferenceTopology.NAMESPACE;
import static io.convoy.engine.k8ssandra.client.ReferenceTopology.OPERATORS;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.k8ssandra.client.ReferenceTopology;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter;
import io.convoy.engine.k8ssandra.model.ClusterManifestBuilder;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.engine.k8ssandra.operators.InMemoryPauseLedger;
import io.convoy.engine.k8ssandra.operators.OperatorPauseManager;
import io.convoy.engine.k8ssandra.planning.FakeRingReader;
import io.convoy.engine.k8ssandra.planning.TestK8ssandraPlans;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.migration.plan.model.KubernetesStep.AwaitCluster;
import io.convoy.migration.plan.model.KubernetesStep.ClearCluster;
import io.convoy.migration.plan.model.KubernetesStep.CopyResources;
import io.convoy.migration.plan.model.KubernetesStep.CopySecrets;
import io.convoy.migration.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.migration.plan.model.KubernetesStep.DeleteCopies;
import io.convoy.migration.plan.model.KubernetesStep.DeleteSecrets;
import io.convoy.migration.plan.model.KubernetesStep.DetachCluster;
import io.convoy.migration.plan.model.KubernetesStep.KeepVolumes;
import io.convoy.migration.plan.model.KubernetesStep.Operator;
import io.convoy.migration.plan.model.KubernetesStep.RetireCluster;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.provision.NodeDeletionGuard;
import io.convoy.program.aftercare.InMemoryItemContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of clusters that share operators, namespaces and secrets. The test plays the operators. */
class OverlappingMovesTest {

    private final ReferenceTopology topology = new ReferenceTopology();
    private final OperatorPauseManager pauseManager = new OperatorPauseManager(new InMemoryPauseLedger());
    private final StepContext orders = ReferenceTopology.stepContext("orders");
    private final StepContext carts = ReferenceTopology.stepContext("carts");

    @Test
    void theApplyStepFollowsEachDatacenterInItsOwnDataPlane() {
        ApplyClusterHandler handler =
                new ApplyClusterHandler(topology, FakeRingReader.withMembersIn(3, "orders_east2", "orders_west2"));
        StepMemory<ApplyClusterHandler.AppliedManifest> memory = new StepMemory<>(Optional.empty());
        ApplyCluster step = step(orders, ApplyCluster.class);
        handler.advance(step, orders, memory);

        addNewDatacenter("east");
        assertThat(handler.advance(step, orders, memory).toString())
                .contains("orders-west2: k8ssandra-operator has not created it")
                .doesNotContain("orders-east2:");
        addNewDatacenter("west");
        assertThat(handler.advance(step, orders, memory)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aClusterIsNotCreatedWithADatacenterNameThatAnOverlappingMoveHasTaken() {
        ApplyCluster step = step(orders, ApplyCluster.class);
        topology.plane("new")
                .putYaml(
                        "{kind: K8ssandraCluster, metadata: {name: carts, namespace: shop}, spec: {cassandra: {datacenters: [{metadata: {name: orders-west2}, k8sContext: west}]}}}");

        assertThat(new ApplyClusterHandler(topology, FakeRingReader.UNREACHABLE)
                        .advance(step, orders, new StepMemory<>(Optional.empty()))
                        .toString())
                .contains("carts also has a datacenter with the resource name orders-west2");
        assertThat(names("new", ResourceKind.K8SSANDRA_CLUSTER)).containsExactly("carts");
    }

    @Test
    void aRollbackDoesNotLetTheOperatorDeleteANeighboursDatacenterOfTheSameName() {
        DeleteCluster step = step(orders, DeleteCluster.class);
        topology.plane("new").putResource(step(orders, ApplyCluster.class).manifest());
        topology.plane("new-west")
                .putYaml(
                        "{kind: CassandraDatacenter, metadata: {name: orders-west2, namespace: shop, labels: {k8ssandra.io/cluster-name: carts}}}");

        assertThat(new DeleteClusterHandler(topology).advance(step, orders).toString())
                .startsWith("Blocked")
                .contains("belongs to carts");
        assertThat(names("new", ResourceKind.K8SSANDRA_CLUSTER)).containsExactly("orders");
    }

    @Test
    void aRollbackWaitsForThePodsAndDeletesOnlyItsOwnLeftoverClaims() {
        DeleteCluster step = step(orders, DeleteCluster.class);
        DeleteClusterHandler handler = new DeleteClusterHandler(topology);
        for (String kind : List.of("Pod", "PersistentVolumeClaim")) {
            Stream.of("orders", "carts").forEach(cluster -> topology.plane("new-west")
                    .putYaml("{kind: " + kind + ", metadata: {name: " + cluster
                            + ", namespace: shop, labels: {cassandra.datastax.com/cluster: " + cluster
                            + ", cassandra.datastax.com/datacenter: orders-west2}}}"));
        }

        assertThat(handler.advance(step, orders).toString()).contains("1 pod still there");
        topology.plane("new-west").forceRemove(ResourceKind.POD, NAMESPACE, "orders");
        handler.advance(step, orders);

        assertThat(handler.advance(step, orders)).isInstanceOf(Outcome.Done.class);
        assertThat(names("new-west", ResourceKind.VOLUME_CLAIM)).containsExactly("carts");
    }

    @Test
    void aRollbackLeavesTheClaimsOfAStoppedNeighbourWithTheSameLabels() {
        DeleteCluster step = step(orders, DeleteCluster.class);
        topology.plane("new-west")
                .putYaml(
                        "{kind: CassandraDatacenter, metadata: {name: orders-west2, namespace: shop, labels: {k8ssandra.io/cluster-name: twin}}, spec: {clusterName: orders}}");
        topology.plane("new-west")
                .putYaml(
                        "{kind: PersistentVolumeClaim, metadata: {name: twin, namespace: shop, labels: {cassandra.datastax.com/cluster: orders, cassandra.datastax.com/datacenter: orders-west2}}}");

        assertThat(new DeleteClusterHandler(topology).advance(step, orders)).isInstanceOf(Outcome.Done.class);

        assertThat(names("new-west", ResourceKind.VOLUME_CLAIM)).containsExactly("twin");
    }

    @Test
    void theDetachKeepsAnExternalDatacenterThatIsNotReplaced() {
        topology.plane("new").putResource(step(orders, ApplyCluster.class).manifest());
        changeNewCluster("{spec: {externalDatacenters: ["
                + orders.cluster().datacenters().get(0).name() + ", analytics]}}");
        DetachClusterHandler detach = new DetachClusterHandler(topology);

        detach.advance(new DetachCluster("orders"), orders);

        assertThat(detach.advance(new DetachCluster("orders"), orders)).isInstanceOf(Outcome.Done.class);
        assertThat(newCluster().textsAt("spec", "externalDatacenters")).containsExactly("analytics");
    }

    @Test
    void aRollbackWaitsForTheDatacentersInTheDataPlanes() {
        DeleteCluster step = step(orders, DeleteCluster.class);
        addNewDatacenter("west");

        assertThat(new DeleteClusterHandler(topology).advance(step, orders).toString())
                .contains("CassandraDatacenter orders-west2 still there");
    }

    @Test
    void theDetachExpectsTheOperatorsErrorAndALaterStepWaitsForItsEnd() {
        topology.plane("new").putResource(step(orders, ApplyCluster.class).manifest());
        changeNewCluster(
                "{metadata: {generation: 2}, status: {observedGeneration: 1, error: Following datacenters have active nodes}}");
        DetachClusterHandler detach = new DetachClusterHandler(topology);
        AwaitClusterHandler await = new AwaitClusterHandler(topology);

        detach.advance(new DetachCluster("orders"), orders);
        assertThat(detach.advance(new DetachCluster("orders"), orders).toString())
                .startsWith("Done")
                .contains("have active nodes");

        assertThat(await.advance(new AwaitCluster("orders"), orders).toString())
                .startsWith("Waiting")
                .contains("have active nodes");
        assertThat(newCluster().findAnnotation("convoy.io/reconcile-requested-by"))
                .isPresent();
        changeNewCluster("{status: {error: None}}");
        assertThat(await.advance(new AwaitCluster("orders"), orders)).isInstanceOf(Outcome.Waiting.class);
        changeNewCluster("{status: {observedGeneration: 2}}");
        assertThat(await.advance(new AwaitCluster("orders"), orders)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void theDetachLetsTheOperatorSetPasswordsForAPlanOfAnEarlierRelease() {
        topology.plane("new")
                .putResource(ClusterManifestBuilder.toDigestForm(
                                new Resource(step(orders, ApplyCluster.class).manifest()))
                        .tree());
        assertThat(newCluster().toString()).contains("skip-user-creation");

        new DetachClusterHandler(topology).advance(new DetachCluster("orders"), orders);

        assertThat(newCluster().toString()).doesNotContain("skip-user-creation").contains("orders-west2");
    }

    @Test
    void aSharedCopyIsDeletedOnlyByTheLastClusterThatRollsBack() {
        copy(orders);
        copy(carts);

        deleteCopies(orders);
        assertThat(names("new", ResourceKind.SECRET))
                .containsExactly("bucket-key", "carts-medusa", "carts-reaper", "carts-reaper-ui", "carts-superuser");
        assertThat(names("new", ResourceKind.MEDUSA_CONFIGURATION)).containsExactly("bucket");
        assertThat(names("new-west", ResourceKind.SECRET)).containsExactly("bucket-key", "stores");

        deleteCopies(carts);
        assertThat(names("new", ResourceKind.SECRET)).isEmpty();
        assertThat(names("new", ResourceKind.MEDUSA_CONFIGURATION)).isEmpty();
        assertThat(names("new-west", ResourceKind.SECRET)).isEmpty();
    }

    @Test
    void aCopyStaysForAnEarlierReleasesRunAndForAClusterThatConvoyDidNotCreate() {
        topology.addSecret("new", "bucket-key", "secret");
        topology.plane("new")
                .changeResource(
                        ResourceKind.SECRET,
                        NAMESPACE,
                        "bucket-key",
                        "{metadata: {labels: {convoy.io/copied-for: users}}}");
        copy(orders);
        topology.plane("new")
                .putYaml(
                        "{kind: K8ssandraCluster, metadata: {name: manual, namespace: shop}, spec: {cassandra: {serverEncryptionStores: {keystoreSecretRef: {name: stores}}}}}");

        deleteCopies(orders);

        assertThat(names("new", ResourceKind.SECRET)).containsExactly("bucket-key");
        assertThat(names("new-east", ResourceKind.SECRET)).containsExactly("stores");
    }

    @Test
    void aCopyThatAnotherClusterUsesIsNotOverwritten() {
        copy(orders);
        Optional<Resource> before = topology.plane("new-east").find(ResourceKind.SECRET, NAMESPACE, "stores");
        topology.addSecret("old-east", "stores", "changed");

        assertThat(new CopyResourcesHandler(topology)
                        .advance(step(carts, CopyResources.class), carts)
                        .toString())
                .startsWith("Blocked")
                .contains("was copied for orders and has other contents");
        assertThat(topology.plane("new-east").find(ResourceKind.SECRET, NAMESPACE, "stores"))
                .isEqualTo(before);
    }

    @Test
    void volumesAreProtectedInEachDataPlane() {
        new KeepVolumesHandler(topology).advance(step(orders, KeepVolumes.class), orders);

        assertThat(topology.plane("old-west").list(ResourceKind.CASSANDRA_DATACENTER, NAMESPACE))
                .filteredOn(datacenter -> new CassandraDatacenter(datacenter).keepsVolumes())
                .extracting(Resource::name)
                .containsExactly("orders-west");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClusterIsRemovedWithoutItsNeighboursAndWithoutWaitingForTheirPause(boolean isPlain) {
        if (isPlain) {
            topology.makePlain("orders");
        }
        RetireCluster retire = step(orders, RetireCluster.class);
        ClearCluster clear = step(orders, ClearCluster.class);
        ClearClusterHandler handler = new ClearClusterHandler(topology, pauseManager);
        pauseManager.pauseOperator(
                topology.plane("old"),
                new Operator(OPERATORS, OPERATORS),
                carts.run(),
                carts.cluster().name());

        new RetireClusterHandler(topology, new NodeDeletionGuard(List.of(), run -> List.of())).advance(retire, orders);
        assertThat(handler.advance(clear, orders)).isInstanceOf(Outcome.Waiting.class);
        assertThat(names("old-east", ResourceKind.VOLUME_CLAIM)).hasSize(3);
        finishDeletions();
        handler.advance(clear, orders);

        assertThat(handler.advance(clear, orders).toString())
                .startsWith("Done")
                .contains(isPlain ? "Nothing is left" : "no longer paused for carts");
        for (String region : ReferenceTopology.REGIONS) {
            assertThat(names("old-" + region, ResourceKind.CASSANDRA_DATACENTER))
                    .containsExactly("carts-" + region, "users-" + region);
            assertThat(names("old-" + region, ResourceKind.VOLUME_CLAIM))
                    .containsExactly("data-carts-" + region, "data-users-" + region);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{kind: Pod, metadata: {name: reader, namespace: shop}, spec: {volumes: [{persistentVolumeClaim: {claimName: data-orders-west}}]}}",
                "{kind: CassandraDatacenter, metadata: {name: orders-west, namespace: shop}, spec: {clusterName: orders}}",
                "{kind: PersistentVolumeClaim, metadata: {name: data-orders-west, namespace: shop, uid: another, labels: {cassandra.datastax.com/cluster: orders, cassandra.datastax.com/datacenter: west}}}"
            })
    void keptVolumesAreDeletedLaterUnlessTheyWereReused(String reuse) {
        ClearCluster planned = step(orders, ClearCluster.class);
        ClearCluster clear = new ClearCluster(
                planned.name(), planned.datacenters(), planned.locations(), Optional.of(Duration.ofDays(7)));
        new RetireClusterHandler(topology, new NodeDeletionGuard(List.of(), run -> List.of()))
                .advance(step(orders, RetireCluster.class), orders);
        finishDeletions();
        topology.plane("old").forceRemove(ResourceKind.K8SSANDRA_CLUSTER, NAMESPACE, "orders");
        assertThat(new ClearClusterHandler(topology, pauseManager).advance(clear, orders))
                .isInstanceOf(Outcome.Done.class);
        assertThat(names("old-east", ResourceKind.VOLUME_CLAIM)).contains("data-orders-east");

        topology.plane("old-west").putYaml(reuse);
        ItemContext item = new InMemoryItemContext(orders.run(), orders.cluster(), orders.cluster(), List.of(clear));
        KeptVolumeDeleter deleter = new KeptVolumeDeleter(topology);
        deleter.delete(item, orders.notes());

        assertThat(deleter.delete(item, orders.notes())).isInstanceOf(CheckResult.Failed.class);
        assertThat(names("old-west", ResourceKind.VOLUME_CLAIM)).contains("data-orders-west");
        assertThat(names("old-east", ResourceKind.VOLUME_CLAIM)).containsExactly("data-carts-east", "data-users-east");
    }

    @Test
    void aPlanOfAnEarlierReleaseAlsoLeavesANeighboursClaims() {
        topology.plane("old").forceRemove(ResourceKind.K8SSANDRA_CLUSTER, NAMESPACE, "orders");
        topology.plane("old-east").list(ResourceKind.VOLUME_CLAIM, NAMESPACE).forEach(claim -> topology.plane("old")
                .putResource(claim.tree()));

        new ClearClusterHandler(topology, pauseManager)
                .advance(new ClearCluster("orders", List.of("east"), Optional.empty()), orders);

        assertThat(names("old", ResourceKind.VOLUME_CLAIM)).containsExactly("data-carts-east", "data-users-east");
    }

    private void finishDeletions() {
        ReferenceTopology.REGIONS.stream()
                .map(region -> topology.plane("old-" + region))
                .forEach(plane -> plane.list(ResourceKind.CASSANDRA_DATACENTER, NAMESPACE).stream()
                        .filter(Resource::isBeingDeleted)
                        .forEach(datacenter ->
                                plane.forceRemove(ResourceKind.CASSANDRA_DATACENTER, NAMESPACE, datacenter.name())));
    }

    private void copy(StepContext context) {
        assertThat(new CopySecretsHandler(topology).advance(step(context, CopySecrets.class), context))
                .isInstanceOf(Outcome.Done.class);
        assertThat(new CopyResourcesHandler(topology).advance(step(context, CopyResources.class), context))
                .isInstanceOf(Outcome.Done.class);
    }

    private void deleteCopies(StepContext context) {
        new DeleteCopiesHandler(topology).advance(step(context, DeleteCopies.class), context);
        new DeleteSecretsHandler(topology).advance(step(context, DeleteSecrets.class), context);
    }

    private void addNewDatacenter(String region) {
        topology.plane("new-" + region).putYaml("""
        kind: CassandraDatacenter
        metadata: {name: orders-REGION2, namespace: shop, labels: {k8ssandra.io/cluster-name: orders}}
        status: {cassandraOperatorProgress: Ready, conditions: [{type: Ready, status: "True"}]}
        """.replace("REGION", region));
    }

    private void changeNewCluster(String patch) {
        topology.plane("new").changeResource(ResourceKind.K8SSANDRA_CLUSTER, NAMESPACE, "orders", patch);
    }

    private Resource newCluster() {
        return topology.plane("new")
                .find(ResourceKind.K8SSANDRA_CLUSTER, NAMESPACE, "orders")
                .orElseThrow();
    }

    private List<String> names(String context, ResourceKind kind) {
        return topology.plane(context).list(kind, NAMESPACE).stream()
                .map(Resource::name)
                .toList();
    }

    private <S extends Step> S step(StepContext context, Class<S> kind) {
        return TestK8ssandraPlans.listSteps(topology, context.cluster(), kind).get(0);
    }
}
