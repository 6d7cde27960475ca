package io.convoy.engine.cassandra.nodes;

import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.LOCAL_QUORUM;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.NEW;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.OLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.engine.cassandra.connection.RebuildTableFixture;
import io.convoy.engine.cassandra.guards.FastClock;
import io.convoy.engine.cassandra.guards.KeyspaceMove;
import io.convoy.engine.cassandra.guards.KeyspaceMove.Phase;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.verify.VerifyDatacenterHandler;
import io.convoy.lab.cassandraclients.TestCql;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Scenarios that sample the rows of both datacenters, and pull what the new one lacks. */
final class VerificationScenarios {

    private final DatacenterMoveRig move;
    private final CassandraRig rig;

    VerificationScenarios(DatacenterMoveRig move) {
        this.move = move;
        this.rig = move.rig();
    }

    void verifyWithAStaleReplica() {
        List<String> evidence = rig.completeStep(createHandler(), new VerifyDatacenter(NEW, OLD, List.of("stale")));

        assertThat(evidence)
                .singleElement()
                .asString()
                .containsPattern("1,?000 rows of stale")
                .endsWith("None differed");
    }

    /**
     * A sample needs several polls, so a first poll that ends it has used the stored progress.
     */
    void continueAfterANight() {
        FastClock clock = new FastClock();
        VerifyDatacenter step = new VerifyDatacenter(NEW, OLD, List.of("stale"));
        List<String> evidence = rig.completeStep(clock.wrap(createHandler()), step);

        clock.skip(Duration.ofHours(16));

        assertThat(rig.continueUntil(clock.wrap(createHandler()), step, outcome -> true))
                .isEqualTo(new Outcome.Done(evidence));
    }

    void verifyAfterAMissedDeletion() {
        move.replicate("stale", Map.of(OLD, 3));
        assertThat(move.findDrift())
                .extracting(Difference::toString)
                .containsExactly("keyspace stale is NetworkTopologyStrategy{dc_old=3}, expected"
                        + " NetworkTopologyStrategy{dc_moved=3, dc_old=3}");
        try (CqlSession operator = TestCql.openSession(TestLab.operatorClientConfig())) {
            operator.execute(SimpleStatement.newInstance("DELETE FROM stale.t WHERE id = 17")
                    .setConsistencyLevel(LOCAL_QUORUM));
        }
        move.replicate("stale", Map.of(OLD, 3, NEW, 3));

        KeyspaceMove run = KeyspaceMove.beginWithoutWriters(rig, new VerifyDatacenter(NEW, OLD, List.of("stale")));

        assertThat(String.join("\n", run.complete(Phase.SAMPLE)))
                .contains(" 1 differed", "stale.t differs", "0x00000011");

        run.complete(Phase.CATCH_UP);
        assertThat(rig.readIds("stale.t", move.newAddresses().get(0), LOCAL_QUORUM))
                .hasSize(RebuildTableFixture.STALE_ROWS - 1)
                .doesNotContain(17);
    }

    /**
     * Each row of {@code plain}, a table with default options, is on one of three old replicas before the rebuild. Which
     * of them a quorum sees is up to the snitch. The rows of {@code t} are on two old replicas and no new one, as after
     * the read repair of a row that the rebuild did not read.
     */
    void verifyAKeyspaceThatWasNeverRepaired() {
        move.tables().createKeyspace("unrepaired", 1);
        move.changeSchema("CREATE TABLE unrepaired.plain (id int PRIMARY KEY)");
        writeAndAddReplicas("plain", 1, 100);
        rig.completeStep(move.createRebuildHandler(), DatacenterMoveRig.rebuildStep("unrepaired"));
        writeAndAddReplicas("t", 2, 20);
        assertThat(countOldCopies("unrepaired.plain")).isEqualTo(100);
        KeyspaceMove run = KeyspaceMove.beginWithoutWriters(rig, new VerifyDatacenter(NEW, OLD, List.of("unrepaired")));

        assertThat(run.complete(Phase.SAMPLE)).anyMatch(line -> line.contains("unrepaired.t differs"));
        run.complete(Phase.CATCH_UP);

        assertThat(move.newAddresses().stream()
                        .flatMap(node -> rig.readLocalIds("unrepaired.plain", node).stream())
                        .distinct())
                .hasSize(100);
        assertThat(countOldCopies("unrepaired.t"))
                .as("the old side is not repaired")
                .isEqualTo(2 * 20);
        assertThat(rig.readIds("unrepaired.t", move.newAddresses().get(0), LOCAL_QUORUM))
                .hasSize(20);
        move.changeSchema("DROP KEYSPACE unrepaired");
    }

    private int countOldCopies(String table) {
        return move.oldAddresses().stream()
                .mapToInt(node -> rig.readLocalIds(table, node).size())
                .sum();
    }

    private void writeAndAddReplicas(String table, int replicas, int rows) {
        move.replicate("unrepaired", Map.of(OLD, replicas));
        CqlSession session =
                rig.clusterConnections().cqlNode(move.oldAddresses().get(0)).session();
        for (int first = 0; first < rows; first += 20) {
            String inserts = IntStream.range(first, first + 20)
                    .mapToObj(id -> "INSERT INTO unrepaired." + table + " (id) VALUES (" + id + ");")
                    .collect(Collectors.joining(" ", "BEGIN UNLOGGED BATCH ", " APPLY BATCH"));
            session.execute(SimpleStatement.newInstance(inserts)
                    .setConsistencyLevel(LOCAL_QUORUM)
                    .setTimeout(Duration.ofMinutes(1)));
        }
        move.replicate("unrepaired", Map.of(OLD, 3, NEW, 3));
    }

    void verifyBesideTemporaryTables() {
        try (TemporaryTableJob job = TemporaryTableJob.startIn("bulk")) {
            await().atMost(Duration.ofMinutes(3)).until(() -> job.changeCount() > 0);
            int enough = job.changeCount() + 4;
            while (job.changeCount() < enough) {
                List<String> evidence =
                        rig.completeStep(createHandler(), new VerifyDatacenter(NEW, OLD, List.of("bulk")));

                assertThat(evidence).anyMatch(line -> line.contains("bulk"));
            }
        }
    }

    private VerifyDatacenterHandler createHandler() {
        return new VerifyDatacenterHandler(rig.connections());
    }
}
