package io.convoy.engine.kafka.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration.SourceState;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorCodecTest {

    private static final String KEY = "dc_new.producer.compression.type";

    @Test
    void copiesGetNoCodecByDefaultAndThePlanWarnsOfTheirSize() {
        TwoClusterMigration migration = createMigration(Map.of(), Map.of());

        assertThat(new MirrorSettings(migration).startStep().settings()).containsEntry(KEY, "none");
        assertThat(listSeverities(migration)).containsExactly(Severity.WARNING);
        assertThat(listSeverities(
                        createMigration(Map.of(), Map.of("compression.type", "gzip", "retention.bytes", "1"))))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"gzip, gzip", "uncompressed, none", "producer, none"})
    void aTopicNearItsSizeLimitNeedsAChoice(String choice, String codec) {
        Map<String, String> limited = Map.of("retention.bytes", "1");
        assertThat(listSeverities(createMigration(Map.of(), limited))).contains(Severity.BLOCKER);

        TwoClusterMigration chosen = createMigration(Map.of("compression.type", choice), limited);

        assertThat(listSeverities(chosen)).containsOnly(Severity.WARNING);
        assertThat(new MirrorSettings(chosen).startStep().settings()).containsEntry(KEY, codec);
    }

    @Test
    void restartedWorkersKeepTheCodecOfThePlan() {
        ChangePlan plan =
                MirrorMakerPlanBuilder.build("fleet", createMigration(Map.of("compression.type", "lz4"), Map.of()));
        RunNotes notes = JsonNotes.empty();
        PositionRecorder.record(new Position(plan, plan.steps().size() - 1, Direction.FORWARD), notes);

        ProvisionNodes workers = new MirrorSettings(TwoClustersTest.move()).startStep();

        assertThat(MirrorCodec.applyPlanned(workers, notes).settings()).containsEntry(KEY, "lz4");
    }

    private static List<Severity> listSeverities(TwoClusterMigration migration) {
        return MirrorMakerPlanBuilder.build("fleet", migration).findings().stream()
                .filter(finding -> finding.subject().equals("compression"))
                .map(Finding::severity)
                .toList();
    }

    private static TwoClusterMigration createMigration(
            Map<String, String> targetSettings, Map<String, String> topicSettings) {
        SourceState seen = TwoClustersTest.move().sourceState().orElseThrow();
        String topic = seen.view().partitions().get(0).id().topic();
        return new TwoClusterMigration(
                MigrationNodes.of(KafkaRig.withProvisioning(
                        (KafkaCluster) PaymentsClusterFixture.cluster(), Optional.empty(), targetSettings)),
                Optional.of(new SourceState(
                        seen.view(), List.of(new TopicDefinition(topic, 2, 3, topicSettings)), seen.consumption())));
    }
}
