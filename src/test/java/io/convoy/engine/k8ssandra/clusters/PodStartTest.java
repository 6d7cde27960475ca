package io.convoy.engine.k8ssandra.clusters;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.k8ssandra.client.InMemoryKubernetesClients;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.engine.k8ssandra.planning.FakeRingReader;
import io.convoy.migration.execution.condition.K8ssandraCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PodStartTest {

    private static final String POD = "orders-dc-new-r1-sts-0";

    private final InMemoryKubernetesClients sides = new InMemoryKubernetesClients();

    @BeforeEach
    void createClusterWithOneOfTwoPods() {
        sides.target.putYaml("""
        kind: K8ssandraCluster
        metadata: {name: orders, namespace: orders}
        spec: {cassandra: {datacenters: [{metadata: {name: dc-new}, size: 2, racks: [{name: r1}, {name: r2}]}]}}
        ---
        kind: CassandraDatacenter
        metadata: {name: dc-new, namespace: orders, creationTimestamp: "2026-01-01T10:00:00Z"}
        spec: {clusterName: orders, size: 2}
        """);
        putPod("r1", "{}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: the cause}]",
                "initContainerStatuses: [{state: {waiting: {reason: ImagePullBackOff, message: the cause}}}]"
            })
    void aPodsStatusIsShownEvenWithoutTheRightToListEvents(String status) {
        sides.target.restrictPermissions(permission -> permission.kind() != ResourceKind.EVENT);
        sides.target.changeResource(ResourceKind.POD, "orders", POD, "status: {" + status + "}");

        assertThat(poll())
                .isInstanceOf(Outcome.Waiting.class)
                .asString()
                .contains(POD, "the cause", "may not list events");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        StatefulSet,           orders-dc-new-r2-sts,               Warning, FailedCreate,         10, true
        StatefulSet,           orders-dc-new-r2-sts,               Warning, FailedCreate,         09, false
        StatefulSet,           orders-dc-new-r1-sts,               Warning, FailedCreate,         10, false
        StatefulSet,           clicks-dc-new-r2-sts,               Warning, FailedCreate,         10, false
        Pod,                   orders-dc-new-r1-sts-0,             Warning, FailedMount,          10, true
        Pod,                   orders-dc-new-r1-sts-0,             Normal,  Pulling,              10, false
        PersistentVolumeClaim, server-data-orders-dc-new-r1-sts-0, Normal,  ExternalProvisioning, 10, true
        """)
    void onlyEventsThatStillApplyAreShown(
            String kind, String name, String type, String reason, String hour, boolean isShown) {
        sides.putInTarget(
                ResourceKind.EVENT,
                "event",
                Map.of(
                        "involvedObject",
                        Map.of("kind", kind, "name", name),
                        "type",
                        type,
                        "reason",
                        reason,
                        "lastTimestamp",
                        "2026-01-01T" + hour + ":00:05Z"));

        assertThat(poll().toString().contains(reason)).isEqualTo(isShown);
    }

    @Test
    void racksThatLandInOneZoneGetNoData() {
        startPodsOn("worker-a", "worker-a");
        assertThat(poll().conditions())
                .singleElement()
                .matches(condition -> condition.hasCode(K8ssandraCode.RACKS_SHARE_ZONE));

        startPodsOn("worker-a", "worker-b");
        assertThat(poll()).isInstanceOf(Outcome.Done.class).asString().contains("{us-east-1a=[r1], us-east-1b=[r2]}");
    }

    @Test
    void racksMayBeTiedToOneZone() {
        startPodsOn("worker-a", "worker-a");
        sides.target.changeResource(
                ResourceKind.K8SSANDRA_CLUSTER,
                "orders",
                "orders",
                "spec: {cassandra: {racks: [{name: r1, zone: us-east-1a}, {name: r2, zone: us-east-1a}]}}");

        assertThat(poll()).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void zonesThatCannotBeReadAreNamedInTheEvidence() {
        startPodsOn("worker-a", "worker-a");
        sides.target.restrictPermissions(permission -> permission.kind() != ResourceKind.NODE);

        assertThat(poll()).isInstanceOf(Outcome.Done.class).asString().contains("may not list nodes");
    }

    private void startPodsOn(String firstNode, String secondNode) {
        putPod("r1", "{nodeName: " + firstNode + "}");
        putPod("r2", "{nodeName: " + secondNode + "}");
        sides.target.changeResource(
                ResourceKind.CASSANDRA_DATACENTER,
                "orders",
                "dc-new",
                "status: {cassandraOperatorProgress: Ready, conditions: [{type: Ready, status: 'True'}]}");
    }

    private void putPod(String rack, String spec) {
        sides.target.putYaml("""
        kind: Pod
        metadata:
          name: orders-dc-new-%s-sts-0
          namespace: orders
          labels: {cassandra.datastax.com/cluster: orders, cassandra.datastax.com/datacenter: dc-new, cassandra.datastax.com/rack: %s}
        spec: %s
        status: {phase: Pending}
        """.formatted(rack, rack, spec));
    }

    private Outcome poll() {
        StepMemory<ApplyClusterHandler.AppliedManifest> memory = new StepMemory<>(Optional.of(
                new ApplyClusterHandler.AppliedManifest(Instant.EPOCH, Optional.empty(), Optional.empty())));
        return new ApplyClusterHandler(sides, FakeRingReader.withMembersIn(2, "dc-new"))
                .advance(
                        new ApplyCluster(
                                Map.of("metadata", Map.of("name", "orders", "namespace", "orders")), List.of()),
                        InMemoryKubernetesClients.stepContext(),
                        memory);
    }
}
