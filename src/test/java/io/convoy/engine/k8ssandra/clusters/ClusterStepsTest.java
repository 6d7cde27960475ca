package io.convoy.engine.k8ssandra.clusters;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.k8ssandra.client.InMemoryKubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesApi;
import io.convoy.engine.k8ssandra.client.KubernetesException;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.engine.k8ssandra.operators.InMemoryPauseLedger;
import io.convoy.engine.k8ssandra.operators.OperatorPauseManager;
import io.convoy.engine.k8ssandra.planning.FakeRingReader;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.migration.execution.notes.BegunDeletion;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.migration.plan.model.KubernetesStep.ClearCluster;
import io.convoy.migration.plan.model.KubernetesStep.CopySecrets;
import io.convoy.migration.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.migration.plan.model.KubernetesStep.DeleteSecrets;
import io.convoy.migration.plan.model.KubernetesStep.DetachCluster;
import io.convoy.migration.plan.model.KubernetesStep.KeepVolumes;
import io.convoy.migration.plan.model.KubernetesStep.RetireCluster;
import io.convoy.migration.provision.NodeDeletionGuard;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the steps against simulated controllers. */
class ClusterStepsTest {

    private static final String ORDERS = "orders";
    private static final Map<String, Object> MANIFEST = Map.of(
            "apiVersion",
            "k8ssandra.io/v1alpha1",
            "kind",
            "K8ssandraCluster",
            "metadata",
            Map.of("name", ORDERS, "namespace", ORDERS),
            "spec",
            Map.of(
                    "externalDatacenters",
                    List.of("dc_old"),
                    "cassandra",
                    Map.of(
                            "additionalSeeds",
                            List.of("127.1.1.1"),
                            "datacenters",
                            List.of(Map.of("metadata", Map.of("name", "dc-new"), "size", 3)))));

    private final InMemoryKubernetesClients sides = new InMemoryKubernetesClients();
    private final StepContext context = InMemoryKubernetesClients.stepContext();

    @Test
    void aSeedWhosePodHasANewAddressIsReplaced() {
        sides.source.changeResource(
                ResourceKind.CASSANDRA_DATACENTER,
                ORDERS,
                "dc-old",
                Map.of("status", Map.of("nodeStatuses", Map.of("orders-dc-old-r1-sts-0", Map.of("ip", "127.1.1.9")))));

        new ApplyClusterHandler(sides, FakeRingReader.UNREACHABLE)
                .advance(new ApplyCluster(MANIFEST, List.of()), context, new StepMemory<>(Optional.empty()));

        assertThat(sides.target
                        .find(ResourceKind.K8SSANDRA_CLUSTER, ORDERS, ORDERS)
                        .orElseThrow()
                        .textsAt("spec", "cassandra", "additionalSeeds"))
                .containsExactly("127.1.1.9", "127.1.1.2", "127.1.1.3");
    }

    @Test
    void theNewClusterIsAppliedOnceAndPolledUntilItsOperatorsReportReady() {
        ApplyClusterHandler handler = new ApplyClusterHandler(sides, FakeRingReader.withMembersIn(3, "dc-new"));
        StepMemory<ApplyClusterHandler.AppliedManifest> memory = new StepMemory<>(Optional.empty());
        ApplyCluster step = new ApplyCluster(MANIFEST, List.of());

        handler.advance(step, context, memory);
        assertThat(sides.target.find(ResourceKind.K8SSANDRA_CLUSTER, ORDERS, ORDERS))
                .isPresent();
        sides.target.changeResource(
                ResourceKind.K8SSANDRA_CLUSTER, ORDERS, ORDERS, Map.of("status", Map.of("error", "secret not found")));

        assertThat(handler.advance(step, context, memory))
                .isInstanceOfSatisfying(Outcome.Waiting.class, waiting -> assertThat(
                                waiting.progress().detail())
                        .contains("has not created it yet", "k8ssandra-operator says: secret not found"));

        sides.target.putResource(Map.of(
                "kind",
                "CassandraDatacenter",
                "metadata",
                Map.of("name", "dc-new", "namespace", ORDERS, "generation", 1),
                "spec",
                Map.of("size", 3),
                "status",
                Map.of(
                        "cassandraOperatorProgress",
                        "Ready",
                        "observedGeneration",
                        1,
                        "conditions",
                        List.of(Map.of("type", "Ready", "status", "True")),
                        "nodeStatuses",
                        Map.of("pod-0", Map.of("ip", "127.1.2.1", "rack", "r1")))));
        assertThat(handler.advance(step, context, memory)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aSecretThatConvoyDidNotCreateStaysButTheSuperusersMustMatch() {
        CopySecretsHandler handler = new CopySecretsHandler(sides);
        sides.target.putResource(secret("orders-stores", Map.of("keystore", "b3RoZXI=")));

        handler.advance(new CopySecrets("orders-superuser", List.of("orders-stores")), context);

        assertThat(data("orders-stores")).containsEntry("keystore", "b3RoZXI=");
        assertThat(data("orders-superuser")).containsKey("password");

        sides.target.putResource(secret("orders-superuser", Map.of("password", "b3RoZXI=")));
        assertThat(handler.advance(new CopySecrets("orders-superuser", List.of()), context))
                .isInstanceOf(Outcome.Blocked.class);
    }

    @Test
    void onlyCopiesAreDeleted() {
        sides.target.putResource(secret("orders-stores", Map.of("keystore", "b3RoZXI=")));
        new CopySecretsHandler(sides).advance(new CopySecrets("orders-superuser", List.of("orders-stores")), context);

        new DeleteSecretsHandler(sides)
                .advance(new DeleteSecrets(List.of("orders-superuser", "orders-stores")), context);

        assertThat(sides.target.find(ResourceKind.SECRET, ORDERS, "orders-superuser"))
                .isEmpty();
        assertThat(sides.target.find(ResourceKind.SECRET, ORDERS, "orders-stores"))
                .isPresent();
    }

    @Test
    void aClusterThatConvoyDidNotCreateIsNeitherOverwrittenNorDeleted() {
        ClusterOwnerCheck check = new ClusterOwnerCheck(sides);
        ApplyCluster apply = new ApplyCluster(MANIFEST, List.of());
        assertThat(check.check(apply, context)).isEmpty();
        sides.target.putResource(MANIFEST);

        setWriters("kubectl", "manager");
        assertThat(check.check(apply, context)).containsInstanceOf(Outcome.Blocked.class);
        assertThat(check.check(new DeleteCluster(ORDERS), context)).containsInstanceOf(Outcome.Done.class);

        setWriters("convoy", "manager");
        assertThat(check.check(apply, context)).isEmpty();
        assertThat(check.check(new DeleteCluster(ORDERS), context)).isEmpty();
    }

    private void setWriters(String... managers) {
        List<Map<String, String>> entries =
                Stream.of(managers).map(manager -> Map.of("manager", manager)).toList();
        sides.target.changeResource(
                ResourceKind.K8SSANDRA_CLUSTER, ORDERS, ORDERS, Map.of("metadata", Map.of("managedFields", entries)));
    }

    @Test
    void aDeletionWaitsForTheOperators() {
        sides.target.putResource(MANIFEST);
        sides.target.changeResource(
                ResourceKind.K8SSANDRA_CLUSTER, ORDERS, ORDERS, Map.of("metadata", Map.of("finalizers", List.of("f"))));
        DeleteClusterHandler handler = new DeleteClusterHandler(sides);

        assertThat(handler.advance(new DeleteCluster(ORDERS), context)).isInstanceOf(Outcome.Waiting.class);
        assertThat(BegunDeletion.exists(context.notes(), context.step())).isTrue();
        sides.target.forceRemove(ResourceKind.K8SSANDRA_CLUSTER, ORDERS, ORDERS);

        assertThat(handler.advance(new DeleteCluster(ORDERS), context)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void theNewClusterForgetsTheOldDatacenters() {
        sides.target.putResource(MANIFEST);
        DetachClusterHandler handler = new DetachClusterHandler(sides);

        handler.advance(new DetachCluster(ORDERS), context);

        assertThat(handler.advance(new DetachCluster(ORDERS), context)).isInstanceOf(Outcome.Done.class);
        Resource cluster = sides.target
                .find(ResourceKind.K8SSANDRA_CLUSTER, ORDERS, ORDERS)
                .orElseThrow();
        assertThat(cluster.hasValueAt("spec", "externalDatacenters")).isFalse();
        assertThat(cluster.childAt("spec", "cassandra").listAt("datacenters")).hasSize(1);
    }

    @Test
    void theOldClusterIsOnlyMarkedForDeletionWhenNothingObjects() {
        RetireCluster step = new RetireCluster(ORDERS, "5.0.9", Map.of("dc_old", List.of()), Optional.empty());
        NodeDeletionGuard differs = new NodeDeletionGuard(
                List.of(), run -> List.of(new io.convoy.migration.execution.run.Difference("node 1", "new", "none")));

        assertThat(new RetireClusterHandler(sides, differs).advance(step, context))
                .isInstanceOf(Outcome.Blocked.class);
        assertThat(old().isBeingDeleted()).isFalse();

        RetireClusterHandler handler =
                new RetireClusterHandler(sides, new NodeDeletionGuard(List.of(), run -> List.of()));
        handler.advance(step, context);
        assertThat(old().isBeingDeleted()).isTrue();
        assertThat(handler.advance(step, context)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void volumesAreKeptAndDeletedAtTheEnd() {
        new KeepVolumesHandler(sides).advance(new KeepVolumes(List.of("dc-old"), true, Optional.empty()), context);
        assertThat(sides.source
                        .find(ResourceKind.CASSANDRA_DATACENTER, ORDERS, "dc-old")
                        .orElseThrow()
                        .findAnnotation("cassandra.datastax.com/delete-pvc"))
                .contains("false");
        sides.source.putResource(Map.of(
                "kind",
                "PersistentVolumeClaim",
                "metadata",
                Map.of(
                        "name",
                        "data-0",
                        "namespace",
                        ORDERS,
                        "labels",
                        Map.of(
                                "cassandra.datastax.com/cluster",
                                ORDERS,
                                "cassandra.datastax.com/datacenter",
                                "dc-old"))));
        ClearClusterHandler handler =
                new ClearClusterHandler(sides, new OperatorPauseManager(new InMemoryPauseLedger()));
        ClearCluster step = new ClearCluster(ORDERS, List.of("dc-old"), Optional.empty());

        assertThat(handler.advance(step, context)).isInstanceOf(Outcome.Blocked.class);
        sides.source.delete(ResourceKind.K8SSANDRA_CLUSTER, ORDERS, ORDERS);

        assertThat(handler.advance(step, context)).isInstanceOf(Outcome.Waiting.class);
        assertThat(sides.source.find(ResourceKind.VOLUME_CLAIM, ORDERS, "data-0"))
                .isPresent();
        sides.source.forceRemove(ResourceKind.K8SSANDRA_CLUSTER, ORDERS, ORDERS);
        handler.advance(step, context);

        assertThat(handler.advance(step, context)).isInstanceOf(Outcome.Done.class);
        assertThat(sides.source.find(ResourceKind.VOLUME_CLAIM, ORDERS, "data-0"))
                .isEmpty();
    }

    @Test
    void anUnavailableApiServerIsWaitedForAndARefusalIsReported() {
        assertThat(detach(new KubernetesException("does not answer", false))).isInstanceOf(Outcome.Waiting.class);
        assertThat(detach(new KubernetesException("does not allow", true))).isInstanceOf(Outcome.Blocked.class);
    }

    private Outcome detach(KubernetesException trouble) {
        return new DetachClusterHandler((KubernetesAccess access) -> fail(trouble))
                .advance(new DetachCluster(ORDERS), context);
    }

    private static KubernetesApi fail(KubernetesException trouble) {
        throw trouble;
    }

    private Resource old() {
        return sides.source.find(ResourceKind.K8SSANDRA_CLUSTER, ORDERS, ORDERS).orElseThrow();
    }

    private Map<String, Object> data(String secret) {
        return sides.target
                .find(ResourceKind.SECRET, ORDERS, secret)
                .orElseThrow()
                .childAt("data")
                .tree();
    }

    private static Map<String, Object> secret(String name, Map<String, Object> data) {
        return Map.of("kind", "Secret", "metadata", Map.of("name", name, "namespace", ORDERS), "data", data);
    }
}
