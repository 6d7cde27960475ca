package io.convoy.hooks.permits;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.DurationText;
import io.convoy.base.Refusal;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Grants short-lived permits to jobs that drop, truncate or alter tables. Unlike polling the cluster's status, a permit
 * guarantees that no freeze takes effect between the check and the change: a freeze waits for every permit that was
 * granted before it.
 */
@ApplicationScoped
public class SchemaPermits {

    public static final Duration SHORTEST = Duration.ofSeconds(10);
    public static final Duration LONGEST = Duration.ofHours(1);

    private static final int LONGEST_PURPOSE = 200;

    private final PermitStore permits;
    private final SchemaPermissions permissions;
    private final ClusterLock lock;
    private final AuditLog audit;
    private final Clock clock;

    SchemaPermits(PermitStore permits, SchemaPermissions permissions, ClusterLock lock, AuditLog audit, Clock clock) {
        this.permits = permits;
        this.permissions = permissions;
        this.lock = lock;
        this.audit = audit;
        this.clock = clock;
    }

    /**
     * Grants a permit that expires after {@code timeToLive}.
     *
     * @param timeToLive from {@link #MIN_TIME_TO_LIVE} to {@link #MAX_TIME_TO_LIVE}
     * @throws Refusal of kind "locked" while the cluster's schema is frozen or about to be
     */
    public Permit grant(ClusterName cluster, Duration timeToLive, String purpose, Actor holder) {
        return grant(UUID.randomUUID(), cluster, timeToLive, purpose, holder);
    }

    /** Grants a permit with the given id. Repeating the request with the same id returns the same permit. */
    @Transactional(TxType.REQUIRES_NEW)
    public Permit grant(UUID id, ClusterName cluster, Duration timeToLive, String purpose, Actor holder) {
        check(timeToLive, purpose);
        lock.book(cluster);
        Optional<Permit> before = repeated(id, cluster, purpose);
        if (before.isPresent()) {
            return before.get();
        }
        checkNotFrozen(cluster);
        Instant now = now();
        Permit permit = new Permit(id, cluster, purpose.strip(), holder, now, now.plus(timeToLive));
        permits.insert(permit);
        audit.record(holder, "schema-permit.granted", "cluster:" + cluster, describe(permit));
        return permit;
    }

    /**
     * Extends an open permit so that it expires {@code timeToLive} from now.
     *
     * @throws Refusal of kind "locked" once a freeze has been requested; the permit then keeps its expiry time
     */
    @Transactional(TxType.REQUIRES_NEW)
    public Permit renew(ClusterName cluster, UUID id, Duration timeToLive, Actor holder) {
        checkTimeToLive(timeToLive);
        lock.book(cluster);
        PermitRow row = required(cluster, id);
        if (!row.isOpen(now())) {
            throw Refusal.conflict("Permit " + id + " has expired or was returned: ask for a new one");
        }
        checkNotFrozen(cluster);
        row.expiresAt = now().plus(timeToLive);
        audit.record(holder, "schema-permit.renewed", "cluster:" + cluster, describe(row.permit()));
        return row.permit();
    }

    /** Ends a permit early. Returning a permit that has expired or was already returned is harmless. */
    @Transactional(TxType.REQUIRES_NEW)
    public void giveBack(ClusterName cluster, UUID id, Actor holder) {
        lock.book(cluster);
        PermitRow row = required(cluster, id);
        if (row.returnedAt == null) {
            row.returnedAt = now();
            audit.record(holder, "schema-permit.returned", "cluster:" + cluster, describe(row.permit()));
        }
    }

    /**
     * Like {@link #listOpen}, but waits for grants in progress. A caller that has ruled out new permits therefore
     * misses none.
     */
    @Transactional(TxType.REQUIRES_NEW)
    public List<Permit> listOpenAfterPendingGrants(ClusterName cluster) {
        lock.book(cluster);
        return permits.open(cluster, now());
    }

    /** Returns the permits that have neither been returned nor expired, oldest first. */
    @Transactional(TxType.REQUIRES_NEW)
    public List<Permit> open(ClusterName cluster) {
        return permits.open(cluster, now());
    }

    /**
     * Returns the permit that was already granted with this id, if any. Throws if that permit has ended or has another
     * purpose, so that the caller does not rely on it.
     */
    @Transactional(TxType.REQUIRES_NEW)
    public Optional<Permit> granted(UUID id, ClusterName cluster, String purpose) {
        return repeated(id, cluster, purpose);
    }

    private Optional<Permit> repeated(UUID id, ClusterName cluster, String purpose) {
        Optional<PermitRow> row = permits.of(cluster, id);
        row.filter(known -> !known.isOpen(now()) || !known.purpose.equals(purpose.strip()))
                .ifPresent(known -> {
                    throw Refusal.conflict("Permit " + id + " was granted to this request before, for '" + known.purpose
                            + "' until " + known.expiresAt + ": use a separate key for each permit");
                });
        return row.map(PermitRow::permit);
    }

    /** Returns the cluster's permit with this id, whether or not it is open. */
    @Transactional(TxType.REQUIRES_NEW)
    public Optional<Permit> find(ClusterName cluster, UUID id) {
        return permits.of(cluster, id).map(PermitRow::permit);
    }

    private void checkNotFrozen(ClusterName cluster) {
        SchemaPermission permission = permissions.of(cluster);
        if (!permission.allowed()) {
            throw Refusal.locked(permission.reason(), permission.retryAfter());
        }
    }

    private PermitRow required(ClusterName cluster, UUID id) {
        return permits.of(cluster, id)
                .orElseThrow(() -> Refusal.notFound("Cluster " + cluster + " has no schema permit " + id));
    }

    /** Rejects an invalid duration or purpose, regardless of the cluster's state. */
    public static void check(Duration timeToLive, String purpose) {
        checkTimeToLive(timeToLive);
        checkPurpose(purpose);
    }

    public static void checkTimeToLive(Duration timeToLive) {
        if (timeToLive.compareTo(SHORTEST) < 0 || timeToLive.compareTo(LONGEST) > 0) {
            throw Refusal.invalidAt(
                    "/ttl",
                    "A permit lasts from " + DurationText.format(SHORTEST) + " to " + DurationText.format(LONGEST) + ", not "
                            + DurationText.format(timeToLive)
                            + ": ask for the time that one drop takes, and renew the permit if needed");
        }
    }

    private static void checkPurpose(String purpose) {
        if (purpose.isBlank() || purpose.length() > LONGEST_PURPOSE) {
            throw Refusal.invalidAt(
                    "/purpose", "Say in at most " + LONGEST_PURPOSE + " characters what the permit is for");
        }
    }

    private static Map<String, ?> describe(Permit permit) {
        return Map.of(
                "permit", permit.id().toString(),
                "purpose", permit.purpose(),
                "expiresAt", permit.expiresAt().toString());
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }
}
