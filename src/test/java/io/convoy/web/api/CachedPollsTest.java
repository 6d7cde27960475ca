package io.convoy.web.api;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.convoy.ShiftedClock;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.common.database.Sql;
import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.nodestatus.FakeProbe;
import io.convoy.migration.schema.permits.WaitingJobs;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Every poll here follows one that was allowed from memory, and none is retried. Plain SQL stands for another instance,
 * of whose writes this one is not notified.
 */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class CachedPollsTest {

    private static final String FREEZE =
            "insert into operator_freeze values (?, 'repair', now() + interval '1 day', 'ann', now(), now())";

    private final Sql sql;
    private final ShiftedClock clock;
    private final FakeProbe probe;
    private final WaitingJobs waitingJobs;
    private final NoteStore notes;
    private final RunId run = RunId.random();
    private final String cluster = "fake-" + run.toString().substring(0, 8);
    private String token = "";
    private String tokenPath = "";

    CachedPollsTest(
            DataSource database, ShiftedClock clock, FakeProbe probe, WaitingJobs waitingJobs, NoteStore notes) {
        this.sql = new Sql(database);
        this.clock = clock;
        this.probe = probe;
        this.waitingJobs = waitingJobs;
        this.notes = notes;
    }

    @BeforeEach
    void pollAsATenant() {
        importFor(cluster);
        createToken(Duration.ofDays(1));
    }

    @AfterEach
    void cleanUp() {
        clock.reset();
        sql.execute("delete from operator_freeze where cluster = ?", cluster);
        sql.execute("delete from run_note where run = ?", run.value());
        sql.execute("delete from run where id = ?", run.value());
    }

    @Test
    void theFirstPollAfterAnotherInstancesFreezeIsRefused() {
        for (int round = 0; round < 5; round++) {
            String tag = poll("status").header("ETag");
            sql.execute(FREEZE, cluster);
            if (round % 2 == 0) {
                assertAnswer(423);
            }
            assertThat(TokensForTests.withToken(token)
                            .header("If-None-Match", tag)
                            .get(pathOf("status"))
                            .<Boolean>path("schemaChanges.allowed"))
                    .isFalse();
            sql.execute("delete from operator_freeze where cluster = ?", cluster);
            assertAnswer(200);
        }
    }

    @Test
    void aRepairThatOnlyWritesANoteIsSeenAndKeepsTheJobsTurn() {
        sql.execute("""
                insert into run (id, cluster, wave, plan_revision, plan_digest, state, step, direction, reason, epoch, created_at, changed_at, started_by)
                values (?, ?, 'all', 1, ?, 'ROLLED_BACK', 0, 'BACK', '', 0, now(), now(), 'ann')
                """, run.value(), cluster, Digest.of("plan").value());
        assertAnswer(200);
        JsonNotes changes = JsonNotes.empty();
        Instant now = clock.instant();
        FreezeCycle.beginFreeze(now, Duration.ofHours(2), now)
                .withLeaseUntil(now.plus(FreezeCycle.LEASE_TIME))
                .saveTo(changes, FreezeCycle.AFTERCARE);
        QuarkusTransaction.requiringNew().run(() -> notes.save(run, changes));

        assertAnswer(423);
        assertThat(waitingJobs.count(new ClusterName(cluster))).isOne();

        sql.execute("delete from run_note where run = ?", run.value());
        assertAnswer(200);
        clock.advance(Duration.ofMinutes(1));
        assertThat(waitingJobs.count(new ClusterName(cluster))).isZero();
    }

    @Test
    void aFreezeIsSeenAlthoughTheCachesConnectionWasLost() {
        assertThat(
                        sql.isTrue(
                                "select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'convoy status cache'"))
                .isTrue();
        sql.execute(FREEZE, cluster);

        assertAnswer(423);
    }

    @Test
    void aRevokedTokenIsRefusedAtOnce() {
        given().delete(tokenPath).then().statusCode(204);

        assertAnswer(401);
    }

    @Test
    void aRememberedTokenExpires() {
        createToken(Duration.ofSeconds(50));
        clock.advance(Duration.ofSeconds(50));

        assertAnswer(401);
    }

    @Test
    void aClusterThatGoesToAnotherTenantIsHiddenAtOnce() {
        importFor("another");

        assertAnswer(404);
    }

    @Test
    void aRareJobGetsTheResultOfAProbeThatTookTenSeconds() {
        ClusterName name = ApiClusters.importNewCluster();
        probe.duringNextProbe(name, () -> clock.advance(Duration.ofSeconds(10)));

        given().get("/api/v1/clusters/" + name + "/schema-changes").then().statusCode(200);
    }

    private void importFor(String tenant) {
        given().body(ApiClusters.inventoryYaml(cluster)
                        .replace("tier: gold", "tier: gold\n    labels: {customer: " + tenant + "}"))
                .post("/api/v1/inventory/imports?format=yaml")
                .then()
                .statusCode(200);
    }

    private void createToken(Duration lifetime) {
        Response created = given().contentType(ContentType.JSON)
                .body(Map.of(
                        "name",
                        "job-" + cluster,
                        "roles",
                        List.of("automation@tenant:" + cluster),
                        "expiresAt",
                        clock.instant().plus(lifetime).toString()))
                .post("/api/v1/tokens");
        token = created.path("token");
        tokenPath = "/api/v1/tokens/" + created.path("id");
        assertAnswer(200);
        assertAnswer(200);
    }

    private void assertAnswer(int status) {
        poll("schema-changes").then().statusCode(status);
    }

    private Response poll(String resource) {
        return TokensForTests.withToken(token).get(pathOf(resource));
    }

    private String pathOf(String resource) {
        return "/api/v1/clusters/" + cluster + "/" + resource;
    }
}
