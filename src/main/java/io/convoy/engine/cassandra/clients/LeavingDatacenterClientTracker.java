package io.convoy.engine.cassandra.clients;

import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.StepContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tracks the clients of a datacenter that will be removed. Tracking lasts from the {@code ProveNoClients} step, which
 * checks that no client uses the datacenter, until it is removed from the keyspaces' replication.
 */
final class LeavingDatacenterClientTracker {

    private static final NoteKey<ClientActivityLog> CLIENT_ACTIVITY_LOG_KEY =
            new NoteKey<>("clients/leaving", ClientActivityLog.class);
    private static final String INACTIVE_CLIENT_BLIND_SPOT =
            "A client that sent nothing and held no connection at any sample, such as a job with a longer period, is not seen."
                    + " Neither are a client's contact points.";

    private final ClientSampler sampler;
    private final String datacenter;
    private final StepContext context;

    LeavingDatacenterClientTracker(ClientSampler sampler, String datacenter, StepContext context) {
        this.sampler = sampler;
        this.datacenter = datacenter;
        this.context = context;
    }

    ClientSample takeSample() {
        return sampler.sampleDatacenter(context.cluster(), datacenter, context.now());
    }

    /**
     * Returns an objection (a reason why the step cannot proceed) for each application that is still connected to the
     * datacenter.
     *
     * @param allowsIdlePools whether to ignore idle connections that a driver keeps open to all nodes of the cluster.
     *     They are ignored only if the client sends nothing but heartbeats and is also connected to another datacenter.
     *     Any other idle client may be a forgotten job between two executions.
     */
    List<StepObjection> listConnectedClientObjections(
            ClientSample sample, ClientActivity activity, boolean allowsIdlePools) {
        List<ConnectedClient> connectedClients = new ArrayList<>(sample.distinctClients());
        connectedClients.removeIf(ConnectedClient::isTool);
        Predicate<ConnectedClient> isActive = client -> activity.activeClients().contains(client.name());
        Predicate<ConnectedClient> isIdlePool =
                isActive.negate().and(client -> client.mayUseAllDatacenters() && !client.lacksIdentity());
        if (allowsIdlePools && connectedClients.stream().anyMatch(isIdlePool)) {
            Set<String> clientsInOtherDatacenters = sampler.listClientsOutside(context.cluster(), datacenter).stream()
                    .map(ConnectedClient::name)
                    .collect(Collectors.toSet());
            connectedClients.removeIf(isIdlePool.and(client -> clientsInOtherDatacenters.contains(client.name())));
        }
        return connectedClients.stream()
                .map(client -> StepObjection.waivable(
                        "client",
                        client.name(),
                        (isActive.test(client) ? "Sends requests: " : "Connected, no request attributed to it: ")
                                + sample.describeClient(client) + ". "
                                + advise(client, allowsIdlePools)))
                .toList();
    }

    /** Only a downtime forbids idle pools. A client that moved then would skip its comparison and its last gate. */
    private static String advise(ConnectedClient client, boolean allowsIdlePools) {
        String pinning = ClientMessages.advisePinning(client, "the datacenter that stays");
        return allowsIdlePools
                ? pinning + ", or stop it."
                : "Stop it, and keep it stopped until the downtime ends. " + pinning + ".";
    }

    /**
     * Returns the log of client activity since the {@code ProveNoClients} step found the datacenter unused, or empty if
     * none is stored.
     */
    Optional<ClientActivityLog> findLog() {
        return context.notes().find(logKey());
    }

    void saveLog(ClientActivityLog log) {
        context.notes().put(logKey(), log);
    }

    /** Adds to the run's report the clients and requests that were seen during the {@code ProveNoClients} step. */
    void recordProofEvidence(ClientActivityLog log) {
        context.notes()
                .putMeasurement(
                        "clients/proof/" + context.step() + "/" + context.direction(),
                        log.toMeasurement(
                                "Clients of " + datacenter + " during " + context.step(),
                                context,
                                List.of(INACTIVE_CLIENT_BLIND_SPOT)));
    }

    /** Adds to the run's report the clients and requests that were seen after the {@code ProveNoClients} step. */
    void recordEvidenceSinceProof(ClientActivityLog log) {
        context.notes()
                .putMeasurement(
                        logKey().text(),
                        log.toMeasurement(
                                "Clients of " + datacenter + " until its replicas were withdrawn",
                                context,
                                List.of(INACTIVE_CLIENT_BLIND_SPOT, ClientMessages.COMPARISON_BLIND_SPOT)));
    }

    private NoteKey<ClientActivityLog> logKey() {
        return CLIENT_ACTIVITY_LOG_KEY.child(datacenter, context.direction());
    }
}
