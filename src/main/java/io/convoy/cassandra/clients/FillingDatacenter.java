package io.convoy.cassandra.clients;

import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.StepContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tracks the clients of a new datacenter in the run notes, from the replication of its first user keyspace until it has
 * been verified.
 */
final class FillingDatacenter {

    private final String datacenter;
    private final StepContext context;

    /** The run note that records that the datacenter was verified and is no longer watched. */
    record Verified(Instant at) {}

    FillingDatacenter(String datacenter, StepContext context) {
        this.datacenter = datacenter;
        this.context = context;
    }

    Optional<ClientLog> findLog() {
        return context.notes().find(key(), ClientLog.class);
    }

    /** Returns the stored log or a new one. In a new log, all requests since the nodes started count as new. */
    ClientLog openLog() {
        return findLog().orElseGet(() -> ClientLog.beginWith(ClientSample.empty(context.now())));
    }

    void keep(ClientLog log) {
        context.notes().put(key(), log);
        List<String> blindSpots =
                List.of("The counters do not tell whether a read found its row.", ClientMessages.COMPARISON_BLIND_SPOT);
        context.notes()
                .putMeasurement(
                        key(),
                        log.toMeasurement("Clients of " + datacenter + " before it was verified", context, blindSpots));
    }

    /**
     * Returns an objection for each connected client that has sent requests, and one for requests that the operator has
     * not acknowledged.
     */
    List<StepObjection> listObjections(ClientLog log, Predicate<String> isWorking) {
        Stream<StepObjection> clients = log.latest().distinctClients().stream()
                .filter(client -> isWorking.test(client.name()))
                .map(client -> StepObjection.waivable(
                        "client",
                        client.name(),
                        log.latest().describe(client) + ". " + ClientMessages.advise(client, "its present datacenter")
                                + "."));
        return Stream.concat(clients, log.findAlertObjection(datacenter).stream())
                .toList();
    }

    boolean isVerified() {
        return context.notes().find(verifiedKey(), Verified.class).isPresent();
    }

    /**
     * Returns whether the run is rolling back before the datacenter was verified. Returns false for a run of an earlier
     * release, which has no log to tell from.
     */
    boolean isRolledBackUnverified() {
        return context.direction() == RunState.Direction.BACK && findLog().isPresent() && !isVerified();
    }

    void markVerified() {
        context.notes().put(verifiedKey(), new Verified(context.now()));
    }

    private String key() {
        return "clients/filling/" + datacenter;
    }

    private String verifiedKey() {
        return "clients/verified/" + datacenter;
    }
}
