package io.convoy.nodestatus;

import io.convoy.base.ClusterName;
import io.convoy.hooks.permits.SchemaPermissions;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.store.MigratedClusterStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Derives the current status of clusters from stored observations. The observations are in the database, so every
 * Convoy instance reports the same status under the same version. The schema freeze and the observation's age are
 * evaluated on every read.
 */
@ApplicationScoped
class ClusterStatuses {

    private static final Duration ASKED_RESOLUTION = Duration.ofSeconds(30);

    private final StatusStore store;
    private final SchemaPermissions permissions;
    private final NodeStatusConfig config;
    private final MigratedClusterStore moved;
    private final Clock clock;

    ClusterStatuses(
            StatusStore store,
            SchemaPermissions permissions,
            NodeStatusConfig config,
            MigratedClusterStore moved,
            Clock clock) {
        this.store = store;
        this.permissions = permissions;
        this.config = config;
        this.moved = moved;
        this.clock = clock;
    }

    /** Returns a cluster's status and records the request, which keeps the cluster monitored for a few minutes. */
    @Transactional(TxType.REQUIRES_NEW)
    ClusterStatus tell(ClusterName cluster) {
        StatusStore.Stored stored = store.of(cluster);
        Instant now = now();
        if (stored.askedAt()
                .filter(asked -> asked.plus(ASKED_RESOLUTION).isAfter(now))
                .isEmpty()) {
            store.asked(cluster, now);
        }
        return judge(cluster, stored, now);
    }

    private ClusterStatus judge(ClusterName cluster, StatusStore.Stored stored, Instant now) {
        Verdict verdict = Verdict.of(stored.observation(), permissions.of(cluster), now, config.timeToLive());
        String shown = verdict.fingerprint();
        if (stored.shown().equals(shown)) {
            return status(cluster, stored.version(), stored, verdict);
        }
        return store.moveVersion(cluster, stored.version(), shown)
                ? status(cluster, stored.version() + 1, stored, verdict)
                : judge(cluster, store.of(cluster), now);
    }

    private ClusterStatus status(ClusterName cluster, long version, StatusStore.Stored stored, Verdict verdict) {
        return new ClusterStatus(
                cluster,
                version,
                stored.observation().asOf(),
                config.timeToLive(),
                verdict.fullyAvailable(),
                verdict.schemaChanges(),
                verdict.nodes());
    }

    /** Returns whether the cluster's last observation is within its time to live. */
    @Transactional(TxType.REQUIRES_NEW)
    boolean isFresh(ClusterName cluster) {
        return store.of(cluster).observation().isFresh(now(), config.timeToLive());
    }

    boolean isFresh(ClusterStatus status) {
        return status.asOf()
                .filter(seen -> !seen.plus(status.timeToLive()).isBefore(now()))
                .isPresent();
    }

    /**
     * Returns a token per cluster that changes whenever the result of {@link #readStatus} may have changed. Clusters
     * without a stored status are omitted.
     */
    @Transactional(TxType.REQUIRES_NEW)
    Map<ClusterName, String> stamps(Collection<ClusterName> clusters) {
        Map<ClusterName, String> frozen = permissions.stamps();
        return store.versions(clusters).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue() + " " + frozen.getOrDefault(entry.getKey(), "")));
    }

    /** Stores the nodes found by a probe that started at {@code asOf}. */
    @Transactional(TxType.REQUIRES_NEW)
    void seen(Cluster cluster, Instant asOf, List<ObservedNode> nodes) {
        StatusStore.Stored stored = store.of(cluster.name());
        NodeList list = new NodeList(
                cluster, formerDatacenters(cluster), stored.observation().nodes(), asOf);
        keep(cluster.name(), Observation.of(asOf, list.after(nodes)));
    }

    /** Stores the failure of a probe that started at {@code asOf}. */
    @Transactional(TxType.REQUIRES_NEW)
    void unseen(Cluster cluster, Instant asOf, String why) {
        StatusStore.Stored stored = store.of(cluster.name());
        NodeList list = new NodeList(
                cluster, formerDatacenters(cluster), stored.observation().nodes(), asOf);
        keep(cluster.name(), Observation.failed(asOf, why, list.afterFailure(why)));
    }

    private List<Datacenter> formerDatacenters(Cluster cluster) {
        return cluster.target().isPresent()
                ? List.of()
                : moved.asPlanned(List.of(cluster)).get(0).datacenters();
    }

    private void keep(ClusterName cluster, Observation observation) {
        store.write(cluster, observation);
        judge(cluster, store.of(cluster), now());
    }

    @Transactional(TxType.REQUIRES_NEW)
    List<ClusterName> lastAskedFor() {
        return store.askedSince(now().minus(config.watchedAfterAsking()));
    }

    Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }
}
