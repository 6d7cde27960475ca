package io.convoy.web.console;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.equalTo;

import io.convoy.PostgresForTests;
import io.convoy.audit.log.AuditLog;
import io.convoy.audit.replay.rules.HistoryCheck;
import io.convoy.audit.replay.rules.Violation;
import io.convoy.cli.commands.CliRunner;
import io.convoy.common.base.ClusterName;
import io.convoy.program.scheduling.PretendFleet;
import io.convoy.web.api.TokensForTests;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes two applications through the cutover gate of a rehearsal, by the API, the command line and the console. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class ApplicationsTest {

    private static final String API = "/api/v1";

    /** Makes a list larger than the body of an ordinary request may be. */
    private static final String LONG_COMMENT = "# a comment\n".repeat(2_000);

    @Inject
    PretendFleet fleet;

    @Inject
    AuditLog audit;

    private final ClusterName cluster =
            new ClusterName("apps-" + UUID.randomUUID().toString().substring(0, 8));
    private String run = "";

    @BeforeEach
    void declareApplications(@TempDir Path directory) throws IOException {
        given().body("""
                apiVersion: convoy/v1
                kind: Inventory
                fleet: %1$s
                clusters:
                  - name: %1$s
                    kind: kafka
                    version: 3.9.2
                    labels: {pretend: PT1S, pretend-steps: full}
                    datacenters: [{name: old, provider: lab, region: %1$s, racks: [{name: r1, nodes: 3}]}]
                    target: {strategy: pretend}
                """.formatted(cluster))
                .post(API + "/inventory/imports")
                .then()
                .statusCode(200);
        fleet.adopt(cluster);
        Path file = Files.writeString(directory.resolve("applications.yaml"), """
                applications:
                  - {name: billing, owner: "<b>Finance", clusters: [%1$s, mistyped], groups: billing}
                  - {name: rival, clusters: %1$s, groups: rival}
                """.formatted(cluster) + LONG_COMMENT);
        assertThat(CliRunner.run("applications", file.toString()).out()).contains("'mistyped'");
    }

    @AfterEach
    void removeApplications() {
        fleet.endActiveRuns();
        given().body("applications: []").put(API + "/applications").then().statusCode(200);
    }

    @Test
    void anOwnerSeesAndAnswersOnlyTheirOwnApplication() {
        startRun();
        String token = TokensForTests.createToken("bea", "owner@application:billing");
        Supplier<RequestSpecification> owner = () -> TokensForTests.withToken(token);

        owner.get().get(API + "/applications").then().body("applications.name", contains("billing"));
        assertThat(owner.get()
                        .accept("application/yaml")
                        .get(API + "/applications")
                        .asString())
                .contains("billing")
                .doesNotContain("rival");
        owner.get().get(API + "/applications/cutovers").then().body("items.application", contains("billing"));
        owner.get().get(API + run + "/applications").then().body("items.application", contains("billing"));
        owner.get().get(API + run).then().statusCode(404);
        owner.get()
                .get(API + "/my-clusters")
                .then()
                .body("items.status", contains(endsWith("Waiting for your answer")))
                .body("items[0].tasks.title", contains(endsWith("answer for billing")));
        answer(owner.get(), "rival", Map.of()).then().statusCode(403);
        answer(owner.get(), "unclaimed", Map.of()).then().statusCode(403);
        answer(owner.get(), "billing", Map.of("answer", "maybe")).then().statusCode(422);
        answer(owner.get(), "billing", Map.of()).then().statusCode(200).body("state", equalTo("ANSWERED"));
        awaitBoard("state", "ACCEPTED", "ASKED", "ASKED");
        owner.get().get(API + "/my-clusters").then().body("items[0].tasks.size()", equalTo(0));

        String session = TokensForTests.openSession(token);
        FormPage.request()
                .cookie("convoy-session", session)
                .get("/ui")
                .then()
                .header("Location", endsWith("/ui/my-clusters"));
        assertThat(FormPage.request()
                        .cookie("convoy-session", session)
                        .get("/ui/applications")
                        .asString())
                .contains("Answer for billing", "&lt;b&gt;Finance")
                .doesNotContain("rival");
    }

    @Test
    void theGateEndsAfterEveryApplicationAlthoughOneGoesBack() {
        startRun();
        FormPage.open("/ui" + run).expect(200, "Answer for billing", "Answer for rival", "Yes, continue with");
        FormPage.request()
                .formParams("answer", "done", "question", "1", "reason", "moved")
                .post("/ui" + run + "/applications/rival")
                .then()
                .statusCode(303);
        assertThat(CliRunner.run("answer", cluster.value(), "--application", "billing", "--go-back")
                        .exitCode())
                .isZero();
        assertThat(CliRunner.run("answer", cluster.value()).exitCode()).isZero();
        awaitBoard("state", "ASKED", "ACCEPTED", "ACCEPTED");
        assertThat(CliRunner.run("answer", cluster.value(), "--application", "billing", "--question", "1")
                        .err())
                .contains("is number 2");
        answer(given(), "billing", Map.of("question", 2)).then().statusCode(200);
        awaitBoard("question.number", 3, 1, 1);

        CliRunner.run("pause", cluster.value());
        awaitBoard("state", "WAITING", "ACCEPTED", "ACCEPTED");
        answer(given(), "rival", Map.of("answer", "go-back")).then().statusCode(409);
        CliRunner.run("resume", cluster.value());
        awaitBoard("state", "ASKED", "ACCEPTED", "ACCEPTED");
        assertThat(CliRunner.run("applications", "--board", "-o", "csv").out()).contains(cluster + ",billing,ASKED");
        assertThat(CliRunner.run("answer", cluster.value(), "--application", "billing")
                        .exitCode())
                .isZero();
        awaitBoard("state", "ACCEPTED", "ACCEPTED", "ACCEPTED");

        answer(given(), "billing", Map.of("answer", "go-back")).then().statusCode(409);
        assertThat(given().get(API + "/clusters/" + cluster + "/evidence").asString())
                .contains("billing: go-back");
        assertThat(checkHistoryWithout("")).isEmpty();
        assertThat(checkHistoryWithout("application.accepted"))
                .as("the step ends before three applications")
                .hasSize(3);
        assertThat(checkHistoryWithout("application.asked"))
                .as("five answers have no question")
                .hasSize(5);
    }

    @Test
    void theEditorReportsMistakesAndDoesNotOverwriteAnotherUsersChange() {
        String save = "Save the applications";
        FormPage earlier = FormPage.open("/ui/applications/edit");

        FormPage.open("/ui/applications/edit")
                .set("text", "applications: [{name: a}]")
                .press(save)
                .expect(422, "name the clusters")
                .set("text", LONG_COMMENT + "applications: []")
                .press(save)
                .expect(303);

        earlier.press(save).expect(422, "Another user");
    }

    @Test
    void anUnreadClusterIsNotReportedAsOneWithoutClients() {
        FormPage.open("/ui/clusters/" + cluster + "/applications").expect(200, "Clients may be missing", "billing");
        assertThat(CliRunner.run("applications", "--clients", cluster.value()).out())
                .contains("Clients may be missing");
        assertThat(CliRunner.run("applications", "--propose", cluster.value()).err())
                .contains("cannot be listed");
    }

    private void startRun() {
        fleet.approvePlan(fleet.createPlan(cluster));
        run = "/runs/"
                + PretendFleet.inTransaction(() -> fleet.startRun(cluster, "one"))
                        .id();
        awaitBoard("state", "ASKED", "ASKED", "ASKED");
    }

    private void awaitBoard(String column, Object... values) {
        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() ->
                        given().get(API + run + "/applications").then().body("items." + column, contains(values)));
    }

    private Response answer(RequestSpecification caller, String application, Map<String, ?> body) {
        return caller.contentType("application/json")
                .body(body)
                .post(API + run + "/applications/" + application + "/answers");
    }

    private List<Violation> checkHistoryWithout(String action) {
        HistoryCheck check = new HistoryCheck();
        audit.listEntries(0, AuditLog.MAX_PAGE_SIZE, Optional.of(cluster.value())).stream()
                .filter(entry -> !entry.act().act().equals(action))
                .forEach(check::add);
        return check.createReport(Instant.EPOCH).violations().stream()
                .filter(violation -> violation.rule().equals("application"))
                .toList();
    }
}
