package io.convoy.engine.kafka.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.NonConsumerGroup;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.twoclusters.AwaitTargetConsumersHandler.Subscriptions;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration.SourceState;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.document.PlanMarkdown;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.plan.model.TwoClusterStep.ReadThere;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Planning of moves between two clusters, and what their steps compare. */
public class TwoClustersTest {

    private static final PartitionId FIRST = new PartitionId("payments", 0);
    private static final PartitionId SECOND = new PartitionId("payments", 1);

    @Test
    void missingTopicsAreCreatedBareAndThenConfigured() {
        TopicDefinition wanted =
                new TopicDefinition("payments", 6, 3, Map.of("retention.ms", "5", "min.insync.replicas", "2"));
        TopicDefinition found =
                new TopicDefinition("payments", 4, 3, Map.of("retention.ms", "7", "min.insync.replicas", "2"));

        assertThat(TopicDiff.of(List.of(wanted), List.of(), 3).toCreate()).containsExactly(wanted);
        TopicDiff copy = TopicDiff.of(List.of(wanted), List.of(found), 3);
        assertThat(copy.toGrow()).containsExactly(Map.entry("payments", 6));
        assertThat(copy.toConfigure()).containsExactly(Map.entry("payments", Map.of("retention.ms", "5")));
        assertThat(TopicDiff.of(List.of(wanted), List.of(wanted), 3).isDone()).isTrue();
    }

    @Test
    void replicasAndMinInSyncReplicasAreLimitedByTheBrokerCount() {
        TopicDefinition wanted = new TopicDefinition("payments", 6, 3, Map.of("min.insync.replicas", "2"));

        assertThat(wanted.limitToBrokers(1))
                .isEqualTo(new TopicDefinition("payments", 6, 1, Map.of("min.insync.replicas", "1")));
        assertThat(wanted.limitToBrokers(2))
                .isEqualTo(new TopicDefinition("payments", 6, 2, Map.of("min.insync.replicas", "2")));
    }

    @Test
    void aTopicWithTooManyPartitionsIsAConflictAndAnUnknownKeyIsReported() {
        TopicDefinition wanted =
                new TopicDefinition("payments", 2, 1, Map.of("message.format.version", "2.8", "a", "1"));
        TopicDefinition found = new TopicDefinition("payments", 3, 1, Map.of("a", "1"));

        TopicDiff copy = TopicDiff.of(List.of(wanted), List.of(found), 1);

        assertThat(copy.conflicts()).containsExactly("payments has 3 partitions there and 2 in the source");
        assertThat(copy.unsupportedKeys()).containsExactly("message.format.version");
        assertThat(copy.toConfigure()).isEmpty();
    }

    @Test
    void copiesKeepTheirTimestampsAndAnOldLimitBecomesTheCurrentOnes() {
        TopicDefinition topic = new TopicDefinition(
                "payments",
                1,
                1,
                Map.of("message.timestamp.type", "LogAppendTime", "message.timestamp.difference.max.ms", "5"));
        Map<String, String> forCopies =
                Map.of("message.timestamp.type", "CreateTime", "message.timestamp.before.max.ms", "9");

        List<TopicDefinition> wanted = TopicDiff.listDesiredTopics(
                List.of(topic), new MakeTopics("old", "new", Optional.of(forCopies), Optional.of("old.")));

        assertThat(wanted).extracting(TopicDefinition::name).containsExactly("payments", "old.payments");
        assertThat(wanted.get(0).settings())
                .isEqualTo(Map.of(
                        "message.timestamp.type",
                        "LogAppendTime",
                        "message.timestamp.before.max.ms",
                        "5",
                        "message.timestamp.after.max.ms",
                        "5"));
        assertThat(wanted.get(1).settings()).containsAllEntriesOf(forCopies);
    }

    @Test
    void aGroupIsNotExpectedOnATopicOfWhichItHasOnlyStaleOffsets() {
        GroupState stopped = new GroupState("app", 0, Set.of(), Map.of(FIRST, 1L, new PartitionId("left", 0), 1L));
        GroupState reading = new GroupState("app", 1, Set.of(FIRST), Map.of());
        ReadThere step = new ReadThere("old", "new", "", List.of("app"));
        RunNotes notes = JsonNotes.empty();
        assertThat(AwaitTargetConsumersHandler.findGroupProblems(
                        step, List.of(stopped), List.of(reading), Subscriptions.find(notes)))
                .containsEntry("app", "does not read left");

        Subscriptions.recordAssignments(List.of(reading), notes);
        Subscriptions.recordAssignments(List.of(stopped), notes);

        assertThat(AwaitTargetConsumersHandler.findGroupProblems(
                        step, List.of(stopped), List.of(reading), Subscriptions.find(notes)))
                .isEmpty();
    }

    @Test
    void aPartitionThatAGroupNeverReadCountsAsFullyUnread() {
        GroupState group = new GroupState("app", 0, Set.of(), Map.of(FIRST, 3L));
        ConsumptionSnapshot view = new ConsumptionSnapshot(
                Map.of(
                        FIRST,
                        new LogSpan(5, 9),
                        SECOND,
                        new LogSpan(1, 2),
                        new PartitionId("other", 0),
                        new LogSpan(0, 1)),
                List.of(group));

        assertThat(view.findUnreadPartitions(group)).containsExactlyInAnyOrderEntriesOf(Map.of(FIRST, 5L, SECOND, 1L));
        assertThat(view.findPartitionsWithoutGroup()).containsExactly(new PartitionId("other", 0));
    }

    @Test
    void aGroupMustReadTheSameTopicsInTheDestination() {
        GroupState here = new GroupState("app", 2, Set.of(FIRST, new PartitionId("other", 0)), Map.of());
        GroupState idle = new GroupState("idle", 0, Set.of(), Map.of(FIRST, 1L));

        assertThat(GroupCoverage.compare(List.of(here, idle), List.of()))
                .isEqualTo(new GroupCoverage(List.of(), Map.of("app", "no live member there"), List.of("idle")));
        assertThat(GroupCoverage.compare(List.of(here), List.of(new GroupState("app", 1, Set.of(FIRST), Map.of())))
                        .problemsByGroup())
                .containsExactly(Map.entry("app", "does not read other there"));
        assertThat(GroupCoverage.compare(List.of(here), List.of(here)).problemsByGroup())
                .isEmpty();
    }

    @Test
    void remainingReadersAreNamedForEveryGroupType() {
        GroupState reading = new GroupState("app", 2, Set.of(FIRST), Map.of());
        GroupState idle = new GroupState("idle", 0, Set.of(), Map.of(FIRST, 1L));
        NonConsumerGroup sharing = new NonConsumerGroup("mails", NonConsumerGroup.GroupKind.SHARE, true);
        NonConsumerGroup gone = new NonConsumerGroup("totals", NonConsumerGroup.GroupKind.STREAMS, false);

        assertThat(LeaveGroupsHandler.describeActiveGroups(List.of(idle, reading), List.of(sharing, gone)))
                .containsOnlyKeys("app", "mails");
        assertThat(LeaveGroupsHandler.describeActiveGroups(List.of(idle), List.of(gone)))
                .isEmpty();
    }

    @Test
    void threeControllersInDifferentRacksBootstrapTheCluster() {
        ChangePlan plan = DrainOutPlanBuilder.build("demo-kafka", move());

        ProvisionNodes step = (ProvisionNodes) plan.steps().get(1).apply();
        assertThat(step.nodes())
                .extracting(PlannedNode::number)
                .containsExactly(Optional.of(1), Optional.of(2), Optional.of(3));
        assertThat(step.settings().get("controller.quorum.bootstrap.servers"))
                .isEqualTo("127.21.2.1:9093,127.21.2.2:9093,127.21.2.3:9093");
        assertThat(step.settings().get("cluster.id")).isNotEqualTo("cluster");
        assertThat(plan).isEqualTo(DrainOutPlanBuilder.build("demo-kafka", move()));
    }

    @Test
    void everyChangeBeforeThePointOfNoReturnHasAnUndo() {
        assertThat(DrainOutPlanBuilder.build("demo-kafka", move()).steps().stream()
                        .takeWhile(step -> !(step.apply() instanceof PointOfNoReturn)))
                .filteredOn(step -> step.undo().step().isEmpty())
                .extracting(step -> step.apply().tag())
                .containsExactly(
                        "join-networks",
                        "found-cluster",
                        "copy-access",
                        "make-topics",
                        "await-quiet",
                        "await-writes",
                        "drain-topics",
                        "measure-offsets");
    }

    @Test
    void aPlanSaysThatOrderAcrossTheSwitchIsNotKept() {
        ChangePlan plan = DrainOutPlanBuilder.build("demo-kafka", move());

        assertThat(plan.isBlocked()).isFalse();
        assertThat(plan.summary()).contains("not across it");
        assertThat(PlanMarkdown.render(plan)).contains("Order across the switch is not kept");
    }

    @Test
    void kafkasInternalTopicsAreSkippedAndLookalikesAreReported() {
        assertThat(List.of("orders.replica", "billing.internal", "connect-offsets", "_schemas"))
                .allMatch(InternalTopics::isUserTopic);
        assertThat(List.of(
                        "__consumer_offsets",
                        "mm2-configs.old.internal",
                        "a.checkpoints.internal",
                        "__strimzi_store_topic",
                        "strimzi.cruisecontrol.metrics"))
                .noneMatch(InternalTopics::isUserTopic)
                .noneMatch(InternalTopics::isPossiblyUserTopic);
        assertThat(List.of("heartbeats", "__orders", ".orders"))
                .noneMatch(InternalTopics::isUserTopic)
                .allMatch(InternalTopics::isPossiblyUserTopic);
    }

    @Test
    void thePlanListsSkippedTopicsAndTopicsThatBelongToTools() {
        SourceState seen = move().sourceState().orElseThrow();
        List<PartitionState> partitions = new ArrayList<>(seen.view().partitions());
        PartitionState any = partitions.get(0);
        partitions.add(new PartitionState(new PartitionId("heartbeats", 0), any.replicas(), any.size(), 1));
        KafkaView view = new KafkaView("source", seen.view().brokers(), partitions);
        TopicDefinition offsets = new TopicDefinition("connect-offsets", 25, 3, Map.of("cleanup.policy", "compact"));
        ChangePlan plan = MirrorMakerPlanBuilder.build(
                "fleet",
                new TwoClusterMigration(
                        move().nodes(), Optional.of(new SourceState(view, List.of(offsets), seen.consumption()))));

        assertThat(plan.findings())
                .extracting(Finding::message)
                .anyMatch(message -> message.endsWith("Kafka's and MirrorMaker's own: heartbeats."))
                .anyMatch(message -> message.endsWith("keep their own state in these topics: connect-offsets."));
    }

    @Test
    void aTopicThatMirrorMakerWouldRenameBlocksOnlyItsPlan() {
        SourceState seen = move().sourceState().orElseThrow();
        List<TopicDefinition> topics = List.of(
                new TopicDefinition("device-heartbeats", 1, 3, Map.of()),
                new TopicDefinition("heartbeats-v2", 1, 3, Map.of()));
        TwoClusterMigration migration = new TwoClusterMigration(
                move().nodes(), Optional.of(new SourceState(seen.view(), topics, seen.consumption())));

        assertThat(MirrorMakerPlanBuilder.build("fleet", migration).findings())
                .filteredOn(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .extracting(Finding::message)
                .anyMatch(message -> message.endsWith(": device-heartbeats."));
        assertThat(DrainOutPlanBuilder.build("fleet", migration).findings())
                .extracting(Finding::subject)
                .doesNotContain("topic names");
    }

    @Test
    void mirrorMakerWarnsOfStreamsStateAndOfASourceWithoutTopicIds() {
        SourceState seen = move().sourceState().orElseThrow();
        Cluster old = PaymentsClusterFixture.clusterOfVersion("2.7.2");
        List<TopicDefinition> topics = List.of(new TopicDefinition("counts-changelog", 1, 3, Map.of()));
        TwoClusterMigration migration = new TwoClusterMigration(
                MigrationNodes.of(old), Optional.of(new SourceState(seen.view(), topics, seen.consumption())));

        assertThat(MirrorMakerPlanBuilder.build("fleet", migration).findings())
                .extracting(Finding::subject)
                .contains("Kafka Streams", "topic ids");
        assertThat(MirrorMakerPlanBuilder.build("fleet", move()).findings())
                .extracting(Finding::subject)
                .doesNotContain("Kafka Streams", "topic ids");
    }

    @Test
    void thePlanForAnUnreadableClusterIsABlockedSketch() {
        ChangePlan plan =
                DrainOutPlanBuilder.build("demo-kafka", new TwoClusterMigration(move().nodes(), Optional.empty()));

        assertThat(plan.findings())
                .filteredOn(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .extracting(Finding::subject)
                .containsExactly("cluster");
    }

    public static TwoClusterMigration move() {
        KafkaView view = PaymentsClusterFixture.healthy().observed().orElseThrow();
        return new TwoClusterMigration(
                MigrationNodes.of(PaymentsClusterFixture.cluster()),
                Optional.of(new TwoClusterMigration.SourceState(
                        view,
                        List.of(new TopicDefinition("payments", 2, 3, Map.of("cleanup.policy", "delete"))),
                        new ConsumptionSnapshot(
                                Map.of(FIRST, new LogSpan(0, 9), SECOND, new LogSpan(0, 9)),
                                List.of(new GroupState("app", 1, Set.of(FIRST, SECOND), Map.of(FIRST, 4L)))))));
    }
}
