package io.convoy.cassandra.nodes;

import io.convoy.cassandra.clients.ClientProofs;
import io.convoy.cassandra.model.KnownTools;
import io.convoy.cassandra.preflight.MoveRig;
import io.convoy.plan.model.CassandraStep.EnsureSuperuser;
import io.convoy.plan.model.CassandraStep.ProveNoClients;
import java.time.Duration;
import java.util.List;

/** Runs two steps that log in to every node, for tests in other packages. */
public final class SuperuserAndClients {

    private SuperuserAndClients() {}

    public static void createSuperuser(MoveRig rig) {
        rig.complete(
                new EnsureSuperuserHandler(rig.links()), new EnsureSuperuser(MoveRig.OWN_ROLE, MoveRig.OWN_PASSWORD));
    }

    /** Runs the step that proves that no client uses the datacenter, and returns its evidence. */
    public static List<String> proveNoClients(MoveRig rig, String datacenter, KnownTools tools) {
        return rig.complete(ClientProofs.handler(rig, tools), new ProveNoClients(datacenter, Duration.ofSeconds(1)));
    }
}
