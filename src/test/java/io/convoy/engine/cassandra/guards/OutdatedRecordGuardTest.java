package io.convoy.engine.cassandra.guards;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.amendment.AmendedRing;
import io.convoy.engine.cassandra.baseline.Pass;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.kafka.guards.PlanPosition;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.DeletionGuards;
import io.convoy.migration.execution.notes.BegunDeletion;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.replan.AmendedRun;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rolls back a run whose record ends at the rebuild, although a client has written through the new datacenter. */
class OutdatedRecordGuardTest {

    private static final Replication BOTH = TestClusters.perDatacenter("dc_old", 3, "dc_new", 3);
    private static final Replication ONLY_NEW = TestClusters.perDatacenter("dc_new", 3);
    private static final Instant NOW = Instant.EPOCH.plusSeconds(60);

    private final AmendedRun run = new AmendedRing(
                    AmendedRun.readSamplePlan("demo/orders.yaml"),
                    AmendedRun.readSampleEntry("demo.yaml", yaml -> yaml))
            .runTo("rebuild-dc_new")
            .run;
    private final SimulatedCassandra ring = new SimulatedCassandra();
    private final DeletionGuards guards =
            new DeletionGuards(TestChecks.of(new LastPassGuard(ring), new ReplicationDriftGuard(ring)));

    @BeforeEach
    void writeToTheNewDatacenter() {
        ring.furthestStep = run.position.step();
        ring.nodes.add(new SimulatedCassandra.Node("127.1.1.1", "dc_old"));
        ring.nodes.add(new SimulatedCassandra.Node("127.1.2.1", "dc_new"));
        ring.keyspaces.put("orders", ONLY_NEW);
        ring.write("orders", ring.nodes.get(1));
        run.startRollback();
        run.moveTo("replicate-orders");
    }

    @Test
    void theOnlyCopyStaysUntilTheOldDatacenterHasItsRows() {
        assertThat(check().toString()).contains("no replicas in dc_old");
        ring.keyspaces.put("orders", BOTH);
        TestPasses.pollUntilAllowed(this::check);
        assertThat(ring.writes.get(0).holders).contains("dc_old");
    }

    @Test
    void aRestoredRunTrustsNeitherItsPositionNorItsEarlierProofs() {
        ring.keyspaces.put("orders", BOTH);
        assertThat(check()).as("without a restore").isEmpty();
        BegunDeletion.save(run.notes, run.findStep("replicate-orders").id(), Instant.EPOCH);
        ring.beginLossLog(run.notes, Instant.EPOCH);
        TestPasses.recordEnded(
                new WriteFlow("dc_new", "dc_old"),
                List.of("orders"),
                Pass.Reason.CLIENTS_LEFT,
                Duration.ofDays(1),
                createContext());
        new RestoredRecord(NOW, true).saveTo(run.notes);

        TestPasses.pollUntilAllowed(this::check);
        assertThat(ring.writes.get(0).holders).contains("dc_old");
    }

    @Test
    void theOnlyCopyOfTheRolesStays() {
        ring.keyspaces.put("system_auth", ONLY_NEW);

        assertThat(check(new CassandraStep.SetReplication("system_auth", TestClusters.perDatacenter("dc_old", 3)))
                        .toString())
                .contains("no replicas in dc_old");
    }

    private Optional<Outcome> check() {
        return check(run.position.findCurrentStep().orElseThrow());
    }

    private Optional<Outcome> check(Step step) {
        return guards.check(step, run.position, createContext());
    }

    private StepContext createContext() {
        return PlanPosition.at(
                        run.position.plan(), run.currentName(), RunState.Direction.BACK, run.entry, run.notes, NOW)
                .context();
    }
}
