package io.convoy.cassandra.clients;

import io.convoy.cassandra.model.KnownTools;
import io.convoy.cassandra.preflight.MoveRig;
import io.convoy.execution.run.StepHandler;
import io.convoy.plan.model.CassandraStep.ProveNoClients;

/** The proof that no client is left, for tests of other rooms. */
public final class ClientProofs {

    private ClientProofs() {}

    public static StepHandler<ProveNoClients, ?> handler(MoveRig rig, KnownTools tools) {
        return new ProveNoClientsHandler(new NodeClientSampler(rig.links(), tools));
    }
}
