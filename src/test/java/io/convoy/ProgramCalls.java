package io.convoy;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.Json;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Writes the program through the API with a conditional request on its current ETag. No date or calendar of an earlier test stays. */
public final class ProgramCalls {

    private ProgramCalls() {}

    public static Response putProgram(String yaml) {
        return putProgram(yaml, "");
    }

    /** Writes the program with a query string such as {@code ?allowEmpty=true}. */
    public static Response putProgram(String yaml, String query) {
        Response current = get("/api/v1/program");
        JsonNode known = Json.parseOrMissing(current.asString()).path("knownEntries");
        String document = yaml;
        if (!known.isMissingNode() && !yaml.contains("knownEntries")) {
            document = yaml.startsWith("{")
                    ? "{knownEntries: " + known + ", " + yaml.substring(1)
                    : yaml + "\nknownEntries: " + known;
        }
        return withPrecondition(current.header("ETag"))
                .contentType("application/yaml")
                .body(document.getBytes(StandardCharsets.UTF_8))
                .put("/api/v1/program" + query);
    }

    private static RequestSpecification withPrecondition(@Nullable String etag) {
        return etag == null ? given().header("If-None-Match", "*") : given().header("If-Match", etag);
    }
}
