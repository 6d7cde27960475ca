package io.convoy.web.api;

import static io.convoy.web.api.TokensForTests.createToken;
import static io.convoy.web.api.TokensForTests.withToken;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.FakePlanner;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.web.api.http.MissingPermissionException;
import io.convoy.web.api.identity.FourEyesPolicy;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tests' configuration asks for two people in the environment {@code development}. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class TwoPersonRuleTest {

    private final FakePlanner planner;
    private final FourEyesPolicy fourEyes;
    private final String name = "two-" + UUID.randomUUID().toString().substring(0, 8);
    private final String plans = "/api/v1/clusters/" + name + "/plans";
    private String ann;
    private String bob;

    TwoPersonRuleTest(FakePlanner planner, FourEyesPolicy fourEyes) {
        this.planner = planner;
        this.fourEyes = fourEyes;
    }

    @BeforeEach
    void aWaveOfOneCluster() {
        ann = createToken("ann", "planner", "reviewer", "operator");
        bob = createToken("bob", "reviewer", "operator");
        planner.resetWithFacts(new Fact("nodes", "3", Fact.Weight.BINDING));
        given().body(ApiClusters.inventoryYaml(name)
                        .replace("cassandra-add-datacenter", FakePlanner.STRATEGY)
                        .replace("staging", "development"))
                .post("/api/v1/inventory/imports")
                .then()
                .statusCode(200);
        ProgramCalls.putProgram("waves: [{name: two, clusters: [" + name + "]}]")
                .then()
                .statusCode(200);
    }

    @AfterEach
    void noProgram() {
        ProgramCalls.putProgram("{}").then().statusCode(200);
    }

    @Test
    void thePlannerCannotApproveAndTheApproverCannotStart() {
        String digest =
                withToken(ann).post(plans).then().statusCode(201).extract().path("digest");

        approve(ann, digest)
                .then()
                .statusCode(403)
                .body("missing", equalTo("plan.approve"))
                .body("detail", containsString("someone else must approve it"));
        approve(bob, digest).then().statusCode(200);
        withToken(bob)
                .post("/api/v1/waves/two/start")
                .then()
                .statusCode(403)
                .body("missing", equalTo("move.start"))
                .body("detail", containsString("You approved the plan of " + name));
    }

    @Test
    void anotherTokenOfTheSamePersonIsNotASecondPerson() {
        String digest =
                withToken(ann).post(plans).then().statusCode(201).extract().path("digest");

        approve(createToken("ann", "administrator"), digest).then().statusCode(403);
    }

    @Test
    void theStarterOfAWaveCannotApproveItsPlans() {
        String digest =
                withToken(ann).post(plans).then().statusCode(201).extract().path("digest");
        withToken(bob).post("/api/v1/waves/two/start").then().statusCode(200);

        approve(bob, digest).then().statusCode(403).body("detail", containsString("You started the wave"));
    }

    @Test
    void theApproverCannotConfirmThePointOfNoReturn() {
        planner.setStep(new GeneralStep.PointOfNoReturn("Clients write to the new nodes only."));
        Digest digest = new Digest(
                withToken(ann).post(plans).then().statusCode(201).extract().path("digest"));
        given().contentType(ContentType.JSON)
                .body(Map.of("digest", digest.value()))
                .put(plans + "/latest/approval")
                .then()
                .statusCode(200);
        Run run = new Run(
                RunId.random(),
                new ClusterName(name),
                "two",
                1,
                digest,
                new RunState.Pending(),
                0,
                Instant.EPOCH,
                Instant.EPOCH,
                Actor.CONVOY);

        // The caller of this test is who has just approved.
        assertThatThrownBy(() -> fourEyes.checkAnswer(run, new StepId("010-ask")))
                .isInstanceOf(MissingPermissionException.class)
                .hasMessageContaining("someone else must confirm its point of no return");
    }

    @Test
    void aWaiverNeedsANewPlanWhichShowsItAndWhichItsEditorCannotApprove() {
        String digest = withToken(ann).post(plans).path("digest");
        approve(bob, digest).then().statusCode(200);
        String eve = createToken("eve", "planner", "reviewer");
        withToken(eve)
                .body(ApiClusters.inventoryYaml(name)
                        .replace(
                                "cassandra-add-datacenter",
                                FakePlanner.STRATEGY + "\n      waivers: [{name: 'table:shop.orders', reason: large}]")
                        .replace("staging", "development"))
                .post("/api/v1/inventory/imports")
                .then()
                .statusCode(200);

        approve(bob, digest).then().statusCode(409).body("detail", containsString("table:shop.orders"));
        String next = withToken(ann)
                .post(plans)
                .then()
                .statusCode(201)
                .body(containsString("waiver table:shop.orders"))
                .extract()
                .path("digest");
        approve(eve, next).then().statusCode(403).body("detail", containsString("You edited the target"));
        approve(bob, next).then().statusCode(200);
    }

    @Test
    void theAuthorOfARuleCannotApproveTheTargetThatItChanged() {
        String eve = createToken("eve", "planner", "reviewer");
        try {
            withToken(eve)
                    .body("rules: [{name: slow, select: name=" + name + ", target: {throttle: 5MiB}}]")
                    .put("/api/v1/inventory/rules")
                    .then()
                    .statusCode(200);

            approve(eve, withToken(ann).post(plans).path("digest"))
                    .then()
                    .statusCode(403)
                    .body("detail", containsString("You edited the target"));
        } finally {
            given().body("rules: []").put("/api/v1/inventory/rules").then().statusCode(200);
        }
    }

    private Response approve(String token, String digest) {
        return withToken(token)
                .contentType(ContentType.JSON)
                .body(Map.of("digest", digest))
                .put(plans + "/latest/approval");
    }
}
