package io.convoy.web.api;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.PostgresForTests;
import io.convoy.ProgramCalls;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.http.ContentType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that used to be answered with 500, or with more than they should be. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class HostileRequestsTest {

    @Test
    void anUnreadableRequestIsAClientError() {
        given().urlEncodingEnabled(false)
                .get("/api/v1/audit?subject=%00")
                .then()
                .statusCode(400);
        given().body("%YAML 9.9\n---\nfleet: x\n")
                .post("/api/v1/inventory/imports?format=yaml")
                .then()
                .statusCode(422);
        ProgramCalls.putProgram("null").then().statusCode(422);
        given().contentType(ContentType.JSON)
                .body("{\"reason\": \"x\", \"until\": \"+999999999-12-31T00:00:00Z\"}")
                .put("/api/v1/holds/cluster:far")
                .then()
                .statusCode(422)
                .body("detail", not(containsString("Exception")));
        given().contentType(ContentType.JSON)
                .body("{\"reason\": \"a\\u0000b\"}")
                .put("/api/v1/holds/cluster:zero")
                .then()
                .statusCode(422);
    }

    @Test
    void aDuplicateKeyIsAClientError() {
        given().contentType(ContentType.JSON)
                .body("{\"reason\": \"x\", \"until\": null, \"until\": null}")
                .put("/api/v1/holds/cluster:twice")
                .then()
                .statusCode(400);
    }

    @Test
    void anInvalidTimeIsReportedWithoutClassNames() {
        given().contentType(ContentType.JSON)
                .body("{\"reason\": \"x\", \"until\": \"tomorrow\"}")
                .put("/api/v1/holds/cluster:far")
                .then()
                .statusCode(400)
                .body("problems[0].pointer", equalTo("/until"))
                .body(not(containsString("java.time")));
        given().header("Accept", " ").get("/api/v1/holds").then().statusCode(400);
        given().contentType(ContentType.JSON)
                .body("null")
                .post("/api/v1/inventory/discoveries")
                .then()
                .statusCode(422);
    }

    @Test
    void anUnreadableAcceptHeaderIsRefusedBeforeAnythingIsDone() {
        given().contentType(ContentType.JSON)
                .header("Accept", "garbage")
                .body("{\"reason\": \"never\"}")
                .put("/api/v1/holds/cluster:unheard")
                .then()
                .statusCode(400);

        given().get("/api/v1/holds").then().statusCode(200).body(not(containsString("cluster:unheard")));
    }

    @Test
    void metricsAndHealthAreNotForPagesOfOtherHosts() {
        given().header("Host", "evil.example").get("/q/metrics").then().statusCode(403);
        given().header("Host", "evil.example").get("/q/openapi").then().statusCode(403);
        given().get("/q/health/ready").then().statusCode(200);
    }

    @Test
    void securityHeadersRestrictTheBrowserToDisplayingTheResponse() {
        given().get("/api/v1/clusters")
                .then()
                .header("X-Content-Type-Options", "nosniff")
                .header("Referrer-Policy", "same-origin")
                .header("Content-Security-Policy", containsString("frame-ancestors 'none'"))
                .header("Cache-Control", "no-store");
        given().request("TRACE", "/api/v1/clusters").then().statusCode(405);
    }

    @Test
    void aUrlCannotForgeALogLine() {
        given().urlEncodingEnabled(false)
                .get("/api/v1/clusters/a%0aERROR%20forged")
                .then()
                .statusCode(400)
                .body("detail", containsString("control character"));
    }

    @Test
    void aPageOfAnotherPortIsForeign() {
        given().header("Origin", RestAssured.baseURI + ":" + (RestAssured.port + 1))
                .get("/api/v1/clusters")
                .then()
                .statusCode(403);
        given().header("Origin", RestAssured.baseURI + ":" + RestAssured.port)
                .get("/api/v1/clusters")
                .then()
                .statusCode(200);
    }

    @Test
    void aRequestOfHttp10WithoutAHostGetsAnAnswer() throws IOException {
        assertThat(raw("GET /api/v1/clusters HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.0 400");
        assertThat(raw("GET /q/health/live HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.0 200");
    }

    /** Else a proxy and Convoy could disagree where one request ends and the next begins. */
    @Test
    void aRequestWithTwoLengthsIsRefusedAndEndsItsConnection() throws IOException {
        String answers = raw(String.join(
                "\r\n",
                "POST /api/v1/inventory/imports HTTP/1.1",
                "Host: 127.0.0.1",
                "Content-Length: 90",
                "Transfer-Encoding: chunked",
                "",
                "0",
                "",
                "GET /q/health/live HTTP/1.1",
                "Host: 127.0.0.1",
                "Connection: close",
                "",
                ""));

        assertThat(answers).startsWith("HTTP/1.1 400").containsOnlyOnce("HTTP/1.1");
    }

    private static String raw(String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), RestAssured.port)) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void theOpenApiDocumentHasErrorsAndAValidExampleForEveryBody() {
        JsonNode paths = document().path("paths");
        for (Map.Entry<String, JsonNode> path : paths.properties()) {
            for (Map.Entry<String, JsonNode> operation : path.getValue().properties()) {
                if (path.getKey().startsWith("/api/") && operation.getValue().has("responses")) {
                    String name = operation.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
                    assertThat(operation.getValue().path("responses").has("403"))
                            .as(name)
                            .isTrue();
                    operation.getValue().path("requestBody").path("content").properties().stream()
                            .filter(form -> !form.getKey().startsWith("multipart"))
                            .forEach(form -> checkExample(
                                    name, form.getKey(), form.getValue().path("example")));
                }
            }
        }
    }

    private static void checkExample(String operation, String mediaType, JsonNode example) {
        assertThat(example.isMissingNode()).as("example of " + operation).isFalse();
        if (operation.endsWith("/discoveries")) {
            // It would be waited for.
            return;
        }
        String[] words = operation.split(" ", 2);
        int status = given().contentType(mediaType.contains("*") ? "application/octet-stream" : mediaType)
                .body((example.isTextual() ? example.textValue() : example.toString()).getBytes(StandardCharsets.UTF_8))
                .queryParams(operation.endsWith("/imports") ? Map.of("dryRun", "true") : Map.of())
                .request(words[0], words[1].replaceAll("\\{[^}]+}", "not-there"))
                .statusCode();
        assertThat(status).as(operation).isNotIn(400, 415).isLessThan(500);
    }

    private static JsonNode document() {
        try {
            return new ObjectMapper().readTree(get("/q/openapi?format=json").asString());
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void inputsFoundByLongFuzzingAreRefusedWithAnExplanation() {
        given().get("/api/v1/program/timeline?from=-999999999-01-01T00:00:00Z")
                .then()
                .statusCode(422);
        given().contentType("application/json")
                .body("{\"checkpoints\": [null]}")
                .post("/api/v1/audit/verification")
                .then()
                .statusCode(400);
        given().contentType("application/json")
                .body("{}")
                .post("/api/v1/runs/{id}/steps/{step}/confirmation", UUID.randomUUID(), " ")
                .then()
                .statusCode(422);
        ProgramCalls.putProgram("waves:\n  - {name: a}: b")
                .then()
                .statusCode(422)
                .body(not(containsString("snakeyaml")));
    }

    @Test
    void aReaderCannotCreateUnlimitedCalendarTokens() {
        String reader = TokensForTests.createToken("collector", "viewer");

        List<String> made = Stream.generate(() -> TokensForTests.withToken(reader)
                        .post("/api/v1/calendar/feed")
                        .<String>path("token"))
                .limit(11)
                .toList();

        TokensForTests.withToken(made.get(0)).get("/api/v1/me").then().statusCode(401);
        TokensForTests.withToken(made.get(1)).get("/api/v1/me").then().statusCode(200);
        TokensForTests.withToken(reader).get("/api/v1/me").then().statusCode(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"INTERVAL=0", "BYMONTH=99;BYMONTHDAY=1"})
    void anImpossibleRecurrenceIsRefused(String part) {
        given().contentType("text/calendar")
                .body("BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART:20260101T080000Z\nDURATION:PT1H\nRRULE:FREQ=YEARLY;"
                        + part + "\nEND:VEVENT\nEND:VCALENDAR\n")
                .post("/api/v1/program/calendars/impossible")
                .then()
                .statusCode(422);
    }
}
