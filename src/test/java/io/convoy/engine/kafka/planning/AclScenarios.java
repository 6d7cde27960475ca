package io.convoy.engine.kafka.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.engine.kafka.acls.AclReader;
import io.convoy.engine.kafka.acls.TopicVisibility;
import io.convoy.engine.kafka.brokers.CheckPartitionsHandler;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.guards.GuardProbe;
import io.convoy.engine.kafka.guards.HiddenTopicsGuard;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.engine.kafka.twoclusters.KafkaClusterPair;
import io.convoy.engine.kafka.twoclusters.LabSteps;
import io.convoy.inventory.applications.ApplicationCatalog;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.KafkaStep.CheckPartitions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Scenarios that run the planners and guards against a real broker with a login that is not a superuser, while ACLs
 * reserve resources for another user.
 */
final class AclScenarios implements AutoCloseable {

    private static final String HIDDEN_TOPIC = "hr.salaries";
    private static final String CONVOY_PRINCIPAL = "User:CN=lab";
    private static final String OWNER_PRINCIPAL = "User:hr";

    private final KafkaRig rig;
    private final Admin admin = KafkaClusterPair.createAdmin(KafkaClusterPair.SOURCE);

    AclScenarios(KafkaRig rig) {
        this.rig = rig;
    }

    static KafkaRig rigWithOrdinaryLogin() {
        return new KafkaRig(KafkaClusterPair.SOURCE, KafkaClusterPair.DESTINATION)
                .withAccess(
                        KafkaClusterPair.LISTENERS.mutualTlsAccess(
                                Optional.of(SecuredListeners.storeReference("client.p12", "store"))),
                        Optional.empty())
                .withTargetSettings(KafkaClusterPair.targetSettings(KafkaClusterPair.AUTHORIZER));
    }

    void hideTopic() throws Exception {
        ChangePlan plan = SharedClusterPlanBuilder.build("lab", rig.readMigration());
        KafkaClusterPair.createTopic(HIDDEN_TOPIC, 2, Map.of());
        ResourcePattern prefix = new ResourcePattern(ResourceType.TOPIC, "hr.", PatternType.PREFIXED);
        grantPermission(OWNER_PRINCIPAL, AclOperation.ALL, prefix);
        awaitAssertion(() -> assertThat(readVisibility(Set.of()).hidden()).containsExactly(HIDDEN_TOPIC));
        assertThat(rig.readView().hasTopic(HIDDEN_TOPIC)).as("Kafka lists it").isFalse();

        for (SnapshotPlanner planner : planners()) {
            assertThat(listBlockers(planner))
                    .as(planner.strategy())
                    .anyMatch(message -> message.contains("may not describe: " + HIDDEN_TOPIC));
        }
        LabSteps steps = new LabSteps(plan, rig.cluster());
        assertThat(rig.pollUntil(
                                new CheckPartitionsHandler(rig.connections(), new KafkaRig.InMemoryDecisions()),
                                steps.findStep("check-partitions", CheckPartitions.class),
                                outcome -> true)
                        .toString())
                .contains("Blocked", HIDDEN_TOPIC);
        assertThat(checkGuard(plan, "retire-dc_from", Direction.FORWARD)).containsExactly("topic:" + HIDDEN_TOPIC);
        assertThat(checkGuard(plan, "leave-dc_from", Direction.FORWARD)).containsExactly("topic:" + HIDDEN_TOPIC);
        assertThat(checkGuard(plan, "provision-dc_to", Direction.BACK))
                .as("brokers that are down may hold such topics")
                .containsExactly("hidden-topics:hr.*");

        grantPermission(CONVOY_PRINCIPAL, AclOperation.ALL, prefix);
        awaitAssertion(() -> assertThat(checkGuard(plan, "retire-dc_from", Direction.FORWARD))
                .isEmpty());
        assertThat(checkGuard(plan, "provision-dc_to", Direction.BACK)).isEmpty();
        assertThat(readVisibility(Set.of("hr.deleted")).hidden())
                .as("the directory of a deleted topic")
                .isEmpty();
        admin.deleteTopics(List.of(HIDDEN_TOPIC)).all().get();
    }

    void withholdPermissions() throws Exception {
        ResourcePattern topic = new ResourcePattern(ResourceType.TOPIC, "payments", PatternType.LITERAL);
        ResourcePattern cluster = new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL);
        for (ResourcePattern resource : List.of(topic, cluster)) {
            grantPermission(CONVOY_PRINCIPAL, AclOperation.DESCRIBE, resource);
            grantPermission(CONVOY_PRINCIPAL, AclOperation.DESCRIBE_CONFIGS, resource);
        }
        awaitAssertion(() -> assertThat(listBlockers(planners().get(0)))
                .anyMatch(message -> message.contains("lacks ALTER on the cluster"))
                .anyMatch(message -> message.contains("lacks READ on topics payments")));
        assertThat(listBlockers(planners().get(1)))
                .singleElement()
                .asString()
                .contains("lacks READ on topics payments");

        admin.alterConsumerGroupOffsets("payroll", Map.of(new TopicPartition("payments", 0), new OffsetAndMetadata(0)))
                .all()
                .get();
        grantPermission(
                OWNER_PRINCIPAL,
                AclOperation.READ,
                new ResourcePattern(ResourceType.GROUP, "payroll", PatternType.LITERAL));
        awaitAssertion(() -> assertThat(listBlockers(planners().get(2)))
                .anyMatch(message -> message.contains("does not allow describing group payroll")));
    }

    private List<SnapshotPlanner> planners() {
        PlanningSnapshotReader snapshotReader =
                PlanningSnapshotReader.forTwoClusters(rig.connections(), Clock.systemUTC());
        return List.of(
                new SharedClusterPlanner(
                        rig.connections(),
                        name -> Optional.empty(),
                        new KafkaRig.InMemoryDecisions(),
                        Clock.systemUTC()),
                TwoClusterPlanner.forDrainOut(snapshotReader, ApplicationCatalog.NONE),
                TwoClusterPlanner.forMirrorMaker(snapshotReader, ApplicationCatalog.NONE));
    }

    private List<String> listBlockers(SnapshotPlanner planner) {
        return planner.createPlan("lab", rig.cluster()).findings().stream()
                .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .map(Finding::message)
                .toList();
    }

    private TopicVisibility readVisibility(Set<String> suspects) {
        return rig.connections()
                .getCluster(rig.cluster())
                .withAdmin(AclReader::new)
                .readVisibility(List.of(1), suspects);
    }

    private List<String> checkGuard(ChangePlan plan, String stepName, Direction direction) {
        return new GuardProbe(plan, rig.cluster(), JsonNotes.empty(), new HiddenTopicsGuard(rig.connections()))
                .listObjections(stepName, direction);
    }

    private void grantPermission(String principal, AclOperation operation, ResourcePattern resource) throws Exception {
        admin.createAcls(List.of(new AclBinding(
                        resource, new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW))))
                .all()
                .get();
    }

    private static void awaitAssertion(Runnable assertion) {
        await().atMost(Duration.ofMinutes(1))
                .ignoreException(UnreachableKafkaException.class)
                .untilAsserted(assertion::run);
    }

    @Override
    public void close() throws ExecutionException {
        try (admin) {
            admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
            await().atMost(Duration.ofMinutes(1)).until(() -> admin.describeAcls(AclBindingFilter.ANY)
                    .values()
                    .get()
                    .isEmpty());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
