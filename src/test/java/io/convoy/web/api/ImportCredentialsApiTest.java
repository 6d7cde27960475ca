package io.convoy.web.api;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.containsString;

import io.convoy.PostgresForTests;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.ValidatableResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** However a planner names an address of their own, and wherever, no login of a known cluster goes there. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class ImportCredentialsApiTest {

    private static final String OWN = "127.66.6.6";
    private static final String FILE = """
            apiVersion: convoy/v1
            kind: Inventory
            fleet: %1$s
            defaults: {provider: lab, region: loopback}
            clusters:
              - name: %1$s
                kind: cassandra
                version: 5.0.9
                datacenters: [{name: old, nodes: [{name: old-1, address: 127.66.1.1, rack: a}]}]
                access:
                  contactPoints: ["127.66.1.2:9042"]
                  credentials: env:GUARDED_CQL
                  addressTranslation: {"127.66.1.9": 127.66.1.3}
                  reaper: {url: "http://127.66.1.4:8080/api", credentials: "env:REAPER_CQL"}
                target:
                  strategy: pretend
                  datacenters: [{name: new, replaces: old, nodes: [{name: new-1, address: 127.66.1.5, rack: a}]}]
            """;

    private final String cluster = "guarded-" + UUID.randomUUID().toString().substring(0, 8);
    private final String file = FILE.formatted(cluster);

    @BeforeEach
    void anAdministratorImports() {
        given().body(file).post("/api/v1/inventory/imports").then().statusCode(200);
    }

    @AfterEach
    void forgetIt() {
        given().body("rules: []").put("/api/v1/inventory/rules").then().statusCode(200);
        given().body("{apiVersion: convoy/v1, kind: Inventory, fleet: " + cluster + ", clusters: []}")
                .post("/api/v1/inventory/imports?format=yaml&prune=true&confirm=1")
                .then()
                .statusCode(200);
    }

    private static ValidatableResponse byPlanner(String changed) {
        return TokensForTests.withToken(TokensForTests.createToken("eve", "planner"))
                .body(changed)
                .post("/api/v1/inventory/imports")
                .then();
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.66.1.1", "127.66.1.2", "127.66.1.3", "127.66.1.4", "127.66.1.5"})
    void aKnownLoginIsNotSentToANewNodeContactPointTranslationOrReaper(String agreed) {
        byPlanner(file.replace(agreed, OWN)).statusCode(422).body("detail", containsString("not sent to " + OWN));
        byPlanner(file.replace("5.0.9", "5.0.8")).statusCode(200);
    }

    @Test
    void aConsoleImportDoesNotSendAKnownLoginToANewAddress() {
        given().header("Sec-Fetch-Site", "same-origin")
                .cookie("convoy-session", TokensForTests.openSession(TokensForTests.createToken("eve", "planner")))
                .multiPart(
                        "content",
                        Base64.getEncoder()
                                .encodeToString(file.replace("127.66.1.2", OWN).getBytes(StandardCharsets.UTF_8)))
                .post("/ui/import")
                .then()
                .statusCode(422)
                .body(containsString("not sent to " + OWN));
    }

    @Test
    void convoysSuperuserLoginIsNotSentToANewAddressAfterAnApproval() {
        String plans = "/api/v1/clusters/" + cluster + "/plans";
        String digest = given().post(plans).path("digest");
        given().contentType(ContentType.JSON)
                .body(Map.of("digest", digest))
                .put(plans + "/latest/approval")
                .then()
                .statusCode(200);

        byPlanner(file.replace("credentials: env:GUARDED_CQL", "").replace("127.66.1.2", OWN))
                .statusCode(422)
                .body("detail", containsString("not sent to " + OWN));
    }

    @Test
    void anAdministratorsImportDoesNotVouchForAPlannersRule() {
        String rules = createRules("env:LEDGER_CQL");
        TokensForTests.withToken(TokensForTests.createToken("eve", "planner"))
                .body(rules)
                .put("/api/v1/inventory/rules")
                .then()
                .statusCode(200);
        given().body(rules + " # saved again")
                .put("/api/v1/inventory/rules")
                .then()
                .statusCode(200);

        previewNext("SHOP")
                .statusCode(422)
                .body("detail", containsString("not sent to " + OWN + ": rule logins was written by eve"));

        given().body(rules.replace("logins", "checked"))
                .put("/api/v1/inventory/rules")
                .then()
                .statusCode(200);
        previewNext("SHOP")
                .statusCode(200)
                .body("newLogins[0]", containsString("env:LEDGER_CQL will be sent to " + OWN));
    }

    @Test
    void aLabelDoesNotChooseAnotherClustersLogin() {
        given().body(file.replace("GUARDED_CQL", "LEDGER_CQL"))
                .post("/api/v1/inventory/imports")
                .then()
                .statusCode(200);
        given().body(createRules("env:${label.app}_CQL"))
                .put("/api/v1/inventory/rules")
                .then()
                .statusCode(200);

        previewNext("LEDGER").statusCode(422).body("detail", containsString("belongs to cluster '" + cluster));
        previewNext("SHOP").statusCode(200);
    }

    private String createRules(String credentials) {
        return "rules: [{name: logins, select: name=next-%s, access: {contactPoints: ['%s:9042'], credentials: '%s'}}]"
                .formatted(cluster, OWN, credentials);
    }

    private ValidatableResponse previewNext(String application) {
        return given().body("""
                apiVersion: convoy/v1
                kind: Inventory
                fleet: %1$s
                defaults: {provider: lab, region: loopback}
                clusters:
                  - name: next-%1$s
                    kind: cassandra
                    version: 5.0.9
                    labels: {app: %2$s}
                    datacenters: [{name: old, nodes: [{name: old-1, rack: a}]}]
                """.formatted(cluster, application))
                .post("/api/v1/inventory/imports?dryRun=true")
                .then();
    }
}
