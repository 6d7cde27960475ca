package io.convoy.migration.nodestatus;

import io.convoy.common.base.ClusterName;
import io.convoy.common.database.DedicatedConnections;
import io.convoy.common.database.PreparedStatements;
import io.convoy.common.database.Sql;
import io.convoy.migration.schema.permits.SchemaPermissions;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what has changed in the database, whichever instance or release has written it. It keeps one connection
 * while clients poll. Only the thread of {@link ClusterStatusCache} uses it.
 */
final class StatusChangeReader {

    /**
     * The snapshot's text changes with every transaction that commits a write. Tokens and users change only together
     * with an audit entry, and all entries count except the frequent ones that cannot concern them.
     */
    private static final String FLEET = """
            select pg_current_snapshot()::text, sequence,
                   concat((select version from inventory_version), ' ', (select version from program)),
                   sequence > ? and exists (select from audit_entry entry
                                            where entry.sequence > ? and entry.sequence <= head.sequence
                                              and act !~ '^(run|step|schema-permit|access)[.]')
            from audit_head head
            """;

    private static final String CLUSTERS = "select cluster, version, as_of, " + SchemaPermissions.CHANGE_TOKEN_SQL
            + " as token from unnest(?::text[]) polled (cluster) left join cluster_status using (cluster)";

    /**
     * The stored values that show whether a cached status is outdated.
     *
     * @param permissionToken changes with the cluster's schema freezes and with the progress of its runs
     */
    record StatusHeader(long version, Optional<Instant> asOf, String permissionToken) {}

    private final DataSource database;
    private final AtomicLong accessVersion = new AtomicLong();
    private @Nullable Connection connection;

    /** Part of every token, because a new connection may lead to a standby that lacks the last transactions. */
    private long connectionNumber;

    private long auditSequence;
    private String scopesToken = "";

    StatusChangeReader(DataSource database) {
        this.database = database;
    }

    /** Returns a token that stays the same for as long as nothing is committed, and updates {@link #accessVersion}. */
    String readCommitToken() {
        boolean wasConnected = connection != null;
        try {
            return query(FLEET, this::toCommitToken, auditSequence(), auditSequence())
                    .get(0);
        } catch (IllegalStateException e) {
            if (!wasConnected) {
                throw e;
            }
            // The database may only have closed the connection since its last use.
            return readCommitToken();
        }
    }

    /** A new connection changes the access version anyway, so it need not search the audit record. */
    private long auditSequence() {
        return connection == null ? Long.MAX_VALUE : auditSequence;
    }

    private String toCommitToken(ResultSet row) throws SQLException {
        String scopes = connectionNumber + " " + row.getString(3);
        if (row.getBoolean(4) || !scopes.equals(scopesToken)) {
            accessVersion.incrementAndGet();
        }
        scopesToken = scopes;
        auditSequence = row.getLong(2);
        return connectionNumber + " " + row.getString(1);
    }

    /** Any thread may call this. */
    long accessVersion() {
        return accessVersion.get();
    }

    List<Map.Entry<ClusterName, StatusHeader>> readHeaders(List<ClusterName> clusters) {
        return clusters.isEmpty()
                ? List.of()
                : query(
                        CLUSTERS,
                        row -> Map.entry(
                                new ClusterName(row.getString("cluster")),
                                new StatusHeader(
                                        row.getLong("version"),
                                        Sql.readInstant(row, "as_of"),
                                        connectionNumber + " " + row.getString("token"))),
                        (Object) clusters.stream().map(ClusterName::value).toArray(String[]::new));
    }

    private <T> List<T> query(String sql, Sql.RowMapper<T> mapper, Object... parameters) {
        try (PreparedStatement statement = PreparedStatements.prepare(connect(), sql, parameters);
                ResultSet rows = statement.executeQuery()) {
            List<T> result = new ArrayList<>();
            while (rows.next()) {
                result.add(mapper.map(rows));
            }
            return result;
        } catch (SQLException e) {
            disconnect();
            throw new IllegalStateException("Convoy's database cannot be read", e);
        }
    }

    private Connection connect() throws SQLException {
        if (connection == null) {
            connection = DedicatedConnections.open(database);
            connectionNumber++;
            try (Statement statement = connection.createStatement()) {
                // Planning these queries takes much longer than executing them.
                statement.execute("set plan_cache_mode = force_generic_plan; set jit = off");
                statement.execute("set application_name = 'convoy status cache'");
            }
        }
        return connection;
    }

    void disconnect() {
        if (connection != null) {
            DedicatedConnections.discard(connection);
            connection = null;
        }
    }
}
