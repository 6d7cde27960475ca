package io.convoy.migration.nodestatus;

import io.convoy.common.base.ClusterName;
import io.convoy.common.database.WallTime;
import io.convoy.migration.nodestatus.StatusStore.StoredStatus;
import io.convoy.migration.schema.permits.SchemaPermission;
import io.convoy.migration.schema.permits.SchemaPermissions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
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
    private final ProbedInventory inventory;
    private final Clock clock;

    ClusterStatusEvaluator(
            StatusStore store,
            SchemaPermissions permissions,
            NodeStatusConfig config,
            ProbedInventory inventory,
            @WallTime Clock clock) {
        this.store = store;
        this.permissions = permissions;
        this.config = config;
        this.inventory = inventory;
        this.clock = clock;
    }

    /**
     * A stored status and the verdict that applies to it now. If the verdict has changed, {@code stored} already has
     * the next version number, which may not be saved yet.
     */
    private record Evaluation(StoredStatus stored, Verdict verdict) {}

    /** Returns the clusters' statuses and records the request, which keeps the clusters monitored for a few minutes. */
    @Transactional(TxType.REQUIRES_NEW)
    List<ClusterStatus> readStatuses(Set<ClusterName> clusters) {
        Instant now = now();
        List<StoredStatus> stored = store.findAll(clusters);
        Function<ClusterName, SchemaPermission> permissionOf = permissions.readPermissions(clusters);
        List<ClusterStatus> statuses = new ArrayList<>();
        Set<ClusterName> toWrite = new HashSet<>(clusters);
        for (StoredStatus status : stored) {
            Evaluation evaluation = evaluate(status, permissionOf, now);
            if (evaluation.stored().version() == status.version() && isRequestRecorded(status, now)) {
                statuses.add(toClusterStatus(evaluation));
                toWrite.remove(status.cluster());
            }
        }
        if (!toWrite.isEmpty()) {
            statuses.addAll(update(toWrite, status -> status.withRequestAt(now)));
        }
        return statuses;
    }

    private static boolean isRequestRecorded(StoredStatus status, Instant now) {
        return status.requestedAt()
                .filter(requestedAt -> requestedAt.plus(REQUEST_TIME_RESOLUTION).isAfter(now))
                .isPresent();
    }

    /** Stores the results of probes of different clusters, and returns the new statuses. */
    @Transactional(TxType.REQUIRES_NEW)
    List<ClusterStatus> recordResults(List<ProbeResult> results) {
        ProbedInventory.Snapshot snapshot = inventory.current();
        Map<ClusterName, ProbeResult> resultsByCluster = results.stream()
                .collect(Collectors.toMap(result -> result.cluster().name(), result -> result));
        return update(resultsByCluster.keySet(), status -> {
            ProbeResult result = Objects.requireNonNull(resultsByCluster.get(status.cluster()));
            return status.withObservation(
                    result.mergeInto(status.observation(), snapshot.listFormerDatacenters(result.cluster())));
        });
    }

    /**
     * Changes and re-evaluates the stored statuses under row locks, so that two instances never give the same version
     * number to different verdicts.
     */
    private List<ClusterStatus> update(Set<ClusterName> clusters, UnaryOperator<StoredStatus> change) {
        List<StoredStatus> locked = store.lockAll(clusters);
        Function<ClusterName, SchemaPermission> permissionOf = permissions.readPermissions(clusters);
        Instant now = now();
        List<Evaluation> evaluations = locked.stream()
                .map(change)
                .map(status -> evaluate(status, permissionOf, now))
                .toList();
        store.saveAll(evaluations.stream().map(Evaluation::stored).toList());
        return evaluations.stream().map(this::toClusterStatus).toList();
    }

    private Evaluation evaluate(
            StoredStatus stored, Function<ClusterName, SchemaPermission> permissionOf, Instant now) {
        Verdict verdict =
                Verdict.of(stored.observation(), permissionOf.apply(stored.cluster()), now, config.timeToLive());
        return new Evaluation(stored.withFingerprint(verdict.fingerprint()), verdict);
    }

    private ClusterStatus toClusterStatus(Evaluation evaluation) {
        StoredStatus stored = evaluation.stored();
        return new ClusterStatus(
                stored.cluster(),
                stored.version(),
                stored.observation().asOf(),
                config.timeToLive(),
                evaluation.verdict().fullyAvailable(),
                evaluation.verdict().schemaChanges(),
                evaluation.verdict().nodes(),
                stored.observation().simulated().orElse(false));
    }

    /** Records requests that were answered from memory. */
    void recordRequests(List<ClusterName> clusters) {
        if (!clusters.isEmpty()) {
            store.saveRequestTime(clusters, now());
        }
    }

    boolean isFresh(ClusterStatus status) {
        return isFresh(status.asOf());
    }

    boolean isFresh(Optional<Instant> asOf) {
        return asOf.filter(probedAt -> !probedAt.plus(config.timeToLive()).isBefore(now()))
                .isPresent();
    }

    List<ClusterName> findRecentlyRequested() {
        return store.findRequestedSince(now().minus(config.watchedAfterAsking()));
    }

    Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }
}
