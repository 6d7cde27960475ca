package io.convoy.simulation.search;

import io.convoy.inventory.model.ClusterKind;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.nodestatus.NodeLifecycle;
import io.convoy.migration.nodestatus.ObservedNode;
import io.convoy.program.scheduling.triage.RunSignals;
import io.convoy.program.scheduling.triage.Triage;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Compares what conditions, triage and node status state with what has happened in the world during the last few polls. */
final class TruthInvariants {

    private static final int RECENT_POLLS = 3;

    /** Polls can follow each other at once, whereas the watchers and monitors have their own intervals. */
    private static final Duration RECENT_TIME = Duration.ofMinutes(2);

    private final World world;
    private final SimulatedConvoy convoy;
    private final Deque<Instant> polls = new ArrayDeque<>();
    private final Map<String, Instant> runningSince = new HashMap<>();
    private final Map<String, Instant> healthySince = new HashMap<>();
    private Optional<Instant> unharmedSince = Optional.of(Instant.MIN);

    TruthInvariants(World world, SimulatedConvoy convoy) {
        this.world = world;
        this.convoy = convoy;
        recordNodes(Instant.MIN);
    }

    void recordPoll() {
        polls.addLast(VirtualTime.now());
        if (polls.size() > RECENT_POLLS) {
            polls.removeFirst();
        }
    }

    /** Returns the running nodes. */
    Map<String, NodeHealth> recordWorld(Set<Harm> harms) {
        unharmedSince = harms.stream().anyMatch(Harm::affectsClients)
                ? Optional.empty()
                : unharmedSince.or(() -> Optional.of(VirtualTime.now()));
        return recordNodes(VirtualTime.now());
    }

    private Map<String, NodeHealth> recordNodes(Instant now) {
        Map<String, NodeHealth> nodes = world.listRunningNodes();
        runningSince.keySet().retainAll(nodes.keySet());
        healthySince.keySet().removeIf(address -> nodes.get(address) != NodeHealth.HEALTHY);
        nodes.forEach((address, health) -> {
            runningSince.putIfAbsent(address, now);
            if (health == NodeHealth.HEALTHY) {
                healthySince.putIfAbsent(address, now);
            }
        });
        return nodes;
    }

    void checkConditions(List<Condition> conditions) {
        for (Condition condition : conditions) {
            boolean claimsDown = NodeClaims.claimsDown(condition.code());
            if (claimsDown || NodeClaims.claimsMissing(condition.code())) {
                for (String address : NodeClaims.listAddresses(condition.subject(), condition.text())) {
                    require(
                            isRecent((claimsDown ? runningSince : healthySince).getOrDefault(address, Instant.MAX)),
                            "healthy-node-named",
                            address + " runs, but " + condition.code() + " says: " + condition.text());
                }
            }
        }
    }

    void checkTriage(RunSignals signals) {
        checkConditions(signals.conditions());
        for (Triage.TriageAnswer answer : List.of(signals.assessClients(), signals.assessData())) {
            require(
                    answer.verdict() != Triage.TriageVerdict.YES || isRecent(unharmedSince.orElse(Instant.MAX)),
                    "harm-claimed",
                    "nothing is harmed, but triage says: " + answer);
        }
    }

    void checkStatus(List<ObservedNode> nodes) {
        boolean isLinkOpen = convoy.get(ConvoyLink.class).isOpen();
        for (ObservedNode node : nodes) {
            boolean claimsMissing = node.lifecycle() == NodeLifecycle.UNREACHABLE
                    && isLinkOpen
                    && convoy.entry().kind() == ClusterKind.CASSANDRA;
            require(
                    !(NodeClaims.claimsDown(node.lifecycle()) || claimsMissing)
                            || isRecent(healthySince.getOrDefault(node.address(), Instant.MAX)),
                    "status",
                    "a healthy node has the status " + node);
        }
    }

    private boolean isRecent(Instant time) {
        return time.isAfter(VirtualTime.now().minus(RECENT_TIME))
                || (!polls.isEmpty() && !time.isBefore(polls.getFirst()));
    }

    private void require(boolean holds, String symptom, String detail) {
        if (!holds) {
            throw Invariant.TRUTH.violated(symptom, StepNames.nameOf(convoy.position()) + ": " + detail);
        }
    }
}
