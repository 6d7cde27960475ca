package io.convoy.engine.cassandra.clients;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep.ProveNoClients;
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
 * Checks that clients have stopped using a datacenter, by waiting until it has been quiet for the period that the step
 * specifies. Quiet means that no application was connected at any poll and that no node coordinated a request for an
 * application's table, even for a short-lived client. The last counter values are stored, so that {@link
 * ReturnedClientsGuard} can detect later requests.
 *
 * <p>The length of the quiet period is the step's parameter {@code apart}. A connected application is reported as an
 * objection, a named reason not to continue. The operator can waive a client, which excludes it from the check.
 */
@Singleton
final class ProveNoClientsHandler implements StepHandler<ProveNoClients, ProveNoClientsHandler.Memory> {

    /**
     * A restart erases a node's counters. If the gap in its samples is at most this part of the quiet time, it only prolongs that time.
     * Otherwise a large datacenter, in which some node reboots every day, would never be proven quiet.
     */
    private static final int TOLERATED_GAP_DIVISOR = 100;

    private final ClientSampler sampler;

    /**
     * The state that the step keeps between polls while it waits for the datacenter to be without clients.
     *
     * @param taken when the current quiet period, one without client activity, began
     * @param requests unused; earlier Convoy releases stored their counters here, and a step that such a release began
     *     restarts its wait
     * @param log the clients and request counters that the samples have shown so far
     * @param hasUnknownSender whether the last requests before the quiet period came from a client that could not be
     *     identified
     */
    record Memory(
            Instant taken,
            Map<String, Map<String, Long>> requests,
            Optional<ClientActivityLog> log,
            Optional<Boolean> hasUnknownSender) {}

    ProveNoClientsHandler(ClientSampler sampler) {
        this.sampler = sampler;
    }

    @Override
    public Outcome advance(ProveNoClients step, StepContext context, StepMemory<Memory> memory) {
        LeavingDatacenterClientTracker tracker =
                new LeavingDatacenterClientTracker(sampler, step.datacenter(), context);
        ClientSample sample = tracker.takeSample();
        // A node that could not be read may still serve clients, so it blocks the step. It is ignored only if gossip
        // reports it as down and it is also known to be stopped.
        Map<String, String> unreadNodes = new TreeMap<>(sample.unread());
        unreadNodes
                .entrySet()
                .removeIf(node -> sample.down().contains(node.getKey()) && sampler.isStopped(context, node.getKey()));
        if (!unreadNodes.isEmpty()) {
            return ClientMessages.blockOnUnreadNodes(unreadNodes);
        }
        Optional<Memory> storedMemory =
                memory.get().filter(stored -> stored.log().isPresent());
        ClientActivityLog storedLog =
                storedMemory.flatMap(Memory::log).orElseGet(() -> ClientActivityLog.startWith(sample));
        Optional<ClientActivityLog> withLateNodes = storedLog.adoptLateNodes(sample);
        ClientActivityLog previousLog = withLateNodes.orElse(storedLog);
        ClientActivity activity = previousLog.computeActivity(sample, ClientActivity.OwnReads.NONE, context);
        ClientActivityLog log = previousLog.addSample(sample, activity, false);
        Optional<Outcome> objectionOutcome = StepObjections.raise(
                RunCode.CLIENTS_REMAIN,
                context,
                "Clients are still connected to " + step.datacenter(),
                tracker.listConnectedClientObjections(
                        sample, activity, step.allowsIdlePools().orElse(false)),
                ClientCheckIntervals.POLL_INTERVAL);

        Duration quietPeriod = requiredQuietPeriod(step, context);
        Duration unobserved = activity.restartedNodes().isEmpty()
                ? Duration.ZERO
                : Duration.between(sample.findIntervalStart(previousLog.latest()), sample.taken());
        boolean restartsQuietPeriod = objectionOutcome.isPresent()
                || withLateNodes.isPresent()
                || !activity.isQuiet()
                || unobserved.compareTo(quietPeriod.dividedBy(TOLERATED_GAP_DIVISOR)) > 0;
        Instant quietSince = restartsQuietPeriod
                ? context.now()
                : storedMemory.map(stored -> stored.taken().plus(unobserved)).orElse(context.now());
        boolean hasUnknownSender = restartsQuietPeriod
                ? activity.hasUnknownSender()
                : storedMemory.flatMap(Memory::hasUnknownSender).orElse(false);
        memory.set(new Memory(quietSince, Map.of(), Optional.of(log), Optional.of(hasUnknownSender)));
        tracker.recordProofEvidence(log);
        if (objectionOutcome.isPresent()) {
            return objectionOutcome.get();
        }
        if (context.now().isBefore(quietSince.plus(quietPeriod))) {
            return awaitQuiet(step.datacenter(), quietPeriod, log, quietSince, hasUnknownSender);
        }
        tracker.saveLog(ClientActivityLog.startWith(sample));
        return toDoneOutcome(step, log, sample, quietSince, context);
    }

    /**
     * Returns how long the datacenter must receive no client requests. The period is short when a rollback removes a
     * new datacenter whose data was never verified, because no client or periodic job has been directed there.
     */
    private static Duration requiredQuietPeriod(ProveNoClients step, StepContext context) {
        return new NewDatacenterClientTracker(step.datacenter(), context).isRolledBackUnverified()
                ? Collections.min(List.of(step.apart(), ClientCheckIntervals.SHORT_QUIET_PERIOD))
                : step.apart();
    }

    private static Outcome awaitQuiet(
            String datacenter,
            Duration quietPeriod,
            ClientActivityLog log,
            Instant quietSince,
            boolean hasUnknownSender) {
        Duration pollDelay = ClientCheckIntervals.pollDelayUntil(
                quietSince.plus(quietPeriod), log.latest().taken());
        String message = "No request has reached " + datacenter + " since " + DurationText.formatInstant(quietSince)
                + "; waits for " + DurationText.format(quietPeriod) + " without any";
        return hasUnknownSender
                ? Outcome.NeedsOperator.of(
                        CassandraCode.UNNAMED_CLIENT,
                        "A client that Convoy cannot name has used " + datacenter + ". " + message,
                        List.of(
                                "Find the sender by its tables, and move or stop it: "
                                        + ClientMessages.formatRequestCounts(log.requests())
                                        + ". It connects only briefly, like a periodic job, or sends hardly more than heartbeats."),
                        pollDelay)
                : Outcome.countingDown(message, pollDelay, log.latest().taken());
    }

    private static Outcome toDoneOutcome(
            ProveNoClients step, ClientActivityLog log, ClientSample sample, Instant quietSince, StepContext context) {
        List<String> evidence = new ArrayList<>();
        String nodeCountText = Plurals.format(sample.nodes().size(), "node") + " of " + step.datacenter();
        evidence.add("From " + DurationText.formatInstant(quietSince) + " to "
                + DurationText.formatInstant(sample.taken()) + " the " + nodeCountText
                + " counted no request for a table of an application, waived clients aside");
        if (sample.distinctClients().isEmpty()) {
            evidence.add("No client was connected at the last sample");
        }
        for (ConnectedClient client : sample.distinctClients()) {
            evidence.add(client.name() + " is still connected (" + sample.describeClient(client) + "): "
                    + explainWhyIgnored(client, context)
                    + ". Check that its contact points are in a datacenter that stays");
        }
        if (sample.hasOnlyTotals()) {
            evidence.add(
                    "Cassandra 3.11 only counts its connections and its writes, so every write counted as a client's");
        }
        sample.unread().keySet().forEach(node -> evidence.add(node + " is down and was not read"));
        evidence.addAll(log.gaps());
        return new Outcome.Done(evidence);
    }

    private static String explainWhyIgnored(ConnectedClient client, StepContext context) {
        if (client.isTool()) {
            return "the setting convoy.cassandra.tools names it";
        }
        return StepObjections.isWaived(context, client.waiverName())
                ? "it is waived"
                : "it is idle here and connected elsewhere too, as gocql is without a HostFilter";
    }
}
