package io.convoy.engine.cassandra.clients;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Records, in the run's persistent notes, which clients use a new datacenter while its data is incomplete: from the
 * replication of its first user keyspace until its rows have been verified against the old datacenter.
 */
final class NewDatacenterClientTracker {

    private static final NoteKey<ClientActivityLog> CLIENT_ACTIVITY_LOG_KEY =
            new NoteKey<>("clients/filling", ClientActivityLog.class);
    private static final NoteKey<Verified> VERIFIED_KEY = new NoteKey<>("clients/verified", Verified.class);

    private final String datacenter;
    private final StepContext context;

    /**
     * A marker, stored with the run, that the new datacenter's data has been verified, so its clients no longer need to
     * be watched.
     */
    record Verified(Instant at) {}

    NewDatacenterClientTracker(String datacenter, StepContext context) {
        this.datacenter = datacenter;
        this.context = context;
    }

    Optional<ClientActivityLog> findLog() {
        return context.notes().find(logKey());
    }

    /**
     * Returns the stored log of the datacenter's client activity, or a new one. A new log has an empty baseline, so its
     * first sample counts all requests since the nodes started.
     */
    ClientActivityLog findOrCreateLog() {
        return findLog().orElseGet(() -> ClientActivityLog.startWith(ClientSample.empty(context.now())));
    }

    void saveLog(ClientActivityLog log) {
        context.notes().put(logKey(), log);
        List<String> blindSpots =
                List.of("The counters do not tell whether a read found its row.", ClientMessages.COMPARISON_BLIND_SPOT);
        context.notes()
                .putMeasurement(
                        logKey().text(),
                        log.toMeasurement("Clients of " + datacenter + " before it was verified", context, blindSpots));
    }

    /**
     * Returns the problems to report to the operator: one for each connected client that has sent requests to the new
     * datacenter, and one for any requests that the operator has not acknowledged.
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
        return context.notes().find(verifiedKey()).isPresent();
    }

    /**
     * Returns whether the run is rolling back before the new datacenter's data was verified. Returns false for a run
     * started by an earlier Convoy release, which did not record the verification.
     */
    boolean isRolledBackUnverified() {
        return context.direction() == RunState.Direction.BACK
                && findLog().isPresent()
                && !context.notes().mayHaveStored(verifiedKey());
    }

    void markVerified() {
        context.notes().put(verifiedKey(), new Verified(context.now()));
    }

    private NoteKey<ClientActivityLog> logKey() {
        return CLIENT_ACTIVITY_LOG_KEY.child(datacenter);
    }

    private NoteKey<Verified> verifiedKey() {
        return VERIFIED_KEY.child(datacenter);
    }
}
