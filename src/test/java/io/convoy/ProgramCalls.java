package io.convoy;

import static io.restassured.RestAssured.get;
import static io.restassured.RestAssured.given;

import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Writes the program through the API with a conditional request on its current ETag. */
public final class ProgramCalls {

    private ProgramCalls() {}

    public static Response putProgram(String yaml) {
        return putProgram(yaml, "");
    }

    /** Writes the program with a query string such as {@code ?allowEmpty=true}. */
    public static Response putProgram(String yaml, String query) {
        String etag = get("/api/v1/program").header("ETag");
        return withPrecondition(etag)
                .contentType("application/yaml")
                .body(yaml.getBytes(StandardCharsets.UTF_8))
                .put("/api/v1/program" + query);
    }

    private static RequestSpecification withPrecondition(@Nullable String etag) {
        return etag == null ? given().header("If-None-Match", "*") : given().header("If-Match", etag);
    }
}
