package io.convoy.engine.cassandra.guards;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.RunId;
import io.convoy.engine.cassandra.amendment.AmendedRing;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.replan.AmendedRun;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Replication;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients may have written through the new datacenter, so an amendment must not let a rollback skip the last pass. */
class AmendedRollbackGuardTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyKeyspaceIsGuardedAlthoughTheAddedOneWasNeverCompared(boolean isAmendedInRollback) {
        AmendedRing amended = new AmendedRing(
                        AmendedRun.readSamplePlan("demo/orders.yaml"),
                        AmendedRun.readSampleEntry("demo.yaml", yaml -> yaml))
                .runTo("verify-again-dc_new");
        AmendedRun run = amended.run;
        if (isAmendedInRollback) {
            run.startRollback();
        }
        Map<String, Integer> both = Map.of("dc_old", 3, "dc_new", 3);
        amended.alter("late", both);
        run.amend();
        run.startRollback();
        SimulatedCassandra ring = new SimulatedCassandra();
        ring.furthestStep = run.position.step();
        ring.nodes.add(new SimulatedCassandra.Node("127.1.2.1", "dc_new"));

        Map.of("late", "adopt-late", "orders", "replicate-orders").forEach((keyspace, step) -> {
            ring.keyspaces.put(keyspace, Replication.perDatacenter(both));
            run.moveTo(step);
            StepContext context = createContext(run);

            assertThat(ReplicaRemoval.listPending(
                            run.position.findCurrentStep().orElseThrow(), run.position, context, ring))
                    .extracting(ReplicaRemoval::keyspace)
                    .containsExactly(keyspace);
        });
    }

    @Test
    void anInterruptedCopyIsPulledBackUnlessATableWasTruncated() {
        AmendedRing amended = new AmendedRing(
                        AmendedRun.readSamplePlan("demo/orders.yaml"),
                        AmendedRun.readSampleEntry("demo.yaml", yaml -> yaml))
                .runTo("cutover");
        AmendedRun run = amended.run;
        amended.alter("late", Map.of("dc_old", 3));
        run.amend();
        run.startRollback();
        run.moveTo("adopt-late");
        SimulatedCassandra ring = new SimulatedCassandra();
        ring.furthestStep = run.listNames().indexOf("cutover");
        ring.nodes.add(new SimulatedCassandra.Node("127.1.1.1", "dc_old"));
        ring.nodes.add(new SimulatedCassandra.Node("127.1.2.1", "dc_new"));
        ring.keyspaces.put("late", Replication.perDatacenter(Map.of("dc_old", 3, "dc_new", 3)));
        ring.nodes.forEach(node -> ring.write("late", node));
        LastPassGuard guard = new LastPassGuard(ring);
        StepContext context = createContext(run);
        Supplier<Optional<Outcome>> poll =
                () -> guard.check(run.position.findCurrentStep().orElseThrow(), run.position, context);

        ring.truncatedTables.add("rows");
        assertThat(poll.get()).isPresent();
        assertThat(StepObjections.listIn(poll.get().orElseThrow()))
                .extracting(StepObjection::name)
                .containsExactly("table:late.rows");
        assertThat(ring.pulls).isEmpty();

        ring.truncatedTables.clear();
        TestPasses.pollUntilAllowed(poll);
        assertThat(ring.writes).allMatch(write -> write.holders.contains("dc_old"));
    }

    private static StepContext createContext(AmendedRun run) {
        return new StepContext(
                RunId.random(),
                run.findStep(run.currentName()).id(),
                RunState.Direction.BACK,
                run.entry,
                1,
                Instant.EPOCH.plusSeconds(60),
                Instant.EPOCH.plusSeconds(60),
                Optional.empty(),
                run.notes);
    }
}
