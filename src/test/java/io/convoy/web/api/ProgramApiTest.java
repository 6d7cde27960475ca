package io.convoy.web.api;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasItem;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.common.base.ClusterName;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class ProgramApiTest {

    private ClusterName first = new ClusterName("first");
    private ClusterName second = new ClusterName("second");

    @BeforeEach
    void twoClusters() {
        first = ApiClusters.importNewCluster();
        second = ApiClusters.importNewCluster();
    }

    @AfterEach
    void forgetTheProgram() {
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @Test
    void aSelectorWithoutMatchesIsRefusedUnlessExplicitlyAllowed() {
        String emptyWindow = "windows: [{name: n, select: 'tier=platinum', from: '01:00', to: '02:00'}]";

        ProgramCalls.putProgram(emptyWindow)
                .then()
                .statusCode(422)
                .body("problems[0].pointer", equalTo("/windows/0/select"))
                .body("problems[0].message", containsString("selects 0 clusters"));
        ProgramCalls.putProgram("freezes: [{name: f, select: 'team=nobody', from: 2026-12-24, to: 2026-12-26}]")
                .then()
                .statusCode(422);
        ProgramCalls.putProgram("waves: [{name: one, clusters: [" + first.value() + "x]}]")
                .then()
                .statusCode(422)
                .body("problems[0].message", containsString("did you mean '" + first + "'?"));

        ProgramCalls.putProgram(emptyWindow, "?allowEmpty=true").then().statusCode(200);
        get("/api/v1/program/selections").then().body("items[0].clusters", equalTo(0));
    }

    @Test
    void aHoldReportsItsClusterCountAndIsRefusedIfItMatchesNone() {
        hold("region:AWS/us-east-1", "{\"reason\": \"look\"}")
                .then()
                .statusCode(200)
                .body("scope", equalTo("region:aws/us-east-1"))
                .body("clusters", greaterThan(1));
        get("/api/v1/holds").then().body("items.scope", hasItem("region:aws/us-east-1"));
        given().delete("/api/v1/holds/region:AWS/us-east-1").then().statusCode(204);

        hold("region:aws/us-eest-1", "{\"reason\": \"look\"}")
                .then()
                .statusCode(422)
                .body("detail", containsString("Did you mean region:aws/us-east-1?"));
        hold("cluster:nosuch", "{\"reason\": \"look\"}").then().statusCode(422);
        hold("wave:nosuch", "{\"reason\": \"look\"}").then().statusCode(422);
        hold("cluster:" + first, "{\"reason\": \"look\", \"untill\": \"2099-01-01T00:00:00Z\"}")
                .then()
                .statusCode(400)
                .body("problems[0].message", containsString("did you mean 'until'?"));
    }

    @Test
    void anUnknownQueryParameterIsRefusedWithTheNearestKnownOne() {
        get("/api/v1/clusters?provder=aws")
                .then()
                .statusCode(400)
                .body("detail", containsString("did you mean 'provider'?"));
        get("/api/v1/forecast?x=1").then().statusCode(400);
        get("/api/v1/waves?limit=5").then().statusCode(200);
        get("/api/v1/clusters?region=aws/us-east-1&q=" + first).then().body("items.name", hasItem(first.value()));
    }

    @Test
    void anUnsupportedMethodOrMediaTypeIsRefusedWithTheSupportedOnes() {
        given().patch("/api/v1/clusters/" + first)
                .then()
                .statusCode(405)
                .header("Allow", equalTo("GET, HEAD"))
                .body("detail", containsString("GET"));
        given().accept("image/png")
                .get("/api/v1/program")
                .then()
                .statusCode(406)
                .body("detail", containsString("application/json, application/yaml"));
        given().contentType("image/png")
                .body(new byte[1])
                .put("/api/v1/program")
                .then()
                .statusCode(415)
                .body("detail", containsString("application/json, application/yaml"));
        get("/api/v1/clusters?after=nosuch")
                .then()
                .statusCode(422)
                .body("detail", containsString("'nosuch' is not in this list"));
        get("/api/v1/clusters?select=tier==gold").then().statusCode(422);
    }

    @Test
    void responsesAreCompressedOnRequest() {
        given().header("Accept-Encoding", "gzip")
                .get("/api/v1/clusters")
                .then()
                .header("Content-Encoding", equalTo("gzip"));
    }

    @Test
    void everyVersionOfTheProgramCanBeReadAgain() {
        ProgramCalls.putProgram("limits: {clusters: 3}").then().statusCode(200);
        String newest = get("/api/v1/program/versions").jsonPath().getString("items[0].version");
        ProgramCalls.putProgram("limits: {clusters: 4}").then().statusCode(200);

        get("/api/v1/program/versions/" + newest).then().body("limits.clusters", equalTo(3));
        get("/api/v1/program/versions/999999999").then().statusCode(404);
        get("/api/v1/program/versions?limit=2").then().body("items[1].version", equalTo(Integer.parseInt(newest)));
    }

    @Test
    void prometheusMetricsShowTheProgressOfRuns() {
        get("/q/metrics")
                .then()
                .statusCode(200)
                .body(containsString("convoy_runs{state=\"needs_attention\"}"))
                .body(containsString("convoy_lateness_seconds"))
                .body(containsString("convoy_polls_total"))
                .body(containsString("convoy_looks_total"));
    }

    @Test
    void everyMetricUsedByTheChartsAlertsAndDashboardExists() throws IOException {
        String figures = get("/q/metrics").asString();
        Path chart = Path.of("k8s/chart/convoy");
        String readers = Files.readString(chart.resolve("templates/alerts.yaml"))
                + Files.readString(chart.resolve("files/dashboard.json"));

        assertThat(Pattern.compile("\\b\\w+(?=\\{)").matcher(readers).results())
                .extracting(MatchResult::group)
                .hasSizeGreaterThan(10)
                .filteredOn(name -> !name.equals("up"))
                .allMatch(name -> figures.contains("\n" + name + "{") || figures.contains("\n" + name + " "));
    }

    @Test
    void twoManagersDoNotOverwriteEachOther() {
        String program = "limits: {clusters: 2}";
        ProgramCalls.putProgram(program).then().statusCode(200);
        String seenByBoth = get("/api/v1/program").header("ETag");

        System.setProperty("convoy.api.require-if-match", "true");
        try {
            put(program, Map.of()).then().statusCode(428);
        } finally {
            System.clearProperty("convoy.api.require-if-match");
        }
        put(program, Map.of("If-Match", seenByBoth)).then().statusCode(200);
        put(program, Map.of("If-Match", seenByBoth))
                .then()
                .statusCode(412)
                .body("detail", containsString("changed the program meanwhile"));
        put(program, Map.of("If-None-Match", "*")).then().statusCode(412);
    }

    @Test
    void aWaveThatHasLeftTheProgramIsNotStartedWhenAnotherTakesItsName() {
        ProgramCalls.putProgram("waves: [{name: pilot, clusters: [" + first + "]}]")
                .then()
                .statusCode(200);
        given().post("/api/v1/waves/pilot/start").then().statusCode(200).body("state", equalTo("STARTED"));
        ProgramCalls.putProgram("waves: [{name: pilot, clusters: [" + first + ", " + second + "]}]")
                .then()
                .statusCode(200);
        get("/api/v1/clusters/" + second + "/explain").then().body("keptBy", equalTo("JOINED_LATER"));

        ProgramCalls.putProgram("{}").then().statusCode(200);
        ProgramCalls.putProgram("waves: [{name: pilot, clusters: [" + second + "]}]")
                .then()
                .statusCode(200);

        get("/api/v1/waves/pilot").then().body("state", equalTo("PLANNED"));
    }

    @Test
    void aCalendarIsImportedListedAndRemoved() {
        String calendar = String.join(
                "\r\n",
                "BEGIN:VCALENDAR",
                "VERSION:2.0",
                "BEGIN:VEVENT",
                "UID:1",
                "DTSTART;VALUE=DATE:20261224",
                "DTEND;VALUE=DATE:20261227",
                "RRULE:FREQ=YEARLY",
                "END:VEVENT",
                "END:VCALENDAR",
                "");

        calendar(calendar, "").then().statusCode(422).body("detail", containsString("timeZone="));
        calendar(calendar, "?timeZone=America/New_York&select=team%3Dnobody")
                .then()
                .statusCode(422);
        calendar(calendar, "?timeZone=America/New_York").then().statusCode(200);
        get("/api/v1/program/calendars").then().body("items.name", hasItem("holidays"));
        get("/api/v1/program/calendars/holidays").then().body("as", equalTo("freeze"));
        given().delete("/api/v1/program/calendars/holidays").then().statusCode(204);
        given().delete("/api/v1/program/calendars/holidays").then().statusCode(404);
    }

    private static Response calendar(String text, String query) {
        return given().contentType("text/calendar")
                .body(text.getBytes(java.nio.charset.StandardCharsets.UTF_8))
                .post("/api/v1/program/calendars/holidays" + query);
    }

    private static Response hold(String scope, String body) {
        return given().contentType(ContentType.JSON).body(body).put("/api/v1/holds/" + scope);
    }

    private static Response put(String program, Map<String, String> headers) {
        return given().headers(headers)
                .contentType("application/yaml")
                .body(program.getBytes(java.nio.charset.StandardCharsets.UTF_8))
                .put("/api/v1/program");
    }
}
