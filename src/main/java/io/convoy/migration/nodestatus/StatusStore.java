package io.convoy.migration.nodestatus;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Json;
import io.convoy.common.database.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javax.sql.DataSource;

/**
 * Stores each cluster's last observation and the version of the status that clients see, so that all Convoy instances
 * report the same status. Each SQL statement handles many clusters at once, and joins the caller's transaction if there
 * is one.
 */
@ApplicationScoped
class StatusStore {

    private static final String SELECT =
            "select cluster, version, observation, shown, asked_at from cluster_status where cluster = any (?)";

    /** Rows are inserted and locked in one order, so that two writers of several rows cannot deadlock. */
    private static final String INSERT_MISSING = """
            insert into cluster_status (cluster, version, observation, shown)
            select name, 0, ?, '' from unnest(?::text[]) name order by name
            on conflict do nothing
            """;

    private static final String SELECT_FOR_UPDATE = SELECT + " order by cluster for no key update";

    private static final String UPDATE = """
            update cluster_status
            set version = new.version, as_of = new.as_of, observation = new.observation, shown = new.shown, asked_at = new.asked_at
            from unnest(?::text[], ?::bigint[], ?::timestamptz[], ?::text[], ?::text[], ?::timestamptz[])
                as new (cluster, version, as_of, observation, shown, asked_at)
            where cluster_status.cluster = new.cluster
            """;

    private static final String SET_REQUEST_TIME = """
            update cluster_status set asked_at = ?
            where cluster in (select cluster from cluster_status where cluster = any (?) order by cluster for no key update)
            """;

    private final Sql sql;
    private final ObjectMapper json;

    StatusStore(DataSource database, ObjectMapper json) {
        this.sql = new Sql(database);
        this.json = json;
    }

    /**
     * The stored status of one cluster.
     *
     * @param version the status version, which is 0 before a status is first reported to clients
     * @param fingerprint a digest of the status that was reported under that version, which is used to detect changes
     * @param requestedAt roughly when a client last requested the status
     */
    record StoredStatus(
            ClusterName cluster,
            long version,
            ClusterObservation observation,
            String fingerprint,
            Optional<Instant> requestedAt) {

        StoredStatus withObservation(ClusterObservation newObservation) {
            return new StoredStatus(cluster, version, newObservation, fingerprint, requestedAt);
        }

        StoredStatus withRequestAt(Instant now) {
            return new StoredStatus(cluster, version, observation, fingerprint, Optional.of(now));
        }

        /**
         * Returns a copy with this fingerprint and the next version, or this status if the fingerprint is unchanged.
         */
        StoredStatus withFingerprint(String current) {
            return current.equals(fingerprint)
                    ? this
                    : new StoredStatus(cluster, version + 1, observation, current, requestedAt);
        }
    }

    /** Returns the stored statuses of those clusters that have one. */
    List<StoredStatus> findAll(Collection<ClusterName> clusters) {
        return sql.query(SELECT, this::toStoredStatus, (Object) toNames(clusters));
    }

    /** Returns the clusters' statuses, which are created if necessary, and locks them until the transaction ends. */
    List<StoredStatus> lockAll(Set<ClusterName> clusters) {
        if (sql.query("select from cluster_status where cluster = any (?)", row -> true, (Object) toNames(clusters))
                        .size()
                < clusters.size()) {
            sql.execute(INSERT_MISSING, Json.write(json, ClusterObservation.NONE), toNames(clusters));
        }
        return sql.query(SELECT_FOR_UPDATE, this::toStoredStatus, (Object) toNames(clusters));
    }

    /** Overwrites statuses that the transaction has locked. */
    void saveAll(List<StoredStatus> statuses) {
        sql.execute(
                UPDATE,
                toColumn(statuses, status -> Optional.of(status.cluster())),
                toColumn(statuses, status -> Optional.of(status.version())),
                toColumn(statuses, status -> status.observation().asOf()),
                toColumn(statuses, status -> Optional.of(Json.write(json, status.observation()))),
                toColumn(statuses, status -> Optional.of(status.fingerprint())),
                toColumn(statuses, StoredStatus::requestedAt));
    }

    void saveRequestTime(List<ClusterName> clusters, Instant now) {
        sql.execute(SET_REQUEST_TIME, now, toNames(clusters));
    }

    /** Returns the clusters whose status was requested after the given time, least recently probed first. */
    List<ClusterName> findRequestedSince(Instant earliest) {
        return sql.query(
                "select cluster from cluster_status where asked_at > ? order by as_of nulls first",
                StatusStore::toName,
                earliest);
    }

    private static String[] toNames(Collection<ClusterName> clusters) {
        return clusters.stream().map(ClusterName::value).toArray(String[]::new);
    }

    private static String[] toColumn(List<StoredStatus> statuses, Function<StoredStatus, Optional<?>> value) {
        return statuses.stream()
                .map(status -> value.apply(status).map(Object::toString).orElse(null))
                .toArray(String[]::new);
    }

    private static ClusterName toName(ResultSet row) throws SQLException {
        return new ClusterName(row.getString("cluster"));
    }

    private StoredStatus toStoredStatus(ResultSet row) throws SQLException {
        return new StoredStatus(
                toName(row),
                row.getLong("version"),
                parseObservation(row.getString("observation")),
                row.getString("shown"),
                Sql.readInstant(row, "asked_at"));
    }

    private ClusterObservation parseObservation(String text) {
        try {
            return json.readValue(text, ClusterObservation.class);
        } catch (JsonProcessingException e) {
            // Another Convoy release wrote this JSON. Treat the cluster as unobserved until the next probe.
            return ClusterObservation.NONE;
        }
    }
}
