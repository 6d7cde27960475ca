package io.convoy.cassandra.ring;

import com.datastax.oss.driver.api.core.cql.Row;
import io.convoy.inventory.model.Endpoint;
import java.net.InetAddress;
import java.util.Objects;
import java.util.Set;

/**
 * A Cassandra node as {@code system.local} or {@code system.peers_v2} lists it.
 *
 * @param address the broadcast address, by which other nodes know it
 * @param cqlEndpoint the address and port on which it serves clients
 * @param tokenCount the number of tokens that it owns
 */
public record Peer(
        String address,
        Endpoint cql,
        String hostId,
        String datacenter,
        String rack,
        String version,
        String schemaVersion,
        int tokens) {

    static Peer local(Row row, int nativePort) {
        return of(row, text(row, "broadcast_address"), new Endpoint(text(row, "rpc_address"), nativePort));
    }

    static Peer other(Row row) {
        return of(row, text(row, "peer"), new Endpoint(text(row, "native_address"), row.getInt("native_port")));
    }

    private static Peer of(Row row, String address, Endpoint cql) {
        Set<String> tokens = row.getSet("tokens", String.class);
        return new Peer(
                address,
                cql,
                String.valueOf(row.getUuid("host_id")),
                word(row, "data_center"),
                word(row, "rack"),
                word(row, "release_version"),
                String.valueOf(row.getUuid("schema_version")),
                tokens == null ? 0 : tokens.size());
    }

    private static String text(Row row, String column) {
        InetAddress address = Objects.requireNonNull(row.getInetAddress(column), column);
        return address.getHostAddress();
    }

    // A joining node is listed before all of its columns are filled.
    private static String word(Row row, String column) {
        return Objects.requireNonNullElse(row.getString(column), "unknown");
    }
}
