package io.convoy.cassandra.clients;

import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.StepContext;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Follows the clients of a new datacenter from its first user keyspace until it has been verified. */
final class FillingDatacenter {

    private final String datacenter;
    private final StepContext context;

    /** Marks in the notes that the watch has ended. */
    record Verified(Instant at) {}

    FillingDatacenter(String datacenter, StepContext context) {
        this.datacenter = datacenter;
        this.context = context;
    }

    Optional<ClientLog> findLog() {
        return context.notes().find(key(), ClientLog.class);
    }

    /** Without an earlier sample, everything that the nodes have counted since their start is new. */
    ClientLog openLog() {
        return findLog().orElseGet(() -> ClientLog.beginWith(ClientSample.empty(context.now())));
    }

    void keep(ClientLog log) {
        context.notes().keep(key(), log);
        List<String> blindSpots =
                List.of("The counters do not tell whether a read found its row.", ClientMessages.COMPARISON_BLIND_SPOT);
        context.notes()
                .measure(
                        key(),
                        log.toMeasurement("Clients of " + datacenter + " before it was verified", context, blindSpots));
    }

    /** Names the connected clients that have worked here, and the requests that wait for an acknowledgement. */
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

    /** A run of an earlier release has no log, so nothing is known of it. */
    boolean isRolledBackUnverified() {
        return context.direction() == RunState.Direction.BACK && findLog().isPresent() && !isVerified();
    }

    void markVerified() {
        context.notes().keep(verifiedKey(), new Verified(context.now()));
    }

    private String key() {
        return "clients/filling/" + datacenter;
    }

    private String verifiedKey() {
        return "clients/verified/" + datacenter;
    }
}
