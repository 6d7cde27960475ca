package io.convoy.engine.cassandra.nodes;

import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.LOCAL_QUORUM;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.NEW;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.OLD;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.isStreamingTo;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.rebuildStep;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import io.convoy.engine.cassandra.connection.PlainRebuild;
import io.convoy.engine.cassandra.connection.RebuildTableFixture;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.probe.CassandraSchemaGuard;
import io.convoy.engine.cassandra.rebuild.RebuildHandler;
import io.convoy.lab.cassandraclients.TestCql;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.schema.freeze.NodeGuardrails;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Scenarios in which a client drops or truncates a table, with and without the schema freeze. */
final class SchemaFreezeScenarios {

    private final DatacenterMoveRig move;
    private final CassandraRig rig;

    SchemaFreezeScenarios(DatacenterMoveRig move) {
        this.move = move;
        this.rig = move.rig();
    }

    void enforceAndRestoreGuardrails() {
        CassandraSchemaGuard guard = new CassandraSchemaGuard(rig.connections());
        List<NodeGuardrails> before = guard.readGuardrails(rig.cluster());

        assertThat(guard.enforce(rig.cluster())).hasSize(6).allMatch(NodeGuardrails::enforced);
        assertThat(executeAsApplication("DROP TABLE stale.t")).contains("not allowed");
        assertThat(executeAsApplication("TRUNCATE stale.t")).contains("not allowed");
        List<NodeGuardrails.GuardrailSetting> originals =
                before.stream().flatMap(node -> node.settings().stream()).toList();

        assertThat(guard.restore(rig.cluster(), originals)).noneMatch(NodeGuardrails::enforced);
        assertThat(guard.readGuardrails(rig.cluster())).isEqualTo(before);
    }

    void dropATableDuringARebuild() throws Exception {
        move.throttleStreams(1);
        Future<Optional<String>> plain = new PlainRebuild(rig, "dropped")
                .startRebuild(move.newAddresses().get(0));
        assertThat(executeAsApplication("DROP TABLE dropped.t")).isEmpty();
        move.throttleStreams(0);
        assertThat(plain.get(2, TimeUnit.MINUTES)).as("why the rebuild failed").isPresent();
        move.tables().createTable("dropped");
        move.tables().writeFiles("dropped");

        rebuildDuringAFreeze("dropped", "DROP TABLE dropped.t");
    }

    void truncateATableDuringARebuild() throws Exception {
        move.throttleStreams(1);
        Future<Optional<String>> plain = new PlainRebuild(rig, "truncated")
                .startRebuild(move.newAddresses().get(0));
        assertThat(executeAsApplication("TRUNCATE truncated.t")).isEmpty();
        move.throttleStreams(0);
        assertThat(plain.get(2, TimeUnit.MINUTES)).as("why the rebuild failed").isEmpty();
        assertThat(rig.readIds("truncated.t", move.oldAddresses().get(0), LOCAL_QUORUM))
                .isEmpty();
        assertThat(rig.readLocalIds("truncated.t", move.newAddresses().get(0)))
                .as("truncated rows that the rebuild has revived")
                .isNotEmpty();
        move.tables().writeFiles("truncated");

        rebuildDuringAFreeze("truncated", "TRUNCATE truncated.t");
    }

    void truncateATableInAGap() {
        move.tables().createKeyspace("gap", 3);
        move.tables().writeFiles("gap");
        move.replicate("gap", Map.of(OLD, 3, NEW, 3));
        RebuildDatacenter step = new RebuildDatacenter(
                NEW, OLD, List.of("gap"), 3, Optional.of(1L << 20), Optional.of(Duration.ofSeconds(30)));
        String target = move.newAddresses().get(0);
        try (CassandraRig convoy = new CassandraRig(TestLab.CLUSTER, move.oldAddresses())) {
            RebuildHandler handler = move.createRebuildHandler(convoy);
            Optional<Duration> callTime = step.longestFreeze().map(longest -> longest.dividedBy(4));
            convoy.streams().callTime = callTime;
            convoy.pollUntil(
                    handler,
                    step,
                    outcome -> isStreamingTo(outcome, target)
                            || !rig.readLocalIds("gap.t", target).isEmpty());

            convoy.streams().callTime = Optional.empty();
            convoy.continueUntil(
                    handler, step, outcome -> !convoy.streams().isStreaming && beginGap(handler, step, convoy));
            assertThat(rig.readLocalIds("gap.t", target)).hasSizeBetween(1, RebuildTableFixture.ROWS_IN_FILES - 1);
            assertThat(executeAsApplication("TRUNCATE gap.t")).isEmpty();

            convoy.streams().callTime = callTime;
            assertThat(convoy.continueUntil(handler, step, DatacenterMoveRig::hasStopped))
                    .isInstanceOf(Outcome.Done.class);
            assertThat(convoy.notes().listMeasurements())
                    .filteredOn(measurement -> measurement.title().startsWith("Tables changed"))
                    .flatExtracting(Measurement::rows)
                    .singleElement()
                    .asString()
                    .contains("gap.t", "none: the copy was pausing");
        }
        move.newAddresses().forEach(address -> assertThat(rig.readLocalIds("gap.t", address))
                .isEmpty());
        move.changeSchema("DROP KEYSPACE gap");
    }

    private static boolean beginGap(RebuildHandler handler, RebuildDatacenter step, CassandraRig convoy) {
        Instant now = Instant.now();
        return !new CassandraSchemaGuard(convoy.connections())
                        .readStreamActivity(convoy.cluster())
                        .mayStream()
                && handler.prepareGap(
                        step,
                        new StepContext(
                                StepDriver.RUN,
                                StepDriver.STEP,
                                RunState.Direction.FORWARD,
                                convoy.cluster(),
                                1,
                                now,
                                now,
                                Optional.empty(),
                                convoy.notes()));
    }

    private void rebuildDuringAFreeze(String keyspace, String statement) {
        CassandraSchemaGuard guard = new CassandraSchemaGuard(rig.connections());
        List<NodeGuardrails.GuardrailSetting> originals = guard.readGuardrails(rig.cluster()).stream()
                .flatMap(node -> node.settings().stream())
                .toList();
        guard.enforce(rig.cluster());
        RebuildHandler handler = move.createRebuildHandler();
        move.catchRebuild(
                handler,
                keyspace,
                1,
                outcome -> isStreamingTo(outcome, move.newAddresses().get(0)));
        assertThat(executeAsApplication(statement)).contains("not allowed");
        move.throttleStreams(0);

        Outcome end = rig.continueUntil(handler, rebuildStep(keyspace), DatacenterMoveRig::hasStopped);

        guard.restore(rig.cluster(), originals);
        assertThat(end).isInstanceOf(Outcome.Done.class);
        move.newAddresses().forEach(address -> assertThat(rig.readLocalIds(keyspace + ".t", address))
                .hasSize(RebuildTableFixture.ROWS_IN_FILES));
    }

    /** Returns the error with which the cluster refuses the statement, or an empty string if it succeeds. */
    private static String executeAsApplication(String statement) {
        try (CqlSession session = TestCql.openSession(TestLab.applicationClientConfig())) {
            session.execute(statement);
            return "";
        } catch (DriverException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
