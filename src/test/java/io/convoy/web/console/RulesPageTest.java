package io.convoy.web.console;

import static io.restassured.RestAssured.given;

import io.convoy.PostgresForTests;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Edits rules and a target through the console's forms, as a browser without scripts would. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class RulesPageTest {

    private static final String PREVIEW = "Show what it would change";
    private static final String SAVE = "Save the rules";

    private final String cluster = "formed-" + UUID.randomUUID().toString().substring(0, 8);

    @BeforeEach
    void importCluster() {
        given().body("cluster,kind,version,provider,region,nodes\n" + cluster + ",kafka,3.9.2,aws,us-east-1,3")
                .post("/api/v1/inventory/imports?fleet=" + cluster)
                .then()
                .statusCode(200);
    }

    @AfterEach
    void removeRules() {
        given().body("rules: []").put("/api/v1/inventory/rules").then().statusCode(200);
    }

    private FormPage fillRule() {
        return new FormPage(FormPage.request()
                .formParams(Map.of("name", "google", "select", "name=" + cluster, "to:aws/us-east-1", "gcp/us-east4"))
                .post("/ui/rules"));
    }

    @Test
    void onlyAPreviewedRuleIsSavedAndItsValuesCanBeOverridden() {
        String target = "/ui/clusters/" + cluster + "/target";
        fillRule().set("target.throttle", "<b>").press(PREVIEW).expect(422, "Throttle: ", "&lt;b&gt;");
        fillRule()
                .expect(200, "gcp/us-east4")
                .set("nodes", "6")
                .press(SAVE)
                .expect(200, "has changed since")
                .press(SAVE)
                .expect(303);

        FormPage.open(target).expect(200, "rule google", "Now 6");
        FormPage.request().formParam("nodes/us-east-1", "9").post(target).then().statusCode(303);
        FormPage.open("/ui/rules/inventory?resolved=true&fleet=" + cluster).expect(200, "nodes: 9");
        FormPage.request().post(target + "/reset").then().statusCode(303);
        FormPage.open("/ui/rules").press("Remove google").press(SAVE).expect(303);
        FormPage.open(target).expect(200, "It has no target");
    }

    @Test
    void anotherUsersChangeIsNotOverwritten() {
        FormPage earlier = FormPage.open("/ui/rules/edit?action=text")
                .set("text", "rules: []")
                .press(PREVIEW);
        fillRule().press(SAVE).expect(303);

        earlier.press(SAVE).expect(422, "Another user");
    }

    @Test
    void aNewRuleKeepsTheOldDataForAWeek() {
        FormPage.open("/ui/rules/edit")
                .set("name", "google")
                .set("select", "name=" + cluster)
                .set("to:aws/us-east-1", "gcp/us-east4")
                .press(PREVIEW)
                .press(SAVE)
                .expect(303);

        FormPage.open("/ui/rules/inventory?resolved=true&fleet=" + cluster).expect(200, "keepOldData", "7d");
    }
}
