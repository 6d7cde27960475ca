package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.config.ProgrammaticDriverConfigLoaderBuilder;
import io.convoy.lab.servers.CassandraServerKind;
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
public record CqlClientConfig(
        List<String> contactPoints, String localDatacenter, String user, String password, Optional<LabTlsKey> key) {

    /** The timeout for schema changes, which wait several seconds until all nodes agree. */
    static final Duration SCHEMA_TIMEOUT = Duration.ofMinutes(2);

    /**
     * The timeout for ordinary requests. It exceeds the servers' own timeouts, so that the client receives the server's
     * more specific error.
     */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    public CqlClientConfig {
        contactPoints = List.copyOf(contactPoints);
    }

    /** Creates settings for unencrypted connections. */
    public CqlClientConfig(List<String> contactPoints, String localDatacenter, String user, String password) {
        this(contactPoints, localDatacenter, user, password, Optional.empty());
    }

    public CqlClientConfig withKey(LabTlsKey clientKey) {
        return new CqlClientConfig(contactPoints, localDatacenter, user, password, Optional.of(clientKey));
    }

    /** Returns a copy that connects through another datacenter. */
    public CqlClientConfig withDatacenter(List<String> otherContactPoints, String otherDatacenter) {
        return new CqlClientConfig(otherContactPoints, otherDatacenter, user, password, key);
    }

    public CqlClientConfig withLogin(String otherUser, String otherPassword) {
        return new CqlClientConfig(contactPoints, localDatacenter, otherUser, otherPassword, key);
    }

    CqlSession connect() {
        return connect(REQUEST_TIMEOUT);
    }

    CqlSession connect(Duration requestTimeout) {
        return configureSession(requestTimeout).build();
    }

    /** Opens an application's session, which follows one keyspace's schema in order to send requests to their replicas. */
    CqlSession connectTokenAware(String keyspace) {
        return configureSession(
                        REQUEST_TIMEOUT,
                        DriverConfigLoader.programmaticBuilder()
                                .withStringList(
                                        DefaultDriverOption.METADATA_SCHEMA_REFRESHED_KEYSPACES, List.of(keyspace)))
                .build();
    }

    CqlSessionBuilder configureSession(Duration requestTimeout) {
        // The driver waits for schema agreement only in the keyspaces that it follows, so this session follows all.
        return configureSession(requestTimeout, DriverConfigLoader.programmaticBuilder());
    }

    private CqlSessionBuilder configureSession(Duration requestTimeout, ProgrammaticDriverConfigLoaderBuilder options) {
        DriverConfigLoader settings = options.withDuration(DefaultDriverOption.REQUEST_TIMEOUT, requestTimeout)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_AGREEMENT_TIMEOUT, requestTimeout.dividedBy(2))
                .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, REQUEST_TIMEOUT)
                .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, REQUEST_TIMEOUT)
                .withDuration(DefaultDriverOption.METADATA_SCHEMA_REQUEST_TIMEOUT, REQUEST_TIMEOUT)
                .withDuration(DefaultDriverOption.CONNECTION_CONNECT_TIMEOUT, REQUEST_TIMEOUT)
                .withDuration(DefaultDriverOption.HEARTBEAT_TIMEOUT, REQUEST_TIMEOUT)
                .withDuration(DefaultDriverOption.RECONNECTION_BASE_DELAY, Duration.ofMillis(500))
                .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, Duration.ofSeconds(5))
                // Without a zero quiet period, closing a session takes two seconds.
                .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
                .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0)
                .withInt(DefaultDriverOption.NETTY_IO_SIZE, 2)
                .withInt(DefaultDriverOption.NETTY_ADMIN_SIZE, 1)
                .build();
        return CqlSession.builder()
                .addContactPoints(contactPoints.stream()
                        .map(CqlClientConfig::toSocketAddress)
                        .toList())
                .withLocalDatacenter(localDatacenter)
                .withAuthCredentials(user, password)
                .withSslContext(key.map(LabTlsKey::sslContext).orElse(null))
                .withConfigLoader(settings);
    }

    private static InetSocketAddress toSocketAddress(String address) {
        return new InetSocketAddress(address, CassandraServerKind.NATIVE_PORT);
    }

    /** Describes the settings without the password. */
    @Override
    public String toString() {
        return user + " through " + localDatacenter + " " + contactPoints;
    }
}
