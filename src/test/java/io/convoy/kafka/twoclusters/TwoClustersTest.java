package io.convoy.kafka.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.execution.notes.RunNotes;
import io.convoy.execution.store.JsonNotes;
import io.convoy.kafka.model.GroupState;
import io.convoy.kafka.model.InternalTopics;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.LogSpan;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.kafka.model.OtherGroup;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.model.PaymentsView;
import io.convoy.kafka.model.ReadingView;
import io.convoy.kafka.model.TopicShape;
import io.convoy.kafka.planning.DrainOutPlan;
import io.convoy.kafka.planning.MirrorMakerPlan;
import io.convoy.kafka.twoclusters.ReadThereHandler.Subscriptions;
import io.convoy.kafka.twoclusters.TwoClusterMigration.Seen;
import io.convoy.plan.form.PlanMarkdown;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.PlannedNode;
import io.convoy.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.plan.model.TwoClusterStep.ReadThere;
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
    void whatIsMissingIsMadeBareAndConfiguredThen() {
        TopicShape wanted = new TopicShape("payments", 6, 3, Map.of("retention.ms", "5", "min.insync.replicas", "2"));
        TopicShape found = new TopicShape("payments", 4, 3, Map.of("retention.ms", "7", "min.insync.replicas", "2"));

        assertThat(TopicCopy.of(List.of(wanted), List.of(), 3).create()).containsExactly(wanted);
        TopicCopy copy = TopicCopy.of(List.of(wanted), List.of(found), 3);
        assertThat(copy.grow()).containsExactly(Map.entry("payments", 6));
        assertThat(copy.configure()).containsExactly(Map.entry("payments", Map.of("retention.ms", "5")));
        assertThat(TopicCopy.of(List.of(wanted), List.of(wanted), 3).isDone()).isTrue();
    }

    @Test
    void replicasAndWhatMustBeInSyncAreBoundedByTheBrokers() {
        TopicShape wanted = new TopicShape("payments", 6, 3, Map.of("min.insync.replicas", "2"));

        assertThat(wanted.within(1)).isEqualTo(new TopicShape("payments", 6, 1, Map.of("min.insync.replicas", "1")));
        assertThat(wanted.within(2)).isEqualTo(new TopicShape("payments", 6, 2, Map.of("min.insync.replicas", "2")));
    }

    @Test
    void aTopicWithTooManyPartitionsIsAConflictAndAnUnknownKeyIsTold() {
        TopicShape wanted = new TopicShape("payments", 2, 1, Map.of("message.format.version", "2.8", "a", "1"));
        TopicShape found = new TopicShape("payments", 3, 1, Map.of("a", "1"));

        TopicCopy copy = TopicCopy.of(List.of(wanted), List.of(found), 1);

        assertThat(copy.conflicts()).containsExactly("payments has 3 partitions there and 2 in the source");
        assertThat(copy.unknown()).containsExactly("message.format.version");
        assertThat(copy.configure()).isEmpty();
    }

    @Test
    void copiesKeepTheirTimestampsAndAnOldLimitBecomesTheCurrentOnes() {
        TopicShape topic = new TopicShape(
                "payments",
                1,
                1,
                Map.of("message.timestamp.type", "LogAppendTime", "message.timestamp.difference.max.ms", "5"));
        Map<String, String> forCopies =
                Map.of("message.timestamp.type", "CreateTime", "message.timestamp.before.max.ms", "9");

        List<TopicShape> wanted = TopicCopy.listWanted(
                List.of(topic), new MakeTopics("old", "new", Optional.of(forCopies), Optional.of("old.")));

        assertThat(wanted).extracting(TopicShape::name).containsExactly("payments", "old.payments");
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
        assertThat(ReadThereHandler.findLacks(step, List.of(stopped), List.of(reading), Subscriptions.find(notes)))
                .containsEntry("app", "does not read left");

        Subscriptions.add(List.of(reading), notes);
        Subscriptions.add(List.of(stopped), notes);

        assertThat(ReadThereHandler.findLacks(step, List.of(stopped), List.of(reading), Subscriptions.find(notes)))
                .isEmpty();
    }

    @Test
    void aGroupHasAllToReadOfAPartitionOfItsTopicsThatItNeverRead() {
        GroupState group = new GroupState("app", 0, Set.of(), Map.of(FIRST, 3L));
        ReadingView view = new ReadingView(
                Map.of(
                        FIRST,
                        new LogSpan(5, 9),
                        SECOND,
                        new LogSpan(1, 2),
                        new PartitionId("other", 0),
                        new LogSpan(0, 1)),
                List.of(group));

        assertThat(view.unread(group)).containsExactlyInAnyOrderEntriesOf(Map.of(FIRST, 5L, SECOND, 1L));
        assertThat(view.unclaimed()).containsExactly(new PartitionId("other", 0));
    }

    @Test
    void whoReadsHereReadsTheSameTopicsThere() {
        GroupState here = new GroupState("app", 2, Set.of(FIRST, new PartitionId("other", 0)), Map.of());
        GroupState idle = new GroupState("idle", 0, Set.of(), Map.of(FIRST, 1L));

        assertThat(Readers.compare(List.of(here, idle), List.of()))
                .isEqualTo(new Readers(List.of(), Map.of("app", "no live member there"), List.of("idle")));
        assertThat(Readers.compare(List.of(here), List.of(new GroupState("app", 1, Set.of(FIRST), Map.of())))
                        .missing())
                .containsExactly(Map.entry("app", "does not read other there"));
        assertThat(Readers.compare(List.of(here), List.of(here)).missing()).isEmpty();
    }

    @Test
    void whoReadsStillIsNamedWhateverKindOfGroupItIs() {
        GroupState reading = new GroupState("app", 2, Set.of(FIRST), Map.of());
        GroupState idle = new GroupState("idle", 0, Set.of(), Map.of(FIRST, 1L));
        OtherGroup sharing = new OtherGroup("mails", OtherGroup.Kind.SHARE, true);
        OtherGroup gone = new OtherGroup("totals", OtherGroup.Kind.STREAMS, false);

        assertThat(LeaveGroupsHandler.atWork(List.of(idle, reading), List.of(sharing, gone)))
                .containsOnlyKeys("app", "mails");
        assertThat(LeaveGroupsHandler.atWork(List.of(idle), List.of(gone))).isEmpty();
    }

    @Test
    void threeControllersInDifferentRacksFoundTheCluster() {
        ChangePlan plan = DrainOutPlan.of("demo-kafka", move());

        ProvisionNodes step = (ProvisionNodes) plan.steps().get(0).apply();
        assertThat(step.nodes())
                .extracting(PlannedNode::number)
                .containsExactly(Optional.of(1), Optional.of(2), Optional.of(3));
        assertThat(step.settings().get("controller.quorum.bootstrap.servers"))
                .isEqualTo("127.21.2.1:9093,127.21.2.2:9093,127.21.2.3:9093");
        assertThat(step.settings().get("cluster.id")).isNotEqualTo("cluster");
        assertThat(plan).isEqualTo(DrainOutPlan.of("demo-kafka", move()));
    }

    @Test
    void whatChangesSomethingBeforeThePointOfNoReturnCanBeTakenBack() {
        assertThat(DrainOutPlan.of("demo-kafka", move()).steps().stream()
                        .takeWhile(step -> !(step.apply() instanceof PointOfNoReturn)))
                .filteredOn(step -> step.undo().step().isEmpty())
                .extracting(step -> step.apply().tag())
                .containsExactly(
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
        ChangePlan plan = DrainOutPlan.of("demo-kafka", move());

        assertThat(plan.isBlocked()).isFalse();
        assertThat(plan.summary()).contains("not across it");
        assertThat(PlanMarkdown.render(plan)).contains("Order across the switch is not kept");
    }

    @Test
    void whatBelongsToKafkaItselfIsLeftAndWhatOnlyHasSuchANameIsTold() {
        assertThat(List.of("orders.replica", "billing.internal", "connect-offsets", "_schemas"))
                .allMatch(InternalTopics::isNone);
        assertThat(List.of(
                        "__consumer_offsets",
                        "mm2-configs.old.internal",
                        "a.checkpoints.internal",
                        "__strimzi_store_topic",
                        "strimzi.cruisecontrol.metrics"))
                .noneMatch(InternalTopics::isNone)
                .noneMatch(InternalTopics::isDoubtful);
        assertThat(List.of("heartbeats", "__orders", ".orders"))
                .noneMatch(InternalTopics::isNone)
                .allMatch(InternalTopics::isDoubtful);
    }

    @Test
    void aReviewerIsToldWhatStaysAndWhichTopicsBelongToTools() {
        Seen seen = move().seen().orElseThrow();
        List<PartitionState> partitions = new ArrayList<>(seen.view().partitions());
        PartitionState any = partitions.get(0);
        partitions.add(new PartitionState(new PartitionId("heartbeats", 0), any.replicas(), any.size(), 1));
        KafkaView view = new KafkaView("source", seen.view().brokers(), partitions);
        TopicShape offsets = new TopicShape("connect-offsets", 25, 3, Map.of("cleanup.policy", "compact"));
        ChangePlan plan = MirrorMakerPlan.of(
                "fleet",
                new TwoClusterMigration(move().nodes(), Optional.of(new Seen(view, List.of(offsets), seen.reading()))));

        assertThat(plan.findings())
                .extracting(Finding::message)
                .anyMatch(message -> message.endsWith("Kafka's and MirrorMaker's own: heartbeats."))
                .anyMatch(message -> message.endsWith("keep their own state in these topics: connect-offsets."));
    }

    @Test
    void aClusterThatNobodyCouldLookAtIsABlockedSketch() {
        ChangePlan plan = DrainOutPlan.of("demo-kafka", new TwoClusterMigration(move().nodes(), Optional.empty()));

        assertThat(plan.findings())
                .filteredOn(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .extracting(Finding::subject)
                .containsExactly("cluster");
    }

    public static TwoClusterMigration move() {
        KafkaView view = PaymentsView.healthy().observed().orElseThrow();
        return new TwoClusterMigration(
                MovingNodes.of(PaymentsView.cluster()),
                Optional.of(new TwoClusterMigration.Seen(
                        view,
                        List.of(new TopicShape("payments", 2, 3, Map.of("cleanup.policy", "delete"))),
                        new ReadingView(
                                Map.of(FIRST, new LogSpan(0, 9), SECOND, new LogSpan(0, 9)),
                                List.of(new GroupState("app", 1, Set.of(FIRST, SECOND), Map.of(FIRST, 4L)))))));
    }
}
