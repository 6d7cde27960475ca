package io.convoy.cassandra.clients;

import io.convoy.base.DurationText;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.CassandraStep.ProveNoClients;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Waits until a datacenter has been quiet for the step's quiet period. Quiet means that no application was connected at
 * any sample and that no node coordinated a request for an application's table, even for a short-lived client. {@link
 * ReturnedClientsGuard} continues from the last sample.
 */
@Singleton
final class ProveNoClientsHandler implements StepHandler<ProveNoClients, ProveNoClientsHandler.Memory> {

    private final ClientSampler sampler;

    /**
     * The progress of the proof, stored between polls.
     *
     * @param taken when the quiet period began
     * @param requests unused; earlier releases stored their sample here, and their proof starts again
     * @param hasUnknownSender whether the quiet period began with requests that no client explains
     */
    record Memory(
            Instant taken,
            Map<String, Map<String, Long>> requests,
            Optional<ClientLog> log,
            Optional<Boolean> hasUnknownSender) {}

    ProveNoClientsHandler(ClientSampler sampler) {
        this.sampler = sampler;
    }

    @Override
    public Class<ProveNoClients> stepType() {
        return ProveNoClients.class;
    }

    @Override
    public Class<Memory> memoryType() {
        return Memory.class;
    }

    @Override
    public Outcome advance(ProveNoClients step, StepContext context, StepMemory<Memory> memory) {
        LeavingDatacenter leaving = new LeavingDatacenter(sampler, step.datacenter(), context);
        ClientSample sample = leaving.sample();
        // A node that gossip reports as down may still serve clients, unless it refuses connections.
        Map<String, String> unknown = new TreeMap<>(sample.unread());
        unknown.entrySet()
                .removeIf(node ->
                        sample.down().contains(node.getKey()) && node.getValue().contains("refused"));
        if (!unknown.isEmpty()) {
            return ClientMessages.cannotRead(unknown);
        }
        Optional<Memory> known = memory.get().filter(earlier -> earlier.log().isPresent());
        ClientLog earlier = known.flatMap(Memory::log).orElseGet(() -> ClientLog.beginWith(sample));
        ClientActivity activity = earlier.compare(sample, ClientActivity.OwnReads.NONE, context);
        ClientLog log = earlier.add(sample, activity, false);
        Optional<Outcome> connected = StepObjections.raise(
                context,
                "Clients are still connected to " + step.datacenter(),
                leaving.listConnected(sample, activity, step.allowsIdlePools().orElse(false)),
                ClientTimes.POLL);

        boolean isDisturbed = connected.isPresent()
                || !activity.isQuiet()
                || !activity.restartedNodes().isEmpty();
        Instant quietSince =
                isDisturbed ? context.now() : known.map(Memory::taken).orElse(context.now());
        boolean hasUnknownSender = isDisturbed
                ? activity.hasUnknownSender()
                : known.flatMap(Memory::hasUnknownSender).orElse(false);
        memory.set(new Memory(quietSince, Map.of(), Optional.of(log), Optional.of(hasUnknownSender)));
        leaving.measureProof(log);
        if (connected.isPresent()) {
            return connected.get();
        }
        Duration quiet = quietTime(step, context);
        if (context.now().isBefore(quietSince.plus(quiet))) {
            return awaitQuiet(step.datacenter(), quiet, log, quietSince, hasUnknownSender);
        }
        leaving.keep(ClientLog.beginWith(sample));
        return done(step, sample, quietSince, context);
    }

    /**
     * Returns the required quiet period. It is short in the rollback of a datacenter that was never verified, because
     * no client or periodic job was directed there.
     */
    private static Duration quietTime(ProveNoClients step, StepContext context) {
        return new FillingDatacenter(step.datacenter(), context).isRolledBackUnverified()
                ? Collections.min(List.of(step.apart(), ClientTimes.SHORT_QUIET))
                : step.apart();
    }

    private static Outcome awaitQuiet(
            String datacenter, Duration quiet, ClientLog log, Instant quietSince, boolean hasUnknownSender) {
        Duration poll =
                ClientTimes.pollUntil(quietSince.plus(quiet), log.latest().taken());
        String wait = "No request has reached " + datacenter + " since " + DurationText.formatInstant(quietSince)
                + "; waits for " + DurationText.format(quiet) + " without any";
        return hasUnknownSender
                ? Outcome.NeedsOperator.of(
                        "A client that Convoy cannot name has used " + datacenter + ". " + wait,
                        List.of(
                                "Find the sender by its tables, and move or stop it: "
                                        + ClientMessages.listRequests(log.requests())
                                        + ". It connects only briefly, like a periodic job, or sends hardly more than heartbeats."),
                        poll)
                : Outcome.waiting(wait, poll);
    }

    private static Outcome done(ProveNoClients step, ClientSample sample, Instant quietSince, StepContext context) {
        List<String> evidence = new ArrayList<>();
        String nodes = Plurals.format(sample.nodes().size(), "node") + " of " + step.datacenter();
        evidence.add("From " + DurationText.formatInstant(quietSince) + " to " + DurationText.formatInstant(sample.taken())
                + " the " + nodes + " counted no request for a table of an application, waived clients aside");
        if (sample.distinctClients().isEmpty()) {
            evidence.add("No client was connected at the last sample");
        }
        for (ConnectedClient client : sample.distinctClients()) {
            evidence.add(client.name() + " is still connected (" + sample.describe(client) + "): "
                    + explain(client, context) + ". Check that its contact points are in a datacenter that stays");
        }
        sample.unread().keySet().forEach(node -> evidence.add(node + " is down and was not read"));
        return new Outcome.Done(evidence);
    }

    private static String explain(ConnectedClient client, StepContext context) {
        if (client.isTool()) {
            return "the setting convoy.cassandra.tools names it";
        }
        return StepObjections.isWaived(context, client.waiverName())
                ? "it is waived"
                : "it is idle here and connected elsewhere too, as gocql is without a HostFilter";
    }
}
