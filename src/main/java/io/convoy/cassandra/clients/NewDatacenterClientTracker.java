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
final class NewDatacenterClientTracker {

    private final String datacenter;
    private final StepContext context;

    /** The run note that records that the datacenter was verified and is no longer watched. */
    record Verified(Instant at) {}

    NewDatacenterClientTracker(String datacenter, StepContext context) {
        this.datacenter = datacenter;
        this.context = context;
    }

    Optional<ClientActivityLog> findLog() {
        return context.notes().find(logKey(), ClientActivityLog.class);
    }

    /** Returns the stored log or a new one. In a new log, all requests since the nodes started count as new. */
    ClientActivityLog findOrCreateLog() {
        return findLog().orElseGet(() -> ClientActivityLog.startWith(ClientSample.empty(context.now())));
    }

    void saveLog(ClientActivityLog log) {
        context.notes().put(logKey(), log);
        List<String> blindSpots =
                List.of("The counters do not tell whether a read found its row.", ClientMessages.COMPARISON_BLIND_SPOT);
        context.notes()
                .putMeasurement(
                        logKey(),
                        log.toMeasurement("Clients of " + datacenter + " before it was verified", context, blindSpots));
    }

    /**
     * Returns an objection for each connected client that has sent requests, and one for requests that the operator has
     * not acknowledged.
     */
    List<StepObjection> listObjections(ClientActivityLog log, Predicate<String> isActive) {
        Stream<StepObjection> clients = log.latest().distinctClients().stream()
                .filter(client -> isActive.test(client.name()))
                .map(client -> StepObjection.waivable(
                        "client",
                        client.name(),
                        log.latest().describeClient(client) + ". "
                                + ClientMessages.advisePinning(client, "its present datacenter") + "."));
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

    private String logKey() {
        return "clients/filling/" + datacenter;
    }

    private String verifiedKey() {
        return "clients/verified/" + datacenter;
    }
}
