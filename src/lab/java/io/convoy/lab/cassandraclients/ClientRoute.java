package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import io.convoy.lab.servers.CassandraKind;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings with which a lab client connects to a Cassandra cluster.
 *
 * @param contactPoints node addresses, which are contacted on the standard CQL port
 * @param key the TLS key, or empty for unencrypted connections
 */
public record ClientRoute(
        List<String> contactPoints, String localDatacenter, String user, String password, Optional<LabKey> key) {

    /** The timeout for schema changes, which wait several seconds until all nodes agree. */
    static final Duration SCHEMA_LIMIT = Duration.ofMinutes(2);

    /**
     * The timeout for ordinary requests. It exceeds the servers' own timeouts, so that the client receives the server's
     * more specific error.
     */
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(30);

    public ClientRoute {
        contactPoints = List.copyOf(contactPoints);
    }

    /** Creates settings for unencrypted connections. */
    public ClientRoute(List<String> contactPoints, String localDatacenter, String user, String password) {
        this(contactPoints, localDatacenter, user, password, Optional.empty());
    }

    public ClientRoute with(LabKey shown) {
        return new ClientRoute(contactPoints, localDatacenter, user, password, Optional.of(shown));
    }

    /** Returns a copy that connects through another datacenter. */
    public ClientRoute via(List<String> otherContactPoints, String otherDatacenter) {
        return new ClientRoute(otherContactPoints, otherDatacenter, user, password, key);
    }

    public ClientRoute as(String otherUser, String otherPassword) {
        return new ClientRoute(contactPoints, localDatacenter, otherUser, otherPassword, key);
    }

    CqlSession connect() {
        return connect(REQUEST_LIMIT);
    }

    CqlSession connect(Duration requestLimit) {
        DriverConfigLoader settings = DriverConfigLoader.programmaticBuilder()
                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, requestLimit)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_AGREEMENT_TIMEOUT, requestLimit.dividedBy(2))
                .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, REQUEST_LIMIT)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, REQUEST_LIMIT)
                .withDuration(DefaultDriverOption.METADATA_SCHEMA_REQUEST_TIMEOUT, REQUEST_LIMIT)
                .withDuration(DefaultDriverOption.CONNECTION_CONNECT_TIMEOUT, REQUEST_LIMIT)
                .withDuration(DefaultDriverOption.HEARTBEAT_TIMEOUT, REQUEST_LIMIT)
                .withDuration(DefaultDriverOption.RECONNECTION_BASE_DELAY, Duration.ofMillis(500))
                .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, Duration.ofSeconds(5))
                // Without a zero quiet period, closing a session takes two seconds.
                .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
                .withInt(DefaultDriverOption.NETTY_IO_SIZE, 2)
                .withInt(DefaultDriverOption.NETTY_ADMIN_SIZE, 1)
                .build();
        return CqlSession.builder()
                .addContactPoints(
                        contactPoints.stream().map(ClientRoute::socket).toList())
                .withLocalDatacenter(localDatacenter)
                .withAuthCredentials(user, password)
                .withSslContext(key.map(LabKey::context).orElse(null))
                .withConfigLoader(settings)
                .build();
    }

    private static InetSocketAddress socket(String address) {
        return new InetSocketAddress(address, CassandraKind.NATIVE_PORT);
    }

    /** Describes the settings without the password. */
    @Override
    public String toString() {
        return user + " through " + localDatacenter + " " + contactPoints;
    }
}
