package io.convoy.engine.cassandra.guards;

import io.convoy.common.base.DurationText;
import io.convoy.engine.cassandra.baseline.HintCounters;
import io.convoy.engine.cassandra.model.CassandraVersion;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Step;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Blocks the removal of a datacenter's replicas while its nodes hold hints for another datacenter. Each pending hint is
 * a write that the remaining datacenter does not have yet.
 *
 * <p>The last pass covers the hints from before its start, but not those of a waived client or a waived table.
 */
@Singleton
public final class HintDeliveryGuard implements DeletionGuard {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);

    private final GuardClusterAccess clusterAccess;

    HintDeliveryGuard(GuardClusterAccess clusterAccess) {
        this.clusterAccess = clusterAccess;
    }

    @Override
    public StepObjection describeRisk(Step step, Position position) {
        String leavingDatacenters =
                ReplicaRemoval.joinNames(ReplicaRemoval.listPlanned(step, position), ReplicaRemoval::leavingDatacenter);
        return StepObjection.loss(
                "hints",
                leavingDatacenters,
                "Writes that nodes of " + leavingDatacenters + " still hold as hints for another datacenter.");
    }

    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        List<String> leavingDatacenters = ReplicaRemoval.listPending(step, position, context, clusterAccess).stream()
                .map(ReplicaRemoval::leavingDatacenter)
                .distinct()
                .toList();
        if (leavingDatacenters.isEmpty()) {
            return Optional.empty();
        }
        Ring ring = clusterAccess.readReplicaLayout(context.cluster()).ring();
        // Nodes that are down are skipped here, because LastPassGuard already blocks the step for them.
        List<String> downAddresses = clusterAccess.listDownNodes(context.cluster(), ring).stream()
                .map(Peer::address)
                .toList();
        return leavingDatacenters.stream()
                .flatMap(datacenter -> checkDatacenter(datacenter, ring, downAddresses, context).stream())
                .findFirst();
    }

    /**
     * Makes the step wait while a live node of the datacenter holds hints for a live node in another datacenter. It
     * also waits shortly after a node has written a hint, because Cassandra lists a hint as pending only after a delay.
     * Otherwise it records the hint counts in the run's report and returns empty.
     */
    private Optional<Outcome> checkDatacenter(
            String datacenter, Ring ring, List<String> downAddresses, StepContext context) {
        List<String> liveAddresses = ring.peersIn(datacenter).stream()
                .map(Peer::address)
                .filter(address -> !downAddresses.contains(address))
                .toList();
        Map<String, GuardClusterAccess.NodeHints> hints =
                new TreeMap<>(clusterAccess.readHints(context.cluster(), datacenter, liveAddresses));
        HintCounters counters = HintCounters.trackCounters(
                context,
                datacenter,
                hints.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, node -> node.getValue()
                        .totalWritten())));
        List<String> nodesWithHints = hints.entrySet().stream()
                .filter(node -> !downAddresses.containsAll(node.getValue().pendingFor()))
                .map(Map.Entry::getKey)
                .toList();
        if (!nodesWithHints.isEmpty()) {
            return Optional.of(Outcome.waiting(
                    "No replica is removed while hints for another datacenter wait on "
                            + String.join(", ", nodesWithHints),
                    POLL_INTERVAL));
        }
        if (!counters.areAllListed(context.now())) {
            return Optional.of(Outcome.waiting(
                    "No replica is removed until " + datacenter + " has written no hint for "
                            + DurationText.format(HintCounters.LISTING_DELAY),
                    POLL_INTERVAL));
        }
        boolean areHintsListed = ring.peersIn(datacenter).stream()
                .allMatch(peer -> CassandraVersion.parse(peer.version()).has(NodeFeature.PENDING_HINTS));
        context.notes()
                .putMeasurement(
                        "hints/" + datacenter,
                        toMeasurement(datacenter, hints, downAddresses, areHintsListed, context.now()));
        return Optional.empty();
    }

    private static Measurement toMeasurement(
            String datacenter,
            Map<String, GuardClusterAccess.NodeHints> hints,
            List<String> downAddresses,
            boolean areHintsListed,
            Instant now) {
        return new Measurement(
                "Hints on " + datacenter + " before it gave up replicas",
                now,
                (areHintsListed
                                ? "Convoy read system_views.pending_hints and the TotalHints counter of each node"
                                : "This Cassandra version does not list pending hints, so Convoy estimated them from each node's counters of written and delivered hints")
                        + " before every change; this is the last reading. The counters were zero or had stood still for "
                        + DurationText.format(HintCounters.LISTING_DELAY) + ".",
                List.of("node", "hints written since its start", "nodes elsewhere with pending hints"),
                hints.entrySet().stream()
                        .map(node -> List.of(
                                node.getKey(),
                                String.valueOf(node.getValue().totalWritten()),
                                String.valueOf(node.getValue().pendingFor().size())))
                        .toList(),
                downAddresses.stream()
                        .map(address -> "Node " + address + " was down: hints on it and for it were not checked.")
                        .toList());
    }
}
