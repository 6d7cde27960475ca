package io.convoy.migration.schema.permits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.convoy.PostgresForTests;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class WaitingJobsTest {

    private static final SchemaPermission FROZEN = SchemaPermission.refusedUntilGap("frozen", Duration.ofSeconds(30));
    private static final SchemaPermission NODE_DOWN =
            SchemaPermission.refused("a node is down", Duration.ofSeconds(30));

    @Inject
    DataSource database;

    private final ClusterName cluster =
            new ClusterName("waiting-" + RunId.random().value().toString().substring(0, 8));

    @Test
    void aJobThatNeverReturnsIsForgotten() {
        refuseAt(0, FROZEN);

        assertThat(atMinute(15).count(cluster)).isOne();
        assertThat(atMinute(16).count(cluster)).isZero();
    }

    @Test
    void aJobThatReturnsWhileANodeIsDownKeepsItsTurn() {
        refuseAt(0, FROZEN);
        refuseAt(15, NODE_DOWN);

        assertThat(atMinute(30).count(cluster)).isOne();
        assertThat(atMinute(31).count(cluster)).isZero();
    }

    @Test
    void aRefusalThatNoGapWillEndIsNotRecorded() {
        refuseAt(0, NODE_DOWN);
        assertThat(atMinute(0).count(cluster)).isZero();

        refuseAt(1, FROZEN);
        refuseAt(20, NODE_DOWN);
        assertThat(atMinute(20).count(cluster)).isZero();
    }

    private void refuseAt(int minute, SchemaPermission refusal) {
        assertThatExceptionOfType(Refusal.class).isThrownBy(() -> atMinute(minute)
                .requireAllowed(refusal, cluster, new Actor("cron"), Optional.of("drop")));
    }

    private WaitingJobs atMinute(int minute) {
        return new WaitingJobs(database, Clock.fixed(Instant.EPOCH.plus(Duration.ofMinutes(minute)), ZoneOffset.UTC));
    }
}
