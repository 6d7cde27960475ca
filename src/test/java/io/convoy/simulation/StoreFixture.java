package io.convoy.simulation;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.RunStore;
import java.time.Instant;
import java.util.UUID;

/** The stores against which a contract runs: the simulator's stand-ins, or the server's own on PostgreSQL. */
public interface StoreFixture {
    /** This cluster is in no inventory, so no monitor touches it. */
    ClusterName CLUSTER = new ClusterName("store-contract");

    RunId RUN = new RunId(new UUID(5, 7));
    Actor ANN = new Actor("ann");
    Instant NOON = Instant.parse("2027-03-01T12:00:00Z");

    /** Returns a store that sees all earlier writes, as it would in a new transaction. */
    <T> T store(Class<T> type);

    /** Stores the run {@link #RUN}. */
    default Run insertRun() {
        Run run = new Run(RUN, CLUSTER, "all", 1, Digest.of("plan"), new RunState.Running(0), 0, NOON, NOON, ANN);
        store(RunStore.class).insert(run);
        return run;
    }
}
