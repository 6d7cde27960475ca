package io.convoy.engine.cassandra.nodes;

import static com.datastax.oss.driver.api.core.DefaultConsistencyLevel.LOCAL_QUORUM;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.NEW;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.OLD;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.rebuildStep;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.common.base.RunId;
import io.convoy.engine.cassandra.connection.DamagedFile;
import io.convoy.engine.cassandra.connection.PlainRebuild;
import io.convoy.engine.cassandra.connection.RebuildStreams;
import io.convoy.engine.cassandra.connection.RebuildTableFixture;
import io.convoy.engine.cassandra.leases.RebuildStreamThrottle;
import io.convoy.engine.cassandra.leases.StreamLimitProbe;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.model.AdaptiveConcurrencyLimit;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.rebuild.CheckFilesHandler;
import io.convoy.engine.cassandra.rebuild.RebuildHandler;
import io.convoy.engine.cassandra.rebuild.RebuildSettings;
import io.convoy.engine.cassandra.simulation.ConnectionContract;
import io.convoy.inventory.model.Cluster;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.notes.Tuning;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.CassandraStep.CheckFiles;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Scenarios that rebuild the new datacenter while all nodes are up. */
final class RebuildScenarios {

    private final DatacenterMoveRig move;
    private final CassandraRig rig;

    RebuildScenarios(DatacenterMoveRig move) {
        this.move = move;
        this.rig = move.rig();
    }

    void rebuildWithAStaleReplica() {
        PlainRebuild plain = new PlainRebuild(rig, "stale");
        move.newAddresses().forEach(plain::rebuildNode);
        assertThat(rig.readIds("stale.t", move.newAddresses().get(0), LOCAL_QUORUM))
                .isEmpty();

        // The handler must not trust the ranges that the plain rebuild recorded as available.
        List<String> evidence = rig.completeStep(move.createRebuildHandler(), rebuildStep("stale"));

        assertThat(rig.readIds("stale.t", move.newAddresses().get(0), LOCAL_QUORUM))
                .hasSize(RebuildTableFixture.STALE_ROWS);
        assertThat(evidence).anyMatch(line -> line.contains("quorum of " + OLD));
    }

    void rebuildFromADamagedFile() {
        move.tables().createKeyspace("damaged", 3);
        move.tables().writeFiles("damaged");
        LabNode third = move.source().nodes().get(2);
        CheckFilesHandler handler = new CheckFilesHandler(rig.connections());
        try (DamagedFile file = DamagedFile.damageFirstFile(rig, third.address(), "damaged")) {
            Outcome found = rig.pollUntil(
                    handler, new CheckFiles(OLD, List.of("bulk", "damaged")), DatacenterMoveRig::hasStopped);

            assertThat(found).isInstanceOfSatisfying(Outcome.Failed.class, failed -> assertThat(failed.reason())
                    .contains(third.address() + ", damaged: ")
                    .contains(file.name()));

            move.replicate("damaged", Map.of(OLD, 3, NEW, 3));
            new PlainRebuild(rig, "damaged").rebuildNode(move.newAddresses().get(0));

            assertThat(rig.pollUntil(handler, new CheckFiles(NEW, List.of("damaged")), DatacenterMoveRig::hasStopped))
                    .as("the plain rebuild has copied the damage without an error")
                    .isInstanceOf(Outcome.Failed.class);
        }

        assertThat(rig.completeStep(handler, new CheckFiles(OLD, List.of("damaged"))))
                .singleElement()
                .asString()
                .startsWith("All files of 1 keyspace on 3 nodes of " + OLD);
        move.changeSchema("DROP KEYSPACE damaged");
    }

    void rebuildWithAStreamLimit() {
        Map<String, Double> before = StreamLimitProbe.readLimits(rig, move.oldAddresses());
        RebuildDatacenter step =
                new RebuildDatacenter(NEW, OLD, List.of("bulk"), 3, Optional.of(90L << 20), Optional.empty());
        // The rebuild may end within one poll, which also restores the limits, so they are read when they are applied.
        List<Map<String, Double>> appliedLimits = new ArrayList<>();
        // A new instance has seen no slow clients in earlier tests, and therefore does not lower the limit.
        try (CassandraRig convoy = new CassandraRig(TestLab.CLUSTER, move.oldAddresses())) {
            Tuning.update(convoy.notes(), Tuning.Source.WINDOW, Optional.of(30L << 20));
            Tuning.update(convoy.notes(), Tuning.Source.OPERATOR, Optional.of(7L << 20));
            RebuildStreamThrottle watched = new RebuildStreamThrottle(move.leases(), convoy.connections()) {
                @Override
                public void applyLimits(
                        Cluster cluster,
                        RunId run,
                        Collection<String> nodes,
                        Optional<Long> bytesPerSecond,
                        AdaptiveConcurrencyLimit concurrencyLimit) {
                    super.applyLimits(cluster, run, nodes, bytesPerSecond, concurrencyLimit);
                    appliedLimits.add(StreamLimitProbe.readLimits(rig, move.oldAddresses()));
                }
            };

            convoy.completeStep(
                    new RebuildHandler(
                            convoy.connections(),
                            RebuildSettings.DEFAULT,
                            watched,
                            new WithdrawnReplicas(move.leases()),
                            anyRun -> false),
                    step);
        }

        assertThat(appliedLimits).anySatisfy(limits -> assertThat(limits)
                .containsEntry(move.oldAddresses().get(0) + " InterDCStreamThroughputMebibytesPerSec", 7.0)
                .containsEntry(
                        move.oldAddresses().get(1) + " EntireSSTableInterDCStreamThroughputMebibytesPerSec", 7.0));
        assertThat(StreamLimitProbe.readLimits(rig, move.oldAddresses())).isEqualTo(before);
        assertThat(move.leases().listLeases(rig.cluster().name())).isEmpty();
    }

    void rebuildWithOneReplica() {
        move.tables().createKeyspace("scattered", 1);
        move.tables().writeFiles("scattered");
        move.replicate("scattered", Map.of(OLD, 1, NEW, 1));

        rig.completeStep(move.createRebuildHandler(), rebuildStep("scattered"));

        assertThat(rig.readLocalIds("scattered.t", move.newAddresses().get(0)))
                .hasSize(RebuildTableFixture.ROWS_IN_FILES);
        assertThat(move.newAddresses().stream().flatMap(node -> new RebuildStreams(rig, node).listAll().stream()))
                .anyMatch(stream -> stream.peers().size() > 1);
        move.changeSchema("DROP KEYSPACE scattered");
    }

    void verifyConnectionContract() {
        move.tables().createKeyspace(ConnectionContract.KEYSPACE, 2);
        try {
            rig.clusterConnections()
                    .cqlNode(move.oldAddresses().get(0))
                    .session()
                    .execute(SimpleStatement.newInstance("INSERT INTO contract.t (id, v) VALUES (1, 0x01)")
                            .setConsistencyLevel(ConsistencyLevel.ALL)
                            .setTimeout(Duration.ofMinutes(1)));
            move.replicate(ConnectionContract.KEYSPACE, Map.of(OLD, 2, NEW, 2));
            new ConnectionContract(
                            rig.clusterConnections(), OLD, NEW, condition -> await().atMost(Duration.ofMinutes(2))
                                    .until(condition::getAsBoolean))
                    .verify();
        } finally {
            move.changeSchema("DROP KEYSPACE " + ConnectionContract.KEYSPACE);
        }
    }
}
