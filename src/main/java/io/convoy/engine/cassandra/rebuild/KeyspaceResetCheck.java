package io.convoy.engine.cassandra.rebuild;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.migration.execution.guard.GateHistory;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.Replication;
import java.util.Optional;
import java.util.function.Function;

/** Proves that a new datacenter holds only a copy of a keyspace: no client was sent there, and the source has replicas. */
record KeyspaceResetCheck(GateHistory gates, RebuildDatacenter step, StepContext context) {

    /**
     * Returns the result of the reset, or why it must wait.
     *
     * @param replication the keyspace's replication, as read in this poll
     */
    Optional<String> runIfOnlyCopy(
            String keyspace, Replication replication, Function<DeletionProof, Optional<String>> reset) {
        if (gates.mayHaveOpened(context)) {
            return Optional.of("nothing is deleted while clients may use " + step.datacenter());
        }
        if (replication.replicasIn(step.source()) == 0) {
            return Optional.of(
                    "nothing is deleted until you give it its replicas in " + step.source() + " back and repair them");
        }
        return DeletionProof.issue(new Deletable.Replicas(keyspace, step.datacenter())::equals, reset);
    }
}
