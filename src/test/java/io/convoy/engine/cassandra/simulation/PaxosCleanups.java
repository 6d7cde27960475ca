package io.convoy.engine.cassandra.simulation;

import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Under Paxos v2, each rebuild call first cleans up every local range of every table, before any stream shows. */
record PaxosCleanups(SimulatedCluster cluster) {

    static final String SKIPPED_KEYSPACES = "SkipPaxosRepairOnTopologyChangeKeyspaces";
    static final String VARIANT = "paxos_variant";

    /** This is the processor time of each replica, as measured on 5.0.9. */
    private static final double MILLIS_PER_CLEANUP = 20;

    private static final Duration SHORTEST_TIME = Duration.ofSeconds(1);

    Operation<Optional<String>> runBefore(Server server, Supplier<Operation<Optional<String>>> rebuild) {
        Operation<Optional<String>> call = new Operation<>();
        if (server.isRebuilding()) {
            call.complete(Optional.of(Streams.STILL_REBUILDING));
            return call;
        }
        double cleanups = server.paxosVariant().startsWith("v2") ? countCleanups(server) : 0;
        if (cleanups == 0) {
            return rebuild.get();
        }
        Instant process = server.startedAt;
        server.isCleaningPaxos = true;
        cluster.completeAt(
                VirtualTime.now().plus(SHORTEST_TIME).plusMillis((long) (cleanups * MILLIS_PER_CLEANUP)), () -> {
                    if (server.startedAt.equals(process)) {
                        server.isCleaningPaxos = false;
                        CompletableFuture<Void> unused = rebuild.get().thenAccept(call::complete);
                    } else {
                        call.complete(Optional.of("Error while rebuilding node: the node has stopped"));
                    }
                });
        return call;
    }

    private double countCleanups(Server server) {
        ServerRing ring = cluster.ring;
        List<String> skipped = List.of(((String) server.attributes.getOrDefault(SKIPPED_KEYSPACES, "")).split(","));
        return ring.keyspaces.keySet().stream()
                .filter(keyspace -> !keyspace.startsWith("system") && !skipped.contains(keyspace))
                .mapToDouble(keyspace -> ring.shareOf(server, keyspace)
                        * ring.listOwners().size()
                        * ring.listTables(keyspace).size())
                .sum();
    }
}
