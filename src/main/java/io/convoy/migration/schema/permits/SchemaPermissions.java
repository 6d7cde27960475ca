package io.convoy.migration.schema.permits;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.DurationText;
import io.convoy.migration.webhook.delivery.HooksConfig;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines whether a schema freeze or the current step of a run rules out schema changes on a cluster. Restrictions
 * that depend on what the nodes are currently doing are added separately, by the {@code nodestatus} package.
 */
@ApplicationScoped
public class SchemaPermissions {

    /**
     * An SQL expression that changes whenever a row changes on which {@link #permissionFor} depends, for the cluster
     * {@code polled.cluster}. It must cover all that {@link RunRestrictions} reads. A row's {@code xmin} changes with each write.
     */
    public static final String CHANGE_TOKEN_SQL = """
            concat((select xmin from schema_freeze where cluster = polled.cluster), '/',
                   (select xmin from operator_freeze where cluster = polled.cluster), '/',
                   exists (select from guard_original where cluster = polled.cluster), '/',
                   (select string_agg(concat_ws(' ', id, replace(state, 'WAITING', 'RUNNING'), step, direction, plan_digest,
                        (select count(*) from step_attempt where step_attempt.run = run.id),
                        (select sum(hashtextextended(name || xmin::text, 0)) from run_note where run_note.run = run.id)), ',' order by id)
                    from run where cluster = polled.cluster))
            """;

    private static final Duration OVERDUE_RETRY_DELAY = Duration.ofSeconds(5);

    private final FreezeStore freezes;
    private final OperatorFreezeStore operatorFreezes;
    private final RunRestrictions runRestrictions;
    private final HooksConfig config;
    private final Clock clock;

    SchemaPermissions(
            FreezeStore freezes,
            OperatorFreezeStore operatorFreezes,
            RunRestrictions runRestrictions,
            HooksConfig config,
            Clock clock) {
        this.freezes = freezes;
        this.operatorFreezes = operatorFreezes;
        this.runRestrictions = runRestrictions;
        this.config = config;
        this.clock = clock;
    }

    @Transactional
    public SchemaPermission permissionFor(ClusterName cluster) {
        Optional<RunRestrictions.Restriction> restriction = runRestrictions.findRestriction(cluster);
        Optional<String> runReason = freezes.findByCluster(cluster)
                .map(SchemaPermissions::describe)
                .or(() -> restriction.map(RunRestrictions.Restriction::reason));
        Optional<String> operatorReason = operatorFreezes.findByCluster(cluster).map(SchemaPermissions::describe);
        String reasons =
                Stream.concat(runReason.stream(), operatorReason.stream()).collect(Collectors.joining(". "));
        if (reasons.isEmpty()) {
            return freezes.hasGuardedNodes(cluster)
                    ? SchemaPermission.refused(
                            "A node was unreachable at the end of a schema freeze, and may still refuse drops",
                            config.retryAfter())
                    : SchemaPermission.ALLOWED;
        }
        return restriction
                .flatMap(RunRestrictions.Restriction::nextGap)
                .filter(gap -> operatorReason.isEmpty())
                .map(gap -> SchemaPermission.refusedUntilGap(
                        reasons + ". The copy pauses for schema changes by " + DurationText.formatInstant(gap.dueAt()),
                        computeRetryDelay(gap)))
                .orElseGet(() -> operatorReason.isEmpty()
                                && restriction
                                        .filter(RunRestrictions.Restriction::isRemoval)
                                        .isPresent()
                        ? SchemaPermission.refusedUntilGap(reasons, config.retryAfter())
                        : SchemaPermission.refused(reasons, config.retryAfter()));
    }

    /** A job is not sent away until the gap if the copy should end before it. */
    private Duration computeRetryDelay(RunRestrictions.NextGap gap) {
        Duration remaining = Duration.between(clock.instant(), gap.dueAt());
        if (remaining.isNegative()) {
            return OVERDUE_RETRY_DELAY;
        }
        return gap.isExpected() || remaining.compareTo(config.retryAfter()) < 0
                ? Duration.ofSeconds(remaining.toSeconds() + 1)
                : config.retryAfter();
    }

    /**
     * Returns a function that gives the result of {@link #permissionFor} for each of the clusters. To save queries,
     * only clusters with a schema freeze or an active run are checked individually; all others allow schema changes.
     */
    @Transactional
    public Function<ClusterName, SchemaPermission> readPermissions(Set<ClusterName> clusters) {
        Set<ClusterName> candidates = new HashSet<>(freezes.listFrozenClusters());
        candidates.addAll(runRestrictions.listClustersWithRuns());
        candidates.retainAll(clusters);
        Map<ClusterName, SchemaPermission> permissions =
                candidates.stream().collect(Collectors.toMap(cluster -> cluster, this::permissionFor));
        return cluster -> permissions.getOrDefault(cluster, SchemaPermission.ALLOWED);
    }

    private static String describe(SchemaFreeze freeze) {
        return "Schema changes are frozen since " + DurationText.formatInstant(freeze.requestedAt()) + ": "
                + freeze.reason();
    }

    private static String describe(OperatorFreeze freeze) {
        return "An operator has frozen schema changes until " + DurationText.formatInstant(freeze.until()) + ": "
                + freeze.reason();
    }
}
