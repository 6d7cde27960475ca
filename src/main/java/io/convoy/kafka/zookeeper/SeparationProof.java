package io.convoy.kafka.zookeeper;

import io.convoy.base.RunId;
import io.convoy.inventory.model.Endpoint;
import io.convoy.kafka.model.ServerState;
import io.convoy.plan.model.PlannedServer;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tests whether writes to one ZooKeeper ensemble reach another, by writing an ephemeral znode to each. It leaves no
 * data behind.
 */
record SeparationProof(List<PlannedServer> own, List<Endpoint> others, RunId run) {

    static final String PROBE = "/convoy-probe-";

    Separation look() {
        List<Endpoint> servers = own.stream().map(PlannedServer::parsedEndpoint).toList();
        List<Endpoint> heard = Stream.concat(
                        hear("own", servers, others).stream(), hear("other", others, servers).stream())
                .toList();
        return standing(own, heard);
    }

    /** Reads the states, memberships and leader counters that the ensemble's servers report. */
    static Separation standing(List<PlannedServer> own, List<Endpoint> heard) {
        List<Endpoint> servers = own.stream().map(PlannedServer::parsedEndpoint).toList();
        List<ServerState> states =
                servers.stream().map(FourLetterCommands::state).toList();
        Map<String, String> learners = states.stream()
                .filter(state -> state.is(ServerState.Condition.LEADER))
                .findFirst()
                .map(leader -> FourLetterCommands.counters(leader.endpoint()))
                .orElse(Map.of());
        return new Separation(
                own, servers.stream().map(FourLetterCommands::membership).toList(), states, learners, heard);
    }

    /**
     * Writes a znode through one group of servers, and returns the servers of the other group that see it after
     * catching up with their leader.
     */
    private List<Endpoint> hear(String side, List<Endpoint> here, List<Endpoint> there) {
        String probe = PROBE + side + "-" + run;
        try (MetadataTree tree = MetadataTree.of(here)) {
            tree.put(probe);
            return there.stream().filter(server -> sees(server, probe)).toList();
        }
    }

    private static boolean sees(Endpoint server, String probe) {
        try (MetadataTree tree = MetadataTree.of(server)) {
            tree.sync();
            return tree.exists(probe);
        }
    }
}
