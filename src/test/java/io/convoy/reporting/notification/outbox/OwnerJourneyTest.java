package io.convoy.reporting.notification.outbox;

import static io.convoy.reporting.notification.ReceiversForTests.CONSOLE_URL;
import static io.convoy.reporting.notification.ReceiversForTests.MAIL;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.common.base.ClusterName;
import io.convoy.program.scheduling.PretendFleet;
import io.convoy.reporting.notification.ReceiversForTests;
import io.convoy.reporting.notification.watch.ScheduleMonitor;
import io.convoy.web.api.TokensForTests;
import io.convoy.web.console.Browser;
import io.convoy.web.console.Keyboard;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.http.ContentType;
import jakarta.inject.Inject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Follows an application's owner from the first e-mail to the answer, in a real browser. The test plays the timers. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
@QuarkusTestResource(ReceiversForTests.class)
class OwnerJourneyTest {
    private static final String API = "/api/v1";

    private final String name = "owned-" + UUID.randomUUID().toString().substring(0, 8);
    private final String address = name + "@example.com";

    @Inject
    PretendFleet fleet;

    @Inject
    ScheduleMonitor schedule;

    @Inject
    NotificationDispatcher dispatcher;

    /** The application uses a simulated cluster that moves, and one that has no plan. */
    @BeforeEach
    void declareTheApplication() {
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
      - name: %1$s-unplanned
        kind: cassandra
        version: 5.0.9
        datacenters: [{name: old, provider: lab, region: %1$s, racks: [{name: r1, nodes: 3}]}]
        target:
          strategy: cassandra-add-datacenter
          datacenters:
            - {name: new, replaces: old, provider: lab, region: %1$s, nodes: [{name: n1, rack: r1, address: 127.61.2.1}]}
    """.formatted(name))
                .post(API + "/inventory/imports")
                .then()
                .log()
                .ifValidationFails()
                .statusCode(200);
        fleet.adopt(new ClusterName(name));
        given().body("""
    applications:
      - {name: billing, owner: %2$s, clusters: [%1$s, %1$s-unplanned], groups: billing}
      - {name: rival, clusters: %1$s, groups: rival}
    """.formatted(name, address))
                .put(API + "/applications")
                .then()
                .statusCode(200);
        given().contentType(ContentType.JSON)
                .body(Map.of("channel", "email", "to", List.of("owner")))
                .put(API + "/notification-routes/" + name)
                .then()
                .statusCode(200);
        ProgramCalls.putProgram("waves: [{name: %1$s, clusters: [%1$s, %1$s-unplanned]}]".formatted(name))
                .then()
                .statusCode(200);
    }

    @AfterEach
    void cleanUp() {
        given().delete(API + "/notification-routes/" + name);
        fleet.endActiveRuns();
        given().body("applications: []").put(API + "/applications");
        given().delete(API + "/program/commitments/" + name);
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @Test
    void theOwnerLearnsOnlyOfCutoversThatCanHappenAndAnswersOnTheSamePage() throws IOException {
        fleet.approvePlan(fleet.createPlan(new ClusterName(name)));
        schedule.recordChanges();
        assertThat(readAuditOf(name)).as("before the wave is committed").doesNotContain("cutover.upcoming");
        assertThat(given().get("/ui/waves/" + name).asString())
                .contains("1 of 2 clusters yet to start is approved (2 not assessed)");
        given().put(API + "/program/commitments/" + name).then().statusCode(200);

        try (Browser browser = Browser.start()) {
            String console = "http://127.0.0.1:" + RestAssured.port;
            String session = TokensForTests.openSession(TokensForTests.createToken(name, "owner@application:billing"));
            browser.sendCommand(
                    "Network.setCookie", Map.of("name", "convoy-session", "value", session, "url", console));
            browser.openPage(console + awaitLinkInMail("The switch is expected on"));
            browser.awaitText("agreed:");
            assertThat(readAuditOf(name)).contains("cutover.upcoming");
            assertThat(readAuditOf(name + "-unplanned")).doesNotContain("cutover.upcoming", "dates.changed");
            Keyboard keys = new Keyboard(browser).activateAndAwait("All your clusters", "tentative");
            assertThat(browser.evaluate("document.body.innerText").asText())
                    .contains(
                            "0 of 2",
                            "Keep every application in its own datacenter",
                            "local-datacenter=new\ncontact-points=127.61.2.1:9042");

            given().post(API + "/waves/" + name + "/start").then().statusCode(200);
            browser.openPage(console + awaitLinkInMail("takes your answer"));
            assertThat(browser.evaluate("document.body.innerText").asText()).doesNotContain("rival");
            assertThat(browser.evaluate(
                                    "[...document.links].filter(link => link.innerText.includes('Open the question')).map(link => link.pathname + link.hash).join()")
                            .asText())
                    .as("an owner is sent to the board, and never to the operator's gate")
                    .isEqualTo("/ui/my-clusters#board");
            keys.expandSection("Answer for billing")
                    .tabTo("Comment")
                    .type("moved")
                    .activateAndAwait("Done", "Accepted without proof");
            assertThat(browser.errors()).isEmpty();
        }
    }

    private static String readAuditOf(String cluster) {
        return given().get(API + "/audit?subject=cluster:" + cluster)
                .then()
                .statusCode(200)
                .extract()
                .asString();
    }

    private String awaitLinkInMail(String text) {
        return await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () -> {
                            schedule.recordChanges();
                            dispatcher.dispatch();
                            return MAIL.listMails(address).stream()
                                    .filter(mail -> mail.body().contains(text))
                                    .flatMap(mail -> mail.body().lines())
                                    .filter(line -> line.startsWith(CONSOLE_URL))
                                    .findFirst();
                        },
                        Optional::isPresent)
                .orElseThrow()
                .substring(CONSOLE_URL.length());
    }
}
