package io.convoy.web.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no spelling of a path bypasses authorization. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class PathTricksTest {

    private final HttpClient client = HttpClient.newHttpClient();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/audit",
                "//api/v1/audit",
                "/api//v1/audit",
                "/./api/v1/audit",
                "/q/../api/v1/audit",
                "/%61pi/v1/audit",
                "/api/v1/%61udit",
                "/api%2Fv1/audit",
                "/api/v1/audit/",
                "/api/v1/audit;a=b",
                "/api/v1/audit%3Ba=b",
                "/api%5Cv1/audit",
                "/api;a=b/v1/audit",
                "/;a=b/api/v1/audit",
                "/API/v1/audit"
            })
    void aViewerDoesNotReadTheAuditRecord(String path) throws Exception {
        URI uri = URI.create(RestAssured.baseURI + ":" + RestAssured.port + path);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .header("Authorization", "Bearer " + TokensForTests.createToken("eve", "viewer"))
                .build();

        assertThat(client.send(request, BodyHandlers.ofString()).statusCode()).isIn(400, 401, 403, 404);
    }
}
