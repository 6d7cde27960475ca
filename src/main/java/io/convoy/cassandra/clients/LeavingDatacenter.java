package io.convoy.cassandra.clients;

import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.StepContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tracks the clients of a datacenter that will be removed, from the proof that no client is left until its replicas are
 * withdrawn.
 */
final class LeavingDatacenter {

    private static final String SWITCHED_OFF =
            "A client that sent nothing and held no connection at any sample, such as a job with a longer period, is not seen."
                    + " Neither are a client's contact points.";

    private final ClientSampler sampler;
    private final String datacenter;
    private final StepContext context;

    LeavingDatacenter(ClientSampler sampler, String datacenter, StepContext context) {
        this.sampler = sampler;
        this.datacenter = datacenter;
        this.context = context;
    }

    ClientSample sample() {
        return sampler.sample(context.cluster(), datacenter, context.now());
    }

    /**
     * Returns an objection for each application that is connected.
     *
     * @param allowsIdlePools whether to ignore a client that sends only heartbeats, is also connected to another
     *     datacenter, and has a driver that keeps pools to all nodes. Any other idle client may be a forgotten job
     *     between two executions.
     */
    List<StepObjection> listConnected(ClientSample sample, ClientActivity activity, boolean allowsIdlePools) {
        List<ConnectedClient> connected = new ArrayList<>(sample.distinctClients());
        connected.removeIf(ConnectedClient::isTool);
        Predicate<ConnectedClient> isWorking =
                client -> activity.workingClients().contains(client.name());
        Predicate<ConnectedClient> isIdlePool = isWorking.negate().and(ConnectedClient::mayUseAllDatacenters);
        if (allowsIdlePools && connected.stream().anyMatch(isIdlePool)) {
            Set<String> elsewhere = sampler.listClientsOutside(context.cluster(), datacenter).stream()
                    .map(ConnectedClient::name)
                    .collect(Collectors.toSet());
            connected.removeIf(isIdlePool.and(client -> elsewhere.contains(client.name())));
        }
        return connected.stream()
                .map(client -> StepObjection.waivable(
                        "client",
                        client.name(),
                        (isWorking.test(client) ? "Sends requests: " : "Connected, no request attributed to it: ")
                                + sample.describe(client) + ". "
                                + ClientMessages.advise(client, "the datacenter that stays") + ", or stop it."))
                .toList();
    }

    /** Returns the log that starts with the last sample of the proof, if there is one. */
    Optional<ClientLog> findLog() {
        return context.notes().find(key(), ClientLog.class);
    }

    void keep(ClientLog log) {
        context.notes().put(key(), log);
    }

    void measureProof(ClientLog log) {
        context.notes()
                .putMeasurement(
                        "clients/proof/" + context.step() + "/" + context.direction(),
                        log.toMeasurement(
                                "Clients of " + datacenter + " during " + context.step(),
                                context,
                                List.of(SWITCHED_OFF)));
    }

    void measureSinceProof(ClientLog log) {
        context.notes()
                .putMeasurement(
                        key(),
                        log.toMeasurement(
                                "Clients of " + datacenter + " until its replicas were withdrawn",
                                context,
                                List.of(SWITCHED_OFF, ClientMessages.COMPARISON_BLIND_SPOT)));
    }

    private String key() {
        return "clients/leaving/" + datacenter + "/" + context.direction();
    }
}
