package io.convoy.nodestatus;

import io.convoy.base.ClusterName;
import io.convoy.database.WallTime;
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
 * Derives the current status of clusters from stored probe results. The results are in the database, so every Convoy
 * instance reports the same status under the same version number. The age of a result, and whether a migration
 * currently forbids schema changes, are evaluated on every read.
 */
@ApplicationScoped
class ClusterStatusEvaluator {

    /**
     * The minimum time between updates of the stored time at which a cluster's status was last requested, so that most
     * status reads write nothing.
     */
    private static final Duration REQUEST_TIME_RESOLUTION = Duration.ofSeconds(30);

    private final StatusStore store;
    private final SchemaPermissions permissions;
    private final NodeStatusConfig config;
    private final MigratedClusterStore migratedClusters;
    private final Clock clock;

    ClusterStatusEvaluator(
            StatusStore store,
            SchemaPermissions permissions,
            NodeStatusConfig config,
            MigratedClusterStore migratedClusters,
            @WallTime Clock clock) {
        this.store = store;
        this.permissions = permissions;
        this.config = config;
        this.migratedClusters = migratedClusters;
        this.clock = clock;
    }

    /** Returns a cluster's status and records the request, which keeps the cluster monitored for a few minutes. */
    @Transactional(TxType.REQUIRES_NEW)
    ClusterStatus readStatus(ClusterName cluster) {
        StatusStore.StoredStatus stored = store.findOrCreate(cluster);
        Instant now = now();
        if (stored.requestedAt()
                .filter(requestedAt -> requestedAt.plus(REQUEST_TIME_RESOLUTION).isAfter(now))
                .isEmpty()) {
            store.recordRequest(cluster, now);
        }
        return evaluateAndVersion(cluster, stored, now);
    }

    /**
     * Assesses the cluster's availability and whether its schema may change. If the digest of this verdict differs from
     * the stored one, it increments the status's stored version. If another writer increments the version first, the
     * status is read and assessed again.
     */
    private ClusterStatus evaluateAndVersion(ClusterName cluster, StatusStore.StoredStatus stored, Instant now) {
        Verdict verdict =
                Verdict.of(stored.observation(), permissions.permissionFor(cluster), now, config.timeToLive());
        String fingerprint = verdict.fingerprint();
        if (stored.fingerprint().equals(fingerprint)) {
            return toClusterStatus(cluster, stored.version(), stored, verdict);
        }
        return store.tryIncrementVersion(cluster, stored.version(), fingerprint)
                ? toClusterStatus(cluster, stored.version() + 1, stored, verdict)
                : evaluateAndVersion(cluster, store.findOrCreate(cluster), now);
    }

    private ClusterStatus toClusterStatus(
            ClusterName cluster, long version, StatusStore.StoredStatus stored, Verdict verdict) {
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
        return store.findOrCreate(cluster).observation().isFresh(now(), config.timeToLive());
    }

    boolean isFresh(ClusterStatus status) {
        return status.asOf()
                .filter(probedAt -> !probedAt.plus(status.timeToLive()).isBefore(now()))
                .isPresent();
    }

    /**
     * Returns a token per cluster that changes whenever the result of {@link #readStatus} may have changed. Clusters
     * without a stored status are omitted.
     */
    @Transactional(TxType.REQUIRES_NEW)
    Map<ClusterName, String> readChangeTokens(Collection<ClusterName> clusters) {
        Map<ClusterName, String> permissionTokens = permissions.readChangeTokens();
        return store.findVersions(clusters).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> entry.getValue() + " " + permissionTokens.getOrDefault(entry.getKey(), "")));
    }

    /** Stores the nodes found by a probe that started at {@code asOf}. */
    @Transactional(TxType.REQUIRES_NEW)
    void recordObservation(Cluster cluster, Instant asOf, List<ObservedNode> nodes) {
        StatusStore.StoredStatus stored = store.findOrCreate(cluster.name());
        NodeStatusMerger merger = new NodeStatusMerger(
                cluster, formerDatacenters(cluster), stored.observation().nodes(), asOf);
        storeObservation(cluster.name(), ClusterObservation.of(asOf, merger.mergeObservation(nodes)));
    }

    /** Stores the failure of a probe that started at {@code asOf}. */
    @Transactional(TxType.REQUIRES_NEW)
    void recordProbeFailure(Cluster cluster, Instant asOf, String reason) {
        StatusStore.StoredStatus stored = store.findOrCreate(cluster.name());
        NodeStatusMerger merger = new NodeStatusMerger(
                cluster, formerDatacenters(cluster), stored.observation().nodes(), asOf);
        storeObservation(cluster.name(), ClusterObservation.ofFailure(asOf, reason, merger.mergeFailure(reason)));
    }

    /**
     * Returns the datacenters that the cluster had before its last migration, or its current ones if it was never
     * migrated; empty while the inventory names a migration target for it.
     */
    private List<Datacenter> formerDatacenters(Cluster cluster) {
        return cluster.target().isPresent()
                ? List.of()
                : migratedClusters.asPlanned(List.of(cluster)).get(0).datacenters();
    }

    private void storeObservation(ClusterName cluster, ClusterObservation observation) {
        store.saveObservation(cluster, observation);
        evaluateAndVersion(cluster, store.findOrCreate(cluster), now());
    }

    @Transactional(TxType.REQUIRES_NEW)
    List<ClusterName> findRecentlyRequested() {
        return store.findRequestedSince(now().minus(config.watchedAfterAsking()));
    }

    Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }
}
