package io.convoy.engine.kafka.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.ReadFaults;
import io.convoy.engine.kafka.connection.FakeKafka;
import io.convoy.engine.kafka.connection.FakeKafkaConnections;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.guards.PlanPosition;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingAlignmentTest {

    private static final String RETENTION = "retention.ms";
    private static final String SIZE = "max.message.bytes";
    private static final ChangePlan MIRROR = MirrorMakerPlanBuilder.build("fleet", TwoClustersTest.move());
    private static final ChangePlan DRAIN = DrainOutPlanBuilder.build("fleet", TwoClustersTest.move());

    private final FakeKafka source = new FakeKafka();
    private final FakeKafka destination = new FakeKafka();
    private final FakeKafka.Topic original = source.addTopic("payments", 5, 1);
    private final FakeKafka.Topic copy = destination.addTopic("payments", 5, 1);
    private final KafkaConnections connections =
            FakeKafkaConnections.forTwoClusters(source, destination, ReadFaults.none());
    private final TopicsProof proof = new TopicsProof(connections);
    private final RunNotes notes = JsonNotes.empty();

    @ParameterizedTest
    @CsvSource({
        "retention.ms, -1, 1000",
        "retention.bytes, 2000, 1000",
        "local.retention.ms, -2, 1000",
        "local.retention.bytes, -2, 0",
        "delete.retention.ms, 86400000, 0",
        "min.compaction.lag.ms, 1000, 0",
        "max.compaction.lag.ms, 9223372036854775807, 1000",
        "min.cleanable.dirty.ratio, 0.5, 0.01",
        "cleanup.policy, compact, 'compact,delete'",
        "cleanup.policy, delete, compact",
        "remote.storage.enable, true, false",
        "remote.log.delete.on.disable, false, true"
    })
    void aSettingThatDeletesRecordsIsAnObjectionAndIsNotCopied(String key, String inDestination, String inSource) {
        set(key, inDestination, inSource);

        Outcome outcome = poll(MIRROR, "set-timestamp-type");

        assertThat(copy.settings).containsEntry(key, inDestination);
        assertThat(StepObjections.listIn(outcome))
                .extracting(StepObjection::name)
                .containsExactly("retention:payments");
        assertThat(at(MIRROR, "stop-consumers").listObjections(proof)).containsExactly("retention:payments");
    }

    @ParameterizedTest
    @CsvSource({"retention.ms, 1000", "retention.bytes, 1"})
    void aLimitThatWasCopiedDuringAPurgeIsAnObjectionUntilThePurgeEnds(String key, String limit) {
        set(key, limit, limit);
        assertThat(at(DRAIN, "consumers-read-both").listObjections(proof)).containsExactly("retention:payments");

        original.settings.put(key, "-1");
        assertThat(at(DRAIN, "consumers-read-both").check(proof)).containsInstanceOf(Outcome.Waiting.class);

        assertThat(at(DRAIN, "consumers-read-both").check(proof)).isEmpty();
        assertThat(copy.settings).containsEntry(key, "-1");
    }

    @Test
    void aWaiverKeepsTheRetentionAndOtherSettingsStillFollow() {
        copy.endOffset = 0;
        set(RETENTION, "9000", "1000");
        set(SIZE, "1", "2");
        Waiver.save(
                notes, new Waiver(StepObjection.waivable("retention", "payments", ""), "purged", "ann", Instant.EPOCH));

        poll(DRAIN, "make-new-topics");

        assertThat(poll(DRAIN, "make-new-topics")).isInstanceOf(Outcome.Done.class);
        assertThat(copy.settings).isEqualTo(Map.of(RETENTION, "9000", SIZE, "2"));
    }

    @Test
    void afterTheProducersSwitchOnlyTheLiftedTimestampLimitsAreSet() {
        set(RETENTION, "-1", "1000");
        set(SIZE, "2", "1");
        set("message.timestamp.before.max.ms", Long.toString(Long.MAX_VALUE), "5");
        set("message.timestamp.after.max.ms", "7", "5");

        assertThat(at(MIRROR, "switch-producers").check(proof)).isEmpty();
        poll(MIRROR, "set-timestamp-limits");

        assertThat(poll(MIRROR, "set-timestamp-limits")).isInstanceOf(Outcome.Done.class);
        assertThat(copy.settings)
                .isEqualTo(Map.of(
                        RETENTION,
                        "-1",
                        SIZE,
                        "2",
                        "message.timestamp.before.max.ms",
                        "5",
                        "message.timestamp.after.max.ms",
                        "7"));
    }

    @Test
    void aTopicThatMirrorMakerCreatesAfterTheSwitchIsAlignedOnce() {
        PlanPosition gate = at(MIRROR, "switch-producers");
        assertThat(gate.check(proof)).isEmpty();
        source.addTopic("late", 1, 1).settings.put("min.insync.replicas", "2");
        Map<String, String> late = destination.addTopic("late", 1, 1).settings;
        late.put("min.insync.replicas", "1");

        assertThat(gate.check(proof)).containsInstanceOf(Outcome.Waiting.class);
        assertThat(gate.check(proof)).isEmpty();
        assertThat(late).containsEntry("min.insync.replicas", "2");

        late.put("min.insync.replicas", "3");
        assertThat(gate.check(proof)).isEmpty();
    }

    @Test
    void convoyCopiesALongerRetentionInPlaceOfMirrorMaker() {
        assertThat(new MirrorSettings(TwoClustersTest.move()).startStep().settings())
                .containsEntry("sync.topic.configs.enabled", "false");
        set(RETENTION, "1000", "-1");

        assertThat(at(MIRROR, "stop-consumers").check(proof)).containsInstanceOf(Outcome.Waiting.class);

        assertThat(copy.settings).containsEntry(RETENTION, "-1");
    }

    private void set(String key, String inDestination, String inSource) {
        copy.settings.put(key, inDestination);
        original.settings.put(key, inSource);
    }

    private Outcome poll(ChangePlan plan, String step) {
        PlanPosition at = at(plan, step);
        return new MakeTopicsHandler(connections)
                .advance((MakeTopics) at.position().findCurrentStep().orElseThrow(), at.context());
    }

    private PlanPosition at(ChangePlan plan, String step) {
        return PlanPosition.at(plan, step, Direction.FORWARD, PaymentsClusterFixture.cluster(), notes, Instant.EPOCH);
    }
}
