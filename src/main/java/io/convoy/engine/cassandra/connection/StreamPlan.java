package io.convoy.engine.cassandra.connection;

import com.datastax.oss.driver.api.core.cql.Row;
import io.convoy.inventory.model.Endpoint;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import javax.management.openmbean.CompositeData;

/**
 * A streaming operation between one node and its peers.
 *
 * @param isFollower whether the peer initiated the stream
 * @param operation the operation, for example {@code Rebuild}
 * @param peers the addresses of the peers, without ports
 * @param startedAt the start time on the node's own clock; the epoch if the node does not report it
 */
public record StreamPlan(
        UUID id,
        boolean isFollower,
        String operation,
        List<String> peers,
        Status status,
        Instant startedAt,
        ByteCounts bytes,
        Optional<String> failureCause) {

    /** The state of a stream plan. */
    public enum Status {
        INIT,
        START,
        SUCCESS,
        FAILURE
    }

    /** The bytes transferred so far and the total bytes to transfer, in each direction. */
    public record ByteCounts(long received, long toReceive, long sent, long toSend) {

        public long total() {
            return toReceive + toSend;
        }

        public double fraction() {
            long totalBytes = total();
            return totalBytes == 0 ? 0 : Math.min(1, (double) (received + sent) / totalBytes);
        }
    }

    public StreamPlan {
        peers = List.copyOf(peers);
    }

    static StreamPlan of(Row row) {
        return new StreamPlan(
                Objects.requireNonNull(row.getUuid("id")),
                row.getBoolean("follower"),
                Objects.requireNonNullElse(row.getString("operation"), "stream"),
                Objects.requireNonNullElse(row.getList("peers", String.class), List.<String>of()).stream()
                        .map(StreamPlan::withoutPort)
                        .toList(),
                Status.valueOf(Objects.requireNonNull(row.getString("status")).toUpperCase(Locale.ROOT)),
                Objects.requireNonNullElse(row.getInstant("status_init_timestamp"), Instant.EPOCH),
                new ByteCounts(
                        row.getLong("bytes_received"),
                        row.getLong("bytes_to_receive"),
                        row.getLong("bytes_sent"),
                        row.getLong("bytes_to_send")),
                Optional.ofNullable(row.getString("failure_cause")));
    }

    /**
     * Converts one of the StreamManager MBean's current streams. The MBean reports neither the start time nor the
     * initiator. In a rebuild or bootstrap, the node that has something to send is the follower.
     */
    static StreamPlan ofRunning(CompositeData stream) {
        ByteCounts bytes = new ByteCounts(
                (Long) stream.get("currentRxBytes"),
                (Long) stream.get("totalRxBytes"),
                (Long) stream.get("currentTxBytes"),
                (Long) stream.get("totalTxBytes"));
        return new StreamPlan(
                UUID.fromString((String) stream.get("planId")),
                bytes.toSend() > 0 && bytes.toReceive() == 0,
                (String) stream.get("description"),
                Stream.of((CompositeData[]) stream.get("sessions"))
                        .map(session -> Endpoint.normalizeHost((String) session.get("peer")))
                        .distinct()
                        .toList(),
                Status.START,
                Instant.EPOCH,
                bytes,
                Optional.empty());
    }

    public boolean isRunning() {
        return status == Status.INIT || status == Status.START;
    }

    public boolean isRebuild() {
        return !isFollower && operation.equalsIgnoreCase("Rebuild");
    }

    /**
     * Returns whether this is a repair that has transferred nothing. Cassandra lists other tools' preview
     * repairs in this way.
     */
    public boolean mayBePreview() {
        return operation.equalsIgnoreCase("Repair") && bytes.received() + bytes.sent() == 0;
    }

    // A peer is formatted as "/127.0.0.1:7000" or "/[::1]:7000".
    private static String withoutPort(String peer) {
        String address = peer.substring(peer.indexOf('/') + 1);
        int colon = address.lastIndexOf(':');
        return Endpoint.normalizeHost((colon < 0 ? address : address.substring(0, colon)).replaceAll("[\\[\\]]", ""));
    }
}
