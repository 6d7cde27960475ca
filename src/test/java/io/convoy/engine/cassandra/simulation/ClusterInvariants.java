package io.convoy.engine.cassandra.simulation;

import static io.convoy.simulation.VirtualTime.since;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.execution.run.RunState;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Exemption;
import io.convoy.simulation.search.Invariant;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Judges how Convoy treats the nodes: its permits, its schema freeze, its temporary settings and its deletions. */
final class ClusterInvariants {

    /** The time within which the lease monitor has set the guardrails of a restarted node again. */
    private static final Duration MONITOR_DELAY = Duration.ofMinutes(10);

    private final SimulatedCluster cluster;
    private final ServerRing ring;
    private final DroppingJob job;
    private final Duration longestFreeze;
    private final boolean keepsOldData;
    private Instant disturbedAt = Instant.EPOCH;
    private Instant unfrozenAt = VirtualTime.now();

    ClusterInvariants(SimulatedCluster cluster, DroppingJob job, Cluster entry) {
        this.longestFreeze = MigrationTarget.longestFreezeOf(entry);
        this.keepsOldData = Provisioning.of(entry).keepOldData().isPresent();
        this.cluster = cluster;
        this.ring = cluster.ring;
        this.job = job;
    }

    void check() {
        job.findPermitTime().ifPresent(this::checkPermit);
        cluster.roles.checkAccess(cluster.clients);
        if (cluster.clients.isStrayStranded()) {
            throw Invariant.DURABILITY.violated(
                    "stranded-client",
                    StrayClient.NAME + " still uses " + StrayClient.DATACENTER + ", which has lost its replicas");
        }
        for (Server member : ring.members) {
            if (!member.isUp && !member.isLost && !ring.machines.containsKey(member.address)) {
                throw Invariant.PROTECTION.violated("member-deleted", member + " is still in the ring");
            }
        }
    }

    private void checkPermit(Instant grantedAt) {
        if (cluster.streams.isStreaming() || cluster.repairs.streamedAt.isAfter(grantedAt)) {
            throw Invariant.PROTECTION.violated(
                    "permit-during-stream",
                    (cluster.streams.isStreaming() ? "a rebuild" : "a repair")
                            + " streams while a job may drop its table");
        }
        if (ring.members.stream().anyMatch(server -> server.isUp && server.attributes.containsValue(false))) {
            throw Invariant.PROTECTION.violated(
                    "useless-permit",
                    "a guardrail refuses the permitted drop on "
                            + ring.members.stream()
                                    .filter(server -> server.attributes.containsValue(false))
                                    .toList() + " at " + VirtualTime.now());
        }
        ring.replicationOf("system_auth").factors().forEach((datacenter, factor) -> {
            if (ring.listMembers(datacenter).size() <= factor / 2) {
                throw Invariant.PROTECTION.violated("useless-permit", "system_auth has no quorum in " + datacenter);
            }
        });
    }

    /** Checks that the freeze covers the streams and has its gaps, as far as Convoy and all nodes were up. */
    void checkFreeze(boolean isConvoyUp) {
        boolean isFrozen = ring.members.stream().anyMatch(Server::refusesDrops);
        boolean isDisturbed = !isConvoyUp || !cluster.link.isOpen() || !ring.areConnected(ring.members);
        disturbedAt = isDisturbed ? VirtualTime.now() : disturbedAt;
        // The manual allows a late gap if a call takes longer than expected. On overloaded nodes, that has no bound.
        unfrozenAt = !isFrozen || Exemption.LATE_GAP.applyIf(isDisturbed || cluster.repairs.isSlowOneRunning())
                ? VirtualTime.now()
                : unfrozenAt;
        if (since(unfrozenAt)
                        .compareTo(longestFreeze.multipliedBy(3).dividedBy(2).plus(MONITOR_DELAY))
                > 0) {
            throw Invariant.PROTECTION.violated("long-freeze", "drops have been refused since " + unfrozenAt);
        }
        if (cluster.streams.isStreaming()) {
            cluster.streams
                    .listSessions()
                    .map(session -> session.rebuild.startedAt())
                    .filter(start -> since(start).toSeconds() < 10)
                    .max(Comparator.naturalOrder())
                    .ifPresent(this::checkStartOfRebuild);
        }
    }

    /** A guardrail binds only its own node, so one node without it lets a job drop the table. */
    private void checkStartOfRebuild(Instant start) {
        List<Server> unfrozen =
                ring.members.stream().filter(server -> !server.refusesDrops()).toList();
        if (!unfrozen.isEmpty()
                && !Exemption.DISTURBED_FREEZE.applyIf(!start.isAfter(disturbedAt.plus(MONITOR_DELAY)))) {
            throw Invariant.PROTECTION.violated(
                    "unfrozen-stream", "a rebuild begins while " + unfrozen + " allow drops");
        }
        if (cluster.reaper.isRepairing()
                && !Exemption.FORGOTTEN_REAPER_CHANGE.applyIf(cluster.reaper.hasForgottenChange())) {
            throw Invariant.PROTECTION.violated(
                    "repair-during-stream", "a rebuild begins while Reaper's schedule is active");
        }
    }

    void checkEnd(RunState end) {
        checkReplicasOfClients();
        if (cluster.reaper.isPaused()
                && !Exemption.FORGOTTEN_REAPER_CHANGE.applyIf(cluster.reaper.hasForgottenChange())) {
            throw Invariant.PROTECTION.violated("lease-left", "Reaper is paused after the run is " + end.word());
        }
        checkStayingDatacenter();
        if (end instanceof RunState.Succeeded) {
            ring.departed.stream()
                    .filter(server -> !server.isLost && !server.isNew())
                    .forEach(this::checkRetired);
        }
        for (Server server : ring.members) {
            server.attributes.forEach((name, value) -> {
                if (server.isUp
                        && (value instanceof Number limit
                                ? limit.doubleValue() != Server.DEFAULT_LIMIT
                                : !value.equals(true))) {
                    throw Invariant.PROTECTION.violated(
                            "lease-left", name + " is " + value + " on " + server + " after the run is " + end.word());
                }
            });
            if (!(end instanceof RunState.Abandoned)
                    && ((!server.isStaying() && server.isNew() != end instanceof RunState.Succeeded)
                            || !server.hasClients())) {
                throw Invariant.LIVENESS.violated(
                        "unfinished",
                        "the run is " + end.word() + ", but " + server + " is a member of " + server.datacenter
                                + " and the clients use " + cluster.clients.listUsedDatacenters());
            }
        }
    }

    /** An abandoned run may leave clients on either side, but only where they can log in and have all their replicas. */
    private void checkReplicasOfClients() {
        for (String datacenter : cluster.clients.listUsedDatacenters()) {
            if (ring.replicationOf("data1").replicasIn(datacenter) < cluster.replicas
                    || ring.replicationOf("system_auth").replicasIn(datacenter) == 0) {
                throw Invariant.DURABILITY.violated(
                        "stranded-client", "clients use " + datacenter + ", which lacks replicas");
            }
        }
    }

    private void checkStayingDatacenter() {
        boolean hasLostReplicas = ring.members.stream().anyMatch(Server::isStaying)
                && Stream.of("data1", "system_auth")
                        .anyMatch(keyspace ->
                                ring.replicationOf(keyspace).replicasIn(Server.STAYING_DATACENTER) != cluster.replicas);
        if (hasLostReplicas || ring.departed.stream().anyMatch(server -> server.isStaying() && !server.isLost)) {
            throw Invariant.PROTECTION.violated("staying-reduced", "the staying datacenter has lost nodes or replicas");
        }
        if (cluster.repairs.hasMixedStayingData) {
            throw Invariant.PROTECTION.violated("staying-repaired", "a repair has included the staying datacenter");
        }
    }

    private void checkRetired(Server server) {
        boolean exists = ring.machines.containsValue(server);
        if (keepsOldData && !(exists && server.wasSnapshotted)) {
            throw Invariant.PROTECTION.violated(
                    "old-data-not-kept", server + (exists ? " has no snapshot" : " is deleted"));
        }
        if (exists && server.mark.isEmpty()) {
            throw Invariant.LIVENESS.violated("machine-left", server + " is neither deleted nor stopped for good");
        }
    }
}
