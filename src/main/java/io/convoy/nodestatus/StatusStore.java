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

/** Stores cluster observations and their versions in PostgreSQL. Every method joins the caller's transaction. */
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
     * @param version the status version, which is 0 before the first report
     * @param fingerprint the fingerprint of the status that was reported under that version
     */
    record Stored(long version, Observation observation, String shown, Optional<Instant> askedAt) {}

    Stored of(ClusterName cluster) {
        return find("cluster", cluster.value())
                .firstResultOptional()
                .map(this::stored)
                .orElseGet(() -> inserted(cluster));
    }

    Map<ClusterName, Long> versions(Collection<ClusterName> clusters) {
        return getEntityManager()
                .createQuery(VERSIONS, Object[].class)
                .setParameter(1, clusters.stream().map(ClusterName::value).toList())
                .getResultStream()
                .collect(Collectors.toMap(row -> new ClusterName((String) row[0]), row -> (Long) row[1]));
    }

    /** Returns the last observation. Unlike {@link #findOrCreate}, this never inserts a row. */
    Observation findObservation(ClusterName cluster) {
        return find("cluster", cluster.value())
                .firstResultOptional()
                .map(row -> stored(row).observation())
                .orElse(Observation.NONE);
    }

    private Stored inserted(ClusterName cluster) {
        getEntityManager()
                .createNativeQuery(INSERT)
                .setParameter("cluster", cluster.value())
                .setParameter("observation", text(Observation.NONE))
                .executeUpdate();
        return new Stored(0, Observation.NONE, "", Optional.empty());
    }

    private Stored stored(StatusRow row) {
        // Updates bypass Hibernate's session, so an attached row would become stale.
        getEntityManager().detach(row);
        return new Stored(row.version, observation(row.observation), row.shown, Optional.ofNullable(row.askedAt));
    }

    /** Stores an observation unless a later one is already stored. */
    void write(ClusterName cluster, Observation observation) {
        Instant asOf = observation.asOf().orElseThrow();
        update(
                "asOf = ?1, observation = ?2 where cluster = ?3 and (asOf is null or asOf < ?1)",
                asOf,
                text(observation),
                cluster.value());
    }

    /** Increments the version, and returns false if another writer has changed it since it was read. */
    boolean moveVersion(ClusterName cluster, long from, String shown) {
        return update(
                        "version = ?1, shown = ?2 where cluster = ?3 and version = ?4",
                        from + 1,
                        shown,
                        cluster.value(),
                        from)
                == 1;
    }

    void asked(ClusterName cluster, Instant now) {
        update("askedAt = ?1 where cluster = ?2", now, cluster.value());
    }

    /** Returns the clusters whose status was requested after the given time, least recently probed first. */
    List<ClusterName> askedSince(Instant then) {
        return list("askedAt > ?1 order by asOf nulls first", then).stream()
                .map(row -> new ClusterName(row.cluster))
                .toList();
    }

    private String text(Observation observation) {
        try {
            return json.writeValueAsString(observation);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("An observation can be written as JSON", e);
        }
    }

    private Observation observation(String text) {
        try {
            return json.readValue(text, Observation.class);
        } catch (JsonProcessingException e) {
            // Another version of Convoy wrote this row. The next probe replaces it.
            return Observation.NONE;
        }
    }
}
