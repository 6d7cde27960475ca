package io.convoy.nodestatus;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.base.ClusterName;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Stores in PostgreSQL each cluster's observation, which is the result of the last probe of its nodes, and the version
 * of the status that clients see. The column {@code shown} holds the digest (fingerprint) of that status, and {@code
 * askedAt} the time when a client last requested it. Every method joins the caller's transaction.
 */
@ApplicationScoped
class StatusStore implements PanacheRepositoryBase<StatusRow, String> {

    private static final String INSERT = """
            insert into cluster_status (cluster, version, observation, shown)
            values (:cluster, 0, :observation, '')
            on conflict do nothing
            """;

    private static final String VERSIONS = "select cluster, version from StatusRow where cluster in ?1";

    private final ObjectMapper json;

    StatusStore(ObjectMapper json) {
        this.json = json;
    }

    /**
     * The stored status of one cluster.
     *
     * @param version the status version, which is 0 before a status is first reported to clients
     * @param fingerprint a digest of the status that was reported under that version, which is used to detect changes
     */
    record StoredStatus(
            long version, ClusterObservation observation, String fingerprint, Optional<Instant> requestedAt) {}

    StoredStatus findOrCreate(ClusterName cluster) {
        return find("cluster", cluster.value())
                .firstResultOptional()
                .map(this::toStoredStatus)
                .orElseGet(() -> insertEmptyRow(cluster));
    }

    Map<ClusterName, Long> findVersions(Collection<ClusterName> clusters) {
        return getEntityManager()
                .createQuery(VERSIONS, Object[].class)
                .setParameter(1, clusters.stream().map(ClusterName::value).toList())
                .getResultStream()
                .collect(Collectors.toMap(row -> new ClusterName((String) row[0]), row -> (Long) row[1]));
    }

    /** Returns the last observation. Unlike {@link #findOrCreate}, this never inserts a row. */
    ClusterObservation findObservation(ClusterName cluster) {
        return find("cluster", cluster.value())
                .firstResultOptional()
                .map(row -> toStoredStatus(row).observation())
                .orElse(ClusterObservation.NONE);
    }

    private StoredStatus insertEmptyRow(ClusterName cluster) {
        getEntityManager()
                .createNativeQuery(INSERT)
                .setParameter("cluster", cluster.value())
                .setParameter("observation", toJson(ClusterObservation.NONE))
                .executeUpdate();
        return new StoredStatus(0, ClusterObservation.NONE, "", Optional.empty());
    }

    private StoredStatus toStoredStatus(StatusRow row) {
        // Detach the row, because this class changes rows with update queries that bypass Hibernate's session, so an
        // attached row would become stale.
        getEntityManager().detach(row);
        return new StoredStatus(
                row.version, parseObservation(row.observation), row.shown, Optional.ofNullable(row.askedAt));
    }

    /** Stores an observation unless a later one is already stored. */
    void saveObservation(ClusterName cluster, ClusterObservation observation) {
        Instant asOf = observation.asOf().orElseThrow();
        update(
                "asOf = ?1, observation = ?2 where cluster = ?3 and (asOf is null or asOf < ?1)",
                asOf,
                toJson(observation),
                cluster.value());
    }

    /** Increments the version, and returns false if another writer has changed it since it was read. */
    boolean tryIncrementVersion(ClusterName cluster, long expectedVersion, String fingerprint) {
        return update(
                        "version = ?1, shown = ?2 where cluster = ?3 and version = ?4",
                        expectedVersion + 1,
                        fingerprint,
                        cluster.value(),
                        expectedVersion)
                == 1;
    }

    void recordRequest(ClusterName cluster, Instant now) {
        update("askedAt = ?1 where cluster = ?2", now, cluster.value());
    }

    /** Returns the clusters whose status was requested after the given time, least recently probed first. */
    List<ClusterName> findRequestedSince(Instant earliest) {
        return list("askedAt > ?1 order by asOf nulls first", earliest).stream()
                .map(row -> new ClusterName(row.cluster))
                .toList();
    }

    private String toJson(ClusterObservation observation) {
        try {
            return json.writeValueAsString(observation);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("Could not write the observation as JSON", e);
        }
    }

    private ClusterObservation parseObservation(String text) {
        try {
            return json.readValue(text, ClusterObservation.class);
        } catch (JsonProcessingException e) {
            // Treat unreadable JSON as no observation. Another version of Convoy wrote it, and the next probe replaces
            // it.
            return ClusterObservation.NONE;
        }
    }
}
