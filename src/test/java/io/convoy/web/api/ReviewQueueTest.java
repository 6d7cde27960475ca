package io.convoy.web.api;

import static io.convoy.web.api.TokensForTests.createToken;
import static io.convoy.web.api.TokensForTests.withToken;
import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.notNullValue;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.FakePlanner;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.ValidatableResponse;
import io.restassured.specification.RequestSpecification;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One wave of five clusters: two to review, a blocked one, one of another tenant, and one without a plan. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class ReviewQueueTest {

    private static final String CLUSTER = """
              - name: %s
                kind: kafka
                version: 3.9.2
                environment: %s
                labels: {pretend: %s, customer: %s}
                datacenters: [{name: old, provider: lab, region: loopback, racks: [{name: r1, nodes: 3}]}]
                target: {strategy: pretend}
            """;

    private final String wave = "q" + UUID.randomUUID().toString().substring(0, 8);
    private final String first = wave + "-first";
    private final String slow = wave + "-slow";
    private final String blocked = wave + "-blocked";
    private final String foreign = wave + "-foreign";
    private final String unplanned = wave + "-unplanned";
    private final FakePlanner planner;

    ReviewQueueTest(FakePlanner planner) {
        this.planner = planner;
    }

    @BeforeEach
    void planAWave() {
        importClusters(entry(first, "PT100S")
                + entry(slow, "PT200S")
                + entry(blocked, "soon")
                + entry(unplanned, "PT100S")
                + CLUSTER.formatted(foreign, "staging", "PT300S", "other"));
        ProgramCalls.putProgram("waves: [{name: " + wave + ", clusters: "
                        + List.of(first, slow, blocked, foreign, unplanned) + "}]")
                .then()
                .statusCode(200);
        List.of(first, slow, blocked, foreign).forEach(ReviewQueueTest::plan);
    }

    @AfterEach
    void removeProgram() {
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @Test
    void theQueueListsPendingReviewsInProgramOrderAndFiltersThem() {
        comment(slow);
        json(Map.of("reviewer", "ann"))
                .put("/api/v1/clusters/" + first + "/reviewer")
                .then()
                .statusCode(200);
        json(Map.of("reviewer", " "))
                .put("/api/v1/clusters/" + first + "/reviewer")
                .then()
                .statusCode(422);

        reviews("")
                .body("items.cluster", contains(first, slow, blocked, foreign, unplanned))
                .body("items.state", contains("WAITING", "WAITING", "BLOCKED", "WAITING", "UNPLANNED"))
                .body("items[0].start", notNullValue())
                .body("items[2].reason", containsString("'soon' is not a duration"));
        reviews("&has=comments").body("items.cluster", contains(slow));
        reviews("&has=blockers").body("items.cluster", contains(blocked));
        reviews("&reviewer=ann").body("items.cluster", contains(first));
        reviews("&select=label:customer=other").body("items.cluster", contains(foreign));
        get("/api/v1/reviews?state=soon").then().statusCode(422);

        approve(given(), first);
        reviews("&q=first").body("items", empty());
        reviews("&state=approved").body("items.cluster", contains(first));
        comment(first);
        reviews("&state=withheld").body("items.cluster", contains(first));
    }

    @Test
    void aTextInPlaceOfTheListOfPlansIsRefusedWithoutJavaTypeNames() {
        json(Map.of("plans", first))
                .post("/api/v1/reviews/approvals")
                .then()
                .statusCode(400)
                .body("problems[0].pointer", equalTo("/plans"))
                .body("problems[0].message", equalTo("Write a list here, as in [a, b]"));
    }

    @Test
    void onlyAReviewerOrItsAuthorResolvesACommentOnAnApprovedPlan() {
        String author = createToken("cat", "planner");
        approve(given(), first);
        String comments = "/api/v1/clusters/" + first + "/comments";
        Supplier<String> addComment = () -> comments + "/"
                + withToken(author)
                        .contentType(ContentType.JSON)
                        .body(Map.of("text", "Stop"))
                        .post(comments)
                        .path("id") + "/resolution";

        String resolution = addComment.get();
        withToken(createToken("pat", "planner", "operator"))
                .contentType(ContentType.JSON)
                .put(resolution)
                .then()
                .statusCode(403);
        reviews("&state=withheld").body("items.cluster", contains(first));
        withToken(createToken("bob", "reviewer"))
                .contentType(ContentType.JSON)
                .put(resolution)
                .then()
                .statusCode(200);
        withToken(author)
                .contentType(ContentType.JSON)
                .put(addComment.get())
                .then()
                .statusCode(200);

        reviews("&state=withheld").body("items", empty());
    }

    @Test
    void fiveHundredPlansFitIntoOneRequestOfTheApiAndOfTheConsole() {
        String digest = Objects.requireNonNull(digestsOf(first).get(0).get("digest"));
        List<String> clusters = IntStream.range(0, 500)
                .mapToObj(number -> wave + "-unknown-" + number)
                .toList();

        send(
                        given(),
                        "?dryRun=true",
                        clusters.stream()
                                .map(cluster -> Map.of("cluster", cluster, "digest", digest))
                                .toList())
                .body("items.size()", equalTo(500));
        String ticked =
                checkedPlans(get("/ui/plans/approval?wave=" + wave).asString()).get(0);
        form().formParam(
                        "plan",
                        clusters.stream()
                                .map(cluster -> ticked.replace(first, cluster))
                                .toList())
                .post("/ui/plans/approval/preview")
                .then()
                .statusCode(200);
    }

    @Test
    void aPreviewChangesNothingAndEachPlanHasItsOwnOutcome() {
        comment(foreign);
        List<Map<String, String>> previewed = digestsOf(first, slow, blocked, foreign, unplanned);
        send(given(), "?dryRun=true", previewed)
                .body("items.outcome", contains("WOULD_APPROVE", "WOULD_APPROVE", "REFUSED", "REFUSED", "REFUSED"));
        reviews("&state=approved").body("items", empty());

        importClusters(entry(slow, "PT400S"));
        plan(slow);
        String approvedAt = send(given(), "", previewed)
                .body("items.outcome", contains("APPROVED", "REFUSED", "REFUSED", "REFUSED", "REFUSED"))
                .body("items[1].reason", containsString("review revision 2"))
                .extract()
                .path("items[0].approval.at");

        reviews("&state=approved").body("items.cluster", contains(first));
        approve(given(), first)
                .body("items[0].outcome", equalTo("UNCHANGED"), "items[0].approval.at", equalTo(approvedAt));
    }

    @Test
    void aStalePlanIsRefusedAndTheOthersAreApproved() {
        planner.resetWithFacts(new Fact("nodes", "3", Fact.Weight.BINDING));
        importClusters(entry(slow, "PT1S").replace("strategy: pretend", "strategy: " + FakePlanner.STRATEGY));
        plan(slow);
        planner.resetWithFacts(new Fact("nodes", "4", Fact.Weight.BINDING));

        approve(given(), slow, first)
                .body("items.outcome", contains("REFUSED", "APPROVED"))
                .body("items[0].reason", containsString("is stale"));
    }

    @Test
    void permissionsAndTheTwoPersonRuleApplyToEachPlan() {
        String tenant = createToken("tina", "reviewer@tenant:" + wave);
        approve(withToken(tenant), foreign).body("items[0].reason", equalTo("There is no such cluster"));
        assertThat(withToken(tenant)
                        .get("/api/v1/reviews/groups/" + groupOf(first))
                        .asString())
                .contains(slow)
                .doesNotContain(foreign);

        approve(withToken(createToken("vic", "viewer", "reviewer@tenant:" + wave)), first, foreign)
                .body("items.outcome", contains("APPROVED", "REFUSED"))
                .body("items[1].reason", containsString("plan.approve"));

        String author = createToken("ann", "planner", "reviewer");
        importClusters(CLUSTER.formatted(foreign, "development", "PT500S", "other"));
        withToken(author).post("/api/v1/clusters/" + foreign + "/plans").then().statusCode(201);
        approve(withToken(author), foreign).body("items[0].reason", containsString("You created this plan"));
        approve(withToken(createToken("bob", "reviewer")), foreign).body("items[0].outcome", equalTo("APPROVED"));
    }

    @Test
    void aGroupIsComparedWithItsReferenceAndApprovedInTheConsoleByTheDigestsThatItShowed() {
        get("/ui/plans/groups?wave=" + wave).then().statusCode(200).body(containsString("Plans like " + blocked));
        String page = get("/ui/plans/groups/" + groupOf(first) + "?wave=" + wave + "&reference=" + first)
                .asString();
        assertThat(page).contains("Destroys", "3 min 20 s").doesNotContain(blocked);

        importClusters(entry(slow, "PT400S"));
        plan(slow);
        String preview = form().formParam("plan", checkedPlans(page))
                .post("/ui/plans/approval/preview")
                .asString();
        assertThat(preview).contains("review revision 2");
        form().formParam("plan", checkedPlans(preview))
                .post("/ui/plans/approval")
                .then()
                .body(containsString("Approved 2 of 2 plans"));

        reviews("&state=approved").body("items.cluster", contains(first, foreign));
    }

    @Test
    void theConsoleCreatesTheMissingPlansOfAWaveAndPreviewsItsApproval() {
        get("/ui/plans?wave=" + wave)
                .then()
                .statusCode(200)
                .body(containsString("Make 1 missing"), containsString("0 of 5 approved"));

        form().formParam("wave", "").post("/ui/plans/missing").then().statusCode(422);
        form().formParam("wave", wave).post("/ui/plans/missing").then().statusCode(303);
        form().formParam("reviewer", "<ann>")
                .post("/ui/plans/reviewer?wave=" + wave)
                .then()
                .statusCode(303);

        reviews("").body("items.plan.revision", everyItem(equalTo(1)), "items.reviewer", everyItem(equalTo("<ann>")));
        assertThat(get("/ui/plans?wave=" + wave).asString())
                .contains("&lt;ann&gt;")
                .doesNotContain("<ann>");
        assertThat(checkedPlans(get("/ui/plans/approval?wave=" + wave).asString()))
                .hasSize(4);
    }

    @Test
    void aBlockedPlanBeginsWithItsBlockersOffersNoApprovalAndLinksItsNeighbours() {
        assertThat(get("/ui/clusters/" + blocked + "/plans/1?wave=" + wave).asString())
                .containsSubsequence("id=\"blockers\"", "is not a duration", "id=\"summary\"")
                .doesNotContain("/approval")
                .contains("3 of 4", "rel=\"prev\" href=\"/ui/clusters/" + slow + "/plans/1?wave=" + wave)
                .contains("rel=\"next\" href=\"/ui/clusters/" + foreign + "/plans/1?wave=" + wave);
    }

    @Test
    void aNewerRevisionIsComparedInWordsWithAnyOtherAndCanBeDeclined() {
        approve(given(), first);
        for (String duration : List.of("PT200S", "PT300S")) {
            importClusters(entry(first, duration));
            plan(first);
        }
        String path = "/ui/clusters/" + first + "/plans/3";

        assertThat(get(path).asString()).contains("is withheld", "Keep revision 1", "lasting: 1 min instead of 20 s");
        assertThat(get(path + "?against=2").asString()).contains("lasting: 1 min instead of 40 s");
        form().formParam("digest", digestsOf(first).get(0).get("digest"))
                .post(path + "/refusal")
                .then()
                .statusCode(303);

        reviews("&state=approved").body("items.approval.revision", contains(1));
        approve(given(), first).body("items[0].outcome", equalTo("REFUSED"));
    }

    private String entry(String name, String duration) {
        return CLUSTER.formatted(name, "staging", duration, wave);
    }

    private void importClusters(String entries) {
        given().body("apiVersion: convoy/v1\nkind: Inventory\nfleet: " + wave + "\nclusters:\n" + entries)
                .post("/api/v1/inventory/imports?format=yaml")
                .then()
                .statusCode(200);
    }

    private static void plan(String cluster) {
        given().post("/api/v1/clusters/" + cluster + "/plans").then().statusCode(201);
    }

    private static void comment(String cluster) {
        json(Map.of("text", "Why?"))
                .post("/api/v1/clusters/" + cluster + "/comments")
                .then()
                .statusCode(201);
    }

    private ValidatableResponse reviews(String query) {
        return get("/api/v1/reviews?wave=" + wave + query).then().statusCode(200);
    }

    private String groupOf(String cluster) {
        return reviews("&q=" + cluster).extract().path("items[0].plan.group");
    }

    private static List<Map<String, String>> digestsOf(String... clusters) {
        return Stream.of(clusters)
                .map(cluster -> Map.of(
                        "cluster",
                        cluster,
                        "digest",
                        Objects.toString(
                                get("/api/v1/clusters/" + cluster + "/plans/latest")
                                        .jsonPath()
                                        .getString("digest"),
                                "")))
                .toList();
    }

    private static ValidatableResponse approve(RequestSpecification caller, String... clusters) {
        return send(caller, "", digestsOf(clusters));
    }

    private static ValidatableResponse send(
            RequestSpecification caller, String query, List<Map<String, String>> plans) {
        return caller.contentType(ContentType.JSON)
                .body(Map.of("plans", plans))
                .post("/api/v1/reviews/approvals" + query)
                .then()
                .statusCode(200);
    }

    private static List<String> checkedPlans(String page) {
        return Pattern.compile("name=\"plan\" value=\"([^\"]+)\" checked")
                .matcher(page)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static RequestSpecification json(Map<String, String> body) {
        return given().contentType(ContentType.JSON).body(body);
    }

    private static RequestSpecification form() {
        return given().redirects().follow(false).header("Sec-Fetch-Site", "same-origin");
    }
}
