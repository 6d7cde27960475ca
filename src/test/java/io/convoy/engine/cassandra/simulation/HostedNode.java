package io.convoy.engine.cassandra.simulation;

import io.convoy.simulation.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** A node of a {@link HostedRing}. It exists for as long as its volume. */
public final class HostedNode {
    private final SimulatedCluster cluster;
    private final ServerRing ring;
    private final Server server;
    private boolean isStopped;
    private Instant startedAt;

    HostedNode(SimulatedCluster cluster, Server server) {
        this.cluster = cluster;
        this.ring = cluster.ring;
        this.server = server;
        this.startedAt = server.startedAt;
    }

    public String address() {
        return server.address;
    }

    public String rack() {
        return server.rack;
    }

    public boolean isUp() {
        return server.isUp;
    }

    public boolean isLost() {
        return server.isLost;
    }

    public boolean isMember() {
        return ring.members.contains(server);
    }

    public boolean isStopped() {
        return isStopped;
    }

    /** Returns whether a machine's fault has ended the process since the platform started it. */
    public boolean hasCrashed() {
        return !isStopped && !startedAt.equals(server.startedAt);
    }

    /** Returns whether the platform could start the node now, because nothing else keeps it down. */
    public boolean canStart() {
        return isStopped && server.outages == 1;
    }

    public boolean hasUserReplicas() {
        return isMember()
                && !isLost()
                && cluster.listUserTables().stream()
                        .anyMatch(table -> ring.replicationOf(table.keyspace()).replicasIn(server.datacenter) > 0);
    }

    public void stop() {
        if (!isStopped) {
            isStopped = true;
            cluster.stop(server);
            server.forgetMemory();
            server.mark = Optional.of("stopped by its platform");
            VirtualTime.after(Duration.ZERO, () -> cluster.clients.writeBurst(ring.members, false));
        }
    }

    public void start(String address) {
        isStopped = false;
        server.mark = Optional.empty();
        server.forgetMemory();
        startedAt = server.startedAt;
        ring.changeAddress(server, address);
        cluster.resume(server);
    }

    /** Deletes the node's rows on request. Unlike {@link #loseVolume}, this excuses no loss. */
    public void deleteVolume() {
        stop();
        server.isVolumeDeleted = true;
        cluster.rows.listAll().filter(row -> row.cells.remove(server) != null).forEach(cluster.rows.changed::add);
        if (!isMember()) {
            ring.machines.remove(server.address);
        }
    }

    public void loseVolume() {
        cluster.clients.writeBurst(ring.members, false);
        cluster.membership.destroy(server);
    }

    /** Starts an empty node in place of this lost one. */
    public HostedNode replace(String address) {
        return new HostedNode(cluster, cluster.membership.replace(server, address));
    }

    /** Starts a node that was removed while it was down. It finds its saved peers, and keeps its host id and tokens. */
    public HostedNode rejoin(String address) {
        Server returned = ring.join(new Server(server.hostId, address, server.datacenter, server.rack, server.tokens));
        returned.settings.putAll(server.settings);
        returned.wasSnapshotted = server.wasSnapshotted;
        return new HostedNode(cluster, returned);
    }

    public void remove() {
        cluster.membership.remove(server);
    }

    public void repairLocally() {
        cluster.membership.repairLocally(server);
    }

    /** Runs a plain {@code nodetool rebuild}, which skips the ranges that the node has noted as copied. The result is its error. */
    public CompletableFuture<Optional<String>> rebuild(String source) {
        CompletableFuture<Optional<String>> result = CompletableFuture.completedFuture(Optional.empty());
        for (String keyspace : List.copyOf(ring.keyspaces.keySet())) {
            result = result.thenCompose(
                    error -> error.isPresent() ? CompletableFuture.completedFuture(error) : rebuild(source, keyspace));
        }
        return result;
    }

    private CompletableFuture<Optional<String>> rebuild(String source, String keyspace) {
        CompletableFuture<Optional<String>> result = new CompletableFuture<>();
        // The previous keyspace's streams are still being closed when its result arrives.
        VirtualTime.after(Duration.ZERO, () -> {
            List<Span> missing = ring.listOwners().keySet().stream()
                    .filter(token -> ring.keyspaces.containsKey(keyspace)
                            && ring.listReplicas(keyspace, token).contains(server))
                    .map(token -> ServerRing.spanTo(token, ring.listOwners()))
                    .filter(span -> !server.availableRanges
                            .getOrDefault(keyspace, Set.of())
                            .contains(span.toBlob()))
                    .toList();
            if (missing.isEmpty()) {
                result.complete(Optional.empty());
            } else if (ring.sizeOf(keyspace) == 0) {
                result.complete(copyAtOnce(source, keyspace, missing));
            } else {
                CompletableFuture<Void> unused = cluster.streams
                        .rebuild(
                                server,
                                keyspace,
                                missing,
                                ring.listMembers(source).stream()
                                        .map(Server::toString)
                                        .toList())
                        .thenAccept(result::complete);
            }
        });
        return result;
    }

    /** Copies one of Cassandra's or Reaper's keyspaces, which have no size here and no table that a job drops. */
    private Optional<String> copyAtOnce(String source, String keyspace, List<Span> spans) {
        for (Span span : spans) {
            Optional<Server> sender = ring.listReplicas(keyspace, span.right(), List.of(source)).stream()
                    .filter(replica -> ring.canReach(server, replica))
                    .findFirst();
            if (sender.isEmpty()) {
                return Optional.of("Unable to find sufficient sources for streaming range " + span);
            }
            cluster.rows
                    .listIn(keyspace, span)
                    .forEach(row -> cluster.rows.store(row, server, row.readOn(sender.get())));
            server.availableRanges
                    .computeIfAbsent(keyspace, key -> new HashSet<>())
                    .add(span.toBlob());
        }
        return Optional.empty();
    }
}
