package io.convoy.cassandra.ring;

import com.datastax.oss.driver.api.core.cql.Row;
import io.convoy.inventory.model.Endpoint;
import java.net.InetAddress;
import java.util.Objects;
import java.util.Set;

/**
 * A Cassandra node as {@code system.local} or the table of peers lists it.
 *
 * @param address the broadcast address, by which other nodes know it
 * @param cqlEndpoint the address and port on which it serves clients
 * @param tokenCount the number of tokens that it owns
 */
public record Peer(
        String address,
        Endpoint cqlEndpoint,
        String hostId,
        String datacenter,
        String rack,
        String version,
        String schemaVersion,
        int tokenCount) {

    static Peer fromLocalRow(Row row, int nativePort) {
        return of(
                row, readAddress(row, "broadcast_address"), new Endpoint(readAddress(row, "rpc_address"), nativePort));
    }

    static Peer fromPeerRow(Row row, int defaultPort) {
        int port = row.getColumnDefinitions().contains("native_port") ? row.getInt("native_port") : defaultPort;
        return of(row, readAddress(row, "peer"), new Endpoint(readAddress(row, "native_address"), port));
    }

    private static Peer of(Row row, String address, Endpoint cqlEndpoint) {
        Set<String> tokens = row.getSet("tokens", String.class);
        return new Peer(
                address,
                cqlEndpoint,
                String.valueOf(row.getUuid("host_id")),
                readTextOrUnknown(row, "data_center"),
                readTextOrUnknown(row, "rack"),
                readTextOrUnknown(row, "release_version"),
                String.valueOf(row.getUuid("schema_version")),
                tokens == null ? 0 : tokens.size());
    }

    private static String readAddress(Row row, String column) {
        InetAddress address = Objects.requireNonNull(row.getInetAddress(column), column);
        return address.getHostAddress();
    }

    // Returns a column's text, or {@code unknown} if it is null. Cassandra lists a joining node before all of its
    // columns are filled.
    private static String readTextOrUnknown(Row row, String column) {
        return Objects.requireNonNullElse(row.getString(column), "unknown");
    }
}
