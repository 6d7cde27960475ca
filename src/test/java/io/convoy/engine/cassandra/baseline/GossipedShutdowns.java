package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.connection.JmxNode;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Shows tests in other packages what {@link CleanShutdowns} reads from a node. */
public final class GossipedShutdowns {
    private GossipedShutdowns() {}

    /** Returns when the host's process joined gossip, if the witness has seen that process shut down. */
    public static Optional<Instant> findGeneration(JmxNode witness, String hostId) {
        CleanShutdowns shutdowns =
                new CleanShutdowns(Map.of()).withView(CleanShutdowns.readGossipInfo(witness), Instant.now());
        return Optional.ofNullable(shutdowns.byHostId().get(hostId))
                .map(shutdown -> Instant.ofEpochSecond(shutdown.generation()));
    }
}
