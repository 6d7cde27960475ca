package io.convoy.migration.schema.permits;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.database.Sql;
import io.convoy.common.database.WallTime;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * Remembers the jobs that were refused a schema change, so that a gap in the freeze can stay open until they return. A
 * job is known by its caller and its purpose.
 */
@ApplicationScoped
public class WaitingJobs {

    /** How long a refused job is waited for. This covers a cron job that runs every 15 minutes. */
    public static final Duration RETURN_TIME = Duration.ofMinutes(16);

    /** How long a job without a permit has for its change. */
    private static final Duration CHANGE_TIME = Duration.ofSeconds(30);

    private static final String SET_EXPIRY =
            "update schema_waiting_job set expires_at = ? where cluster = ? and job = ? and expires_at > ?";

    private final Sql sql;
    private final Clock clock;

    WaitingJobs(DataSource database, @WallTime Clock clock) {
        this.sql = new Sql(database);
        this.clock = clock;
    }

    /** Records the answer that a job gets, and throws it if it is a refusal. */
    public void requireAllowed(
            SchemaPermission permission, ClusterName cluster, Actor caller, Optional<String> purpose) {
        recordAnswer(permission, cluster, caller, purpose);
        permission.requireAllowed();
    }

    /**
     * Records the answer that a job gets. A row is written only for a job that
     * waits for a gap, or has waited for one.
     *
     * @param purpose that of the permit; empty if the job only asks whether changes are allowed
     */
    public void recordAnswer(SchemaPermission permission, ClusterName cluster, Actor caller, Optional<String> purpose) {
        String job = Digest.of(caller.person() + "\n" + purpose.orElse("")).value();
        Instant now = clock.instant();
        if (permission.allowed()) {
            Instant servedAt = purpose.isPresent() ? now : now.plus(CHANGE_TIME);
            sql.execute(SET_EXPIRY, servedAt, cluster.value(), job, servedAt);
        } else if (permission.awaitsGap()) {
            sql.execute("delete from schema_waiting_job where cluster = ? and expires_at <= ?", cluster.value(), now);
            sql.execute(
                    "insert into schema_waiting_job values (?, ?, ?) on conflict (cluster, job) do update set expires_at = excluded.expires_at",
                    cluster.value(),
                    job,
                    now.plus(RETURN_TIME));
        } else {
            // A job that returns while a node restarts keeps its turn.
            sql.execute(SET_EXPIRY, now.plus(RETURN_TIME), cluster.value(), job, now);
        }
    }

    /** Counts the jobs that were refused and have not had their turn yet. */
    public int count(ClusterName cluster) {
        return sql.query(
                        "select count(*) from schema_waiting_job where cluster = ? and expires_at > ?",
                        row -> row.getInt(1),
                        cluster.value(),
                        clock.instant())
                .get(0);
    }
}
