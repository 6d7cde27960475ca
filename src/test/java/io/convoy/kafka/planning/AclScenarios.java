package io.convoy.kafka.planning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.execution.run.RunState.Direction;
import io.convoy.execution.store.JsonNotes;
import io.convoy.kafka.acls.AclReader;
import io.convoy.kafka.acls.TopicVisibility;
import io.convoy.kafka.brokers.CheckPartitionsHandler;
import io.convoy.kafka.client.KafkaRig;
import io.convoy.kafka.client.UnreachableKafkaException;
import io.convoy.kafka.guards.GuardProbe;
import io.convoy.kafka.guards.HiddenTopicsGuard;
import io.convoy.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.kafka.twoclusters.LabSteps;
import io.convoy.kafka.twoclusters.TestPair;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.KafkaStep.CheckPartitions;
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

    private static final String HIDDEN = "hr.salaries";
    private static final String CONVOY = "User:CN=lab";
    private static final String OWNER = "User:hr";

    private final KafkaRig rig;
    private final Admin admin = TestPair.admin(TestPair.SOURCE);

    AclScenarios(KafkaRig rig) {
        this.rig = rig;
    }

    static KafkaRig rigWithOrdinaryLogin() {
        return new KafkaRig(TestPair.SOURCE, TestPair.DESTINATION)
                .reachedBy(
                        TestPair.LISTENERS.mutual(Optional.of(SecuredListeners.store("client.p12", "store"))),
                        Optional.empty())
                .withTargetSettings(TestPair.targetSettings(TestPair.AUTHORIZER));
    }

    void hideTopic() throws Exception {
        ChangePlan plan = SharedClusterPlanBuilder.build("lab", rig.move());
        TestPair.createTopic(HIDDEN, 2, Map.of());
        ResourcePattern prefix = new ResourcePattern(ResourceType.TOPIC, "hr.", PatternType.PREFIXED);
        allow(OWNER, AclOperation.ALL, prefix);
        eventually(() -> assertThat(readVisibility(Set.of()).hidden()).containsExactly(HIDDEN));
        assertThat(rig.look().hasTopic(HIDDEN)).as("Kafka lists it").isFalse();

        for (SnapshotPlanner planner : planners()) {
            assertThat(listBlockers(planner))
                    .as(planner.strategy())
                    .anyMatch(message -> message.contains("may not describe: " + HIDDEN));
        }
        LabSteps steps = new LabSteps(plan, rig.cluster());
        assertThat(rig.until(
                                new CheckPartitionsHandler(rig.links()),
                                steps.apply("check-partitions", CheckPartitions.class),
                                any -> true)
                        .toString())
                .contains("Blocked", HIDDEN);
        assertThat(checkGuard(plan, "retire-dc_from", Direction.FORWARD)).containsExactly("topic:" + HIDDEN);
        assertThat(checkGuard(plan, "leave-dc_from", Direction.FORWARD)).containsExactly("topic:" + HIDDEN);
        assertThat(checkGuard(plan, "provision-dc_to", Direction.BACK))
                .as("brokers that are down may hold such topics")
                .containsExactly("hidden-topics:hr.*");

        allow(CONVOY, AclOperation.ALL, prefix);
        eventually(() -> assertThat(checkGuard(plan, "retire-dc_from", Direction.FORWARD))
                .isEmpty());
        assertThat(checkGuard(plan, "provision-dc_to", Direction.BACK)).isEmpty();
        assertThat(readVisibility(Set.of("hr.deleted")).hidden())
                .as("the directory of a deleted topic")
                .isEmpty();
        admin.deleteTopics(List.of(HIDDEN)).all().get();
    }

    void withholdRights() throws Exception {
        ResourcePattern topic = new ResourcePattern(ResourceType.TOPIC, "payments", PatternType.LITERAL);
        ResourcePattern cluster = new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL);
        for (ResourcePattern resource : List.of(topic, cluster)) {
            allow(CONVOY, AclOperation.DESCRIBE, resource);
            allow(CONVOY, AclOperation.DESCRIBE_CONFIGS, resource);
        }
        eventually(() -> assertThat(listBlockers(planners().get(0)))
                .anyMatch(message -> message.contains("lacks ALTER on the cluster"))
                .anyMatch(message -> message.contains("lacks READ on topics payments")));
        assertThat(listBlockers(planners().get(1)))
                .singleElement()
                .asString()
                .contains("lacks READ on topics payments");

        admin.alterConsumerGroupOffsets("payroll", Map.of(new TopicPartition("payments", 0), new OffsetAndMetadata(0)))
                .all()
                .get();
        allow(OWNER, AclOperation.READ, new ResourcePattern(ResourceType.GROUP, "payroll", PatternType.LITERAL));
        eventually(() -> assertThat(listBlockers(planners().get(2)))
                .anyMatch(message -> message.contains("does not allow describing group payroll")));
    }

    private List<SnapshotPlanner> planners() {
        PlanningSnapshotReader survey = PlanningSnapshotReader.forTwoClusters(rig.links());
        return List.of(
                new SharedClusterPlanner(rig.links(), Clock.systemUTC()),
                TwoClusterPlanner.forDrainOut(survey),
                TwoClusterPlanner.forMirrorMaker(survey));
    }

    private List<String> listBlockers(SnapshotPlanner planner) {
        return planner.createPlan("lab", rig.cluster()).findings().stream()
                .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .map(Finding::message)
                .toList();
    }

    private TopicVisibility readVisibility(Set<String> suspects) {
        return rig.links().getCluster(rig.cluster()).withAdmin(AclReader::new).readVisibility(List.of(1), suspects);
    }

    private List<String> checkGuard(ChangePlan plan, String word, Direction direction) {
        return new GuardProbe(plan, rig.cluster(), JsonNotes.empty(), new HiddenTopicsGuard(rig.links()))
                .listObjections(word, direction);
    }

    private void allow(String principal, AclOperation operation, ResourcePattern resource) throws Exception {
        admin.createAcls(List.of(new AclBinding(
                        resource, new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW))))
                .all()
                .get();
    }

    private static void eventually(Runnable assertion) {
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
