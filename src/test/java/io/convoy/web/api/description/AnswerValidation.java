package io.convoy.web.api.description;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.callback.QuarkusTestAfterEachCallback;
import io.quarkus.test.junit.callback.QuarkusTestBeforeEachCallback;
import io.quarkus.test.junit.callback.QuarkusTestMethodContext;
import io.restassured.RestAssured;
import io.restassured.response.Response;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Fails each Quarkus test that gets an answer through REST Assured which the OpenAPI document does not describe. */
public final class AnswerValidation implements QuarkusTestBeforeEachCallback, QuarkusTestAfterEachCallback {

    private static final Set<String> MISMATCHES = ConcurrentHashMap.newKeySet();

    private @Nullable OpenApiContract contract;

    @Override
    public void beforeEach(QuarkusTestMethodContext context) {
        if (!RestAssured.filters().isEmpty()) {
            return;
        }

        RestAssured.filters((request, expected, chain) -> {
            Response response = chain.next(request, expected);
            String path = request.getURI().replaceAll("^\\w+://[^/]*|\\?.*", "");
            MISMATCHES.addAll(getContract()
                    .findMismatches(
                            request.getMethod(),
                            path,
                            response.statusCode(),
                            response.contentType(),
                            response::asString));
            return response;
        });
    }

    @Override
    public void afterEach(QuarkusTestMethodContext context) {
        Set<String> found = new TreeSet<>(MISMATCHES);
        MISMATCHES.clear();
        assertThat(String.join("\n", found))
                .as("answers that differ from the OpenAPI document")
                .isEmpty();
    }

    /** Loads the document at the first request, because REST Assured gets the server's port only after {@link #beforeEach}. */
    private synchronized OpenApiContract getContract() {
        if (contract == null) {
            contract = new OpenApiContract(RestAssured.given()
                    .noFilters()
                    .get("/q/openapi?format=json")
                    .asString());
        }
        return contract;
    }
}
