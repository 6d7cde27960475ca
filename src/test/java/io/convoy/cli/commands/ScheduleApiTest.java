package io.convoy.cli.commands;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.nullValue;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.cli.output.TimestampFormatter;
import io.convoy.common.base.ClusterName;
import io.convoy.migration.execution.run.RunState;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.Wave;
import io.convoy.program.scheduling.PretendFleet;
import io.convoy.web.api.ApiClusters;
import io.convoy.web.api.TokensForTests;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.http.ContentType;
import io.restassured.path.json.JsonPath;
import io.restassured.response.Response;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The schedule as the routes and commands show it. Its dates are anchored to a fixed day, not to the clock. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class ScheduleApiTest {

    private static final String API = "/api/v1";

    private final PretendFleet fleet;
    private final LocalDate day = LocalDate.now(ZoneOffset.UTC).plusDays(30);
    private List<ClusterName> clusters = List.of();

    ScheduleApiTest(PretendFleet fleet) {
        this.fleet = fleet;
    }

    @AfterEach
    void forgetTheProgram() {
        fleet.endActiveRuns();
        given().delete(API + "/program/baseline").then().statusCode(204);
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @Test
    void everyRouteAndCommandShowsTheSameDates() {
        scheduleTwoClusters(day);
        given().post(API + "/waves/dated/start").then().statusCode(200);
        JsonPath schedule = get(API + "/program/schedule").jsonPath();
        String end = schedule.getString("end");
        Map<String, String> last = schedule.getMap("clusters[1]");
        List<String> dates = Stream.of("start", "cutover", "noReturn", "end")
                .map(key -> Objects.requireNonNull(last.get(key)))
                .toList();

        assertThat(dates).isSorted().endsWith(end);
        JsonPath timeline = get(API + "/program/timeline").jsonPath();
        assertThat(Stream.of("start", "cutover", "noReturn", "end.likely")
                        .map(key -> timeline.getString("waves[0].clusters[1]." + key)))
                .isEqualTo(dates);
        assertThat(List.of(timeline.getString("end.likely"), timeline.getString("waves[0].end.likely")))
                .containsOnly(end);
        get(API + "/program/progress/waves").then().body("items[0].expectedEnd", equalTo(end));
        get(API + "/forecast").then().body("end.scheduled", equalTo(end)).body("criticalChain[-1].end", equalTo(end));
        get(API + "/clusters/" + clusters.get(1) + "/explain").then().body("expectedStart", equalTo(dates.get(0)));
        assertThat(get(API + "/calendar")
                        .jsonPath()
                        .getList("items.findAll { it.cluster == '" + clusters.get(1) + "' }.span.from", String.class))
                .isEqualTo(dates);
        assertThat(get(API + "/calendar/feed.ics").asString())
                .contains(dates.stream()
                        .map(date -> "DTSTART:" + date.replaceAll("[-:]", ""))
                        .toList());
        assertThat(get("/ui/clusters?q=" + clusters.get(1)).asString()).contains(dates.get(0));
        assertThat(get("/ui/program").asString())
                .contains(end, "Where the days go", "sooner without the limit on clusters at once");
        assertThat(convoy("schedule", "forecast"))
                .contains("other steps: 100 %, 12 h", "6 h sooner without the limit on clusters at once");
        assertThat(get("/ui/waves/dated").asString()).contains(dates.get(0), end);
        String shownEnd = TimestampFormatter.formatToMinute(Instant.parse(end));
        assertThat(List.of(
                        convoy("schedule"),
                        convoy("schedule", "--clusters"),
                        convoy("wave", "list"),
                        convoy("forecast")))
                .allMatch(text -> text.contains(shownEnd));
    }

    @Test
    void aDelayIsShownBeforeItIsSavedAndAsSlipAfterwards() {
        scheduleTwoClusters(day);
        assertThat(convoy("schedule", "deadline", day.plusDays(1).toString())).contains("to spare");
        assertThat(convoy("schedule", "baseline")).contains("slip none");

        assertThat(convoy("schedule", "what-if", "waves.0.notBefore=" + day.plusDays(3) + "T00:00:00Z"))
                .contains("slip +3 d", "MISSED by");
        assertThat(convoy("schedule", "what-if", "failures={count: 9}")).contains("The end stays the same");
        get(API + "/program/schedule").then().body("slip", equalTo("PT0S"));

        putProgram(day.plusDays(3));
        get(API + "/program/schedule")
                .then()
                .body(
                        "slip",
                        equalTo("PT72H"),
                        "waves[0].slip",
                        equalTo("PT72H"),
                        "clusters[1].slip",
                        equalTo("PT72H"));
        assertThat(convoy("wave", "list")).contains("+3 d");
        get(API + "/program/burn-up")
                .then()
                .body("points[-1].planned", equalTo(2))
                .body("points.find { it.day == '" + day.plusDays(1) + "' }.baseline", equalTo(2));
        get(API + "/audit/search?act=baseline.saved").then().body("items.act", hasItem("baseline.saved"));
    }

    @Test
    void aRunWaitsForItsAgreedCutoverAndContinuesWhenTheDateIsRemoved() {
        ClusterName cluster = fleet.importAndApprove(1, Duration.ofMillis(100)).get(0);
        ProgramCalls.putProgram("waves: [{name: agreed, clusters: [" + cluster + "]}]")
                .then()
                .statusCode(200);
        convoy("schedule", "cutover", cluster.value(), day.toString());
        given().post(API + "/waves/agreed/start").then().statusCode(200);
        get(API + "/clusters/" + cluster + "/explain").then().body("keptBy", equalTo("AGREED_START"));

        convoy("schedule", "cutover", cluster.value(), day.toString(), "--lead", "60d");

        await().atMost(Duration.ofMinutes(2)).until(() -> fleet.findRunState(cluster)
                .filter(state -> state.reason().contains("agreed for " + day))
                .isPresent());
        get(API + "/clusters/" + cluster + "/explain").then().body("keptBy", equalTo("AGREED_CUTOVER_AHEAD"));
        get(API + "/program/schedule")
                .then()
                .body(
                        "clusters[0].cutover",
                        equalTo(day + "T00:00:00Z"),
                        "clusters[0].agreed.status",
                        equalTo("ON_TIME"));

        convoy("schedule", "cutover", cluster.value(), "--remove");

        await().atMost(Duration.ofMinutes(2))
                .until(() -> fleet.findRunState(cluster).orElseThrow() instanceof RunState.Succeeded);
    }

    @Test
    void aRunThatIsRollingBackHasNoCutoverAhead() {
        ClusterName cluster = fleet.importAndApprove(1, Duration.ofHours(10)).get(0);
        ProgramCalls.putProgram("waves: [{name: back, clusters: [" + cluster + "]}]")
                .then()
                .statusCode(200);
        given().post(API + "/waves/back/start").then().statusCode(200);
        await().atMost(Duration.ofMinutes(2)).until(() -> fleet.findRunState(cluster)
                .filter(RunState.Active.class::isInstance)
                .isPresent());
        assertThat(get(API + "/program/schedule").jsonPath().getString("clusters[0].cutover"))
                .isNotNull();

        String run = get(API + "/runs?cluster=" + cluster).path("items[0].id");
        given().contentType(ContentType.JSON)
                .body(Map.of("reason", "wrong target"))
                .post(API + "/runs/" + run + "/rollback")
                .then()
                .statusCode(lessThan(300));

        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> get(API + "/program/schedule").then().body("clusters[0].cutover", nullValue()));
    }

    @Test
    void aDateThatCannotBeMetIsReportedAndABadOneIsRefused() {
        scheduleTwoClusters(day);
        String path = "/program/cutovers/" + clusters.get(0);

        assertThat(convoy(
                        "schedule",
                        "cutover",
                        clusters.get(0).value(),
                        day.minusDays(5).toString()))
                .contains("but scheduled for " + day);

        put(path, Map.of("date", "tomorrow")).then().statusCode(422).body("problems[0].pointer", equalTo("/date"));
        put(path, Map.of("date", day.toString(), "timeZone", "Mars"))
                .then()
                .statusCode(422)
                .body("problems[0].pointer", equalTo("/timeZone"));
        put("/program/cutovers/nosuch", Map.of("date", day.toString()))
                .then()
                .statusCode(422)
                .body(containsString("is in no wave"));
        put("/program/deadline", Map.of("date", "+999999999-12-31")).then().statusCode(422);
        get(API + "/program")
                .then()
                .body("cutovers.date", equalTo(List.of(day.minusDays(5).toString())));
    }

    @Test
    void aProgramThatCannotFinishReportsTheReasonAndGetsNoBaseline() {
        scheduleTwoClusters(day);
        given().post(API + "/waves/dated/start").then().statusCode(200);
        given().post(API + "/waves/dated/abort").then().statusCode(200);

        get(API + "/program/schedule")
                .then()
                .body(
                        "status",
                        equalTo("NEVER_ENDS"),
                        "end",
                        nullValue(),
                        "neverBecause",
                        containsString("is aborted"));
        put("/program/baseline", Map.of()).then().statusCode(409);
    }

    @Test
    void aTenantSeesTheDatesOfItsOwnClustersOnly() {
        String own = "own-" + UUID.randomUUID();
        given().body(ApiClusters.inventoryYaml(own)
                        .replace("    tier: gold\n", "    tier: gold\n    labels: {customer: " + own + "}\n"))
                .post(API + "/inventory/imports")
                .then()
                .statusCode(200);
        clusters = List.of(
                new ClusterName(own),
                fleet.importClusters(1, Duration.ofHours(1)).get(0));
        putProgram(day);
        String ownEnd = get(API + "/program/schedule").path("clusters[0].end");
        String token = TokensForTests.createToken("customer", "viewer@tenant:" + own);

        Response schedule = TokensForTests.withToken(token).get(API + "/program/schedule");

        schedule.then().body("end", equalTo(ownEnd), "waves[0].end", equalTo(ownEnd));
        assertThat(schedule.asString()).doesNotContain(clusters.get(1).value());
        TokensForTests.withToken(token).get(API + "/program/timeline").then().body("end.likely", equalTo(ownEnd));
        TokensForTests.withToken(token).get(API + "/program/burn-up").then().body("clusters", equalTo(1));
    }

    @Test
    void aProposalIsAProgramThatIsNotStored() {
        scheduleTwoClusters(day);

        assertThat(ProgramSerializer.parse(convoy("schedule", "propose")).waves().stream()
                        .flatMap(wave -> wave.clusters().stream()))
                .containsAll(clusters);
        assertThat(ProgramSerializer.parse(convoy("schedule", "propose", "--keep-waves"))
                        .waves()
                        .get(0)
                        .clusters())
                .hasSameElementsAs(clusters);
        assertThat(convoy("schedule", "propose", "--working-hours", "Mon-Fri 09:00-17:00 Europe/Berlin"))
                .contains("working-hours", "Europe/Berlin");
        get(API + "/program/proposal?waveSize=0").then().statusCode(422);
        get(API + "/program").then().body("waves.name", equalTo(List.of("dated")));
    }

    @Test
    void aCommittedWaveKeepsItsDatesWhenItCouldStartEarlier() {
        clusters = fleet.importAndApprove(2, Duration.ofMillis(100));
        putProgram(day);
        assertThat(convoy("schedule", "commit", "dated"))
                .contains("are committed", "2 of 2 clusters yet to start are approved", "--p80");
        assertThat(convoy("schedule", "commit", "dated", "--p80")).contains("They are P80 dates");
        Program stored = ProgramSerializer.parse(get(API + "/program").asString());
        ProgramCalls.putProgram(ProgramSerializer.toYaml(stored.withWaves(List.of(Wave.of("dated", clusters)))))
                .then()
                .statusCode(200);
        given().post(API + "/waves/dated/start").then().statusCode(200);

        get(API + "/clusters/" + clusters.get(0) + "/explain")
                .then()
                .body("keptBy", equalTo("AGREED_START"), "expectedStart", equalTo(day + "T00:00:00Z"));
        assertThat(get("/ui/waves/dated").asString()).contains("2 of 2", "Withdraw the dates");
        get("/ui/program/change").then().statusCode(200);
        put("/program/commitments/nosuch", Map.of()).then().statusCode(404);

        given().redirects()
                .follow(false)
                .header("Sec-Fetch-Site", "same-origin")
                .formParam("withdraw", "true")
                .post("/ui/program/commitments/dated")
                .then()
                .statusCode(303);
        await().atMost(Duration.ofMinutes(2))
                .until(() -> fleet.findRunState(clusters.get(1)).isPresent());
    }

    private void scheduleTwoClusters(LocalDate firstDay) {
        clusters = fleet.importClusters(2, Duration.ofHours(1));
        putProgram(firstDay);
    }

    /** People answer at once, so that no date depends on the day of the week. */
    private void putProgram(LocalDate firstDay) {
        ProgramCalls.putProgram("pace: {answers: 0s, preparation: 2h, completion: 4h}\n"
                        + "waves: [{name: dated, clusters: " + clusters + ", notBefore: " + firstDay + "T00:00:00Z}]")
                .then()
                .statusCode(200);
    }

    private static Response put(String path, Map<String, String> body) {
        return given().contentType(ContentType.JSON).body(body).put(API + path);
    }

    private static String convoy(String... words) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        String[] arguments = Stream.concat(
                        Stream.of(words), Stream.of("--url", RestAssured.baseURI + ":" + RestAssured.port))
                .toArray(String[]::new);
        assertThat(ConvoyCommand.createCommandLineFor(arguments)
                        .setOut(writer)
                        .setErr(writer)
                        .execute(arguments))
                .as("%s", output)
                .isZero();
        return output.toString();
    }
}
