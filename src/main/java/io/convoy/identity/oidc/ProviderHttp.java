package io.convoy.identity.oidc;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/** Sends requests to the identity provider. The messages of its exceptions are written for the sign-in page. */
final class ProviderHttp {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Returns the JSON object of a successful response, and throws {@link SignInException} otherwise. */
    JsonNode send(HttpRequest.Builder builder, Duration timeout) {
        HttpRequest request =
                builder.header("Accept", "application/json").timeout(timeout).build();
        String subject = "The identity provider at " + request.uri().getAuthority();
        // HttpRequest's timeout covers only the wait for the headers, so the future's timeout limits the body.
        CompletableFuture<HttpResponse<String>> pending =
                client.sendAsync(request, HttpResponse.BodyHandlers.ofString());
        try {
            HttpResponse<String> response = pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            JsonNode body = parse(response.body());
            if (response.statusCode() != 200) {
                String error = (body.path("error").asText() + " "
                                + body.path("error_description").asText())
                        .strip();
                throw new SignInException(subject + " answered " + request.uri().getPath() + " with status "
                        + response.statusCode() + (error.isEmpty() ? "" : " (" + error + ")"));
            }
            if (!body.isObject()) {
                throw new SignInException(
                        subject + " did not answer " + request.uri().getPath() + " with JSON");
            }
            return body;
        } catch (ExecutionException | TimeoutException e) {
            pending.cancel(true);
            throw new SignInException(subject + describeFailure(e, timeout));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SignInException("Convoy is shutting down");
        }
    }

    private static String describeFailure(Exception failure, Duration timeout) {
        if (failure instanceof TimeoutException || failure.getCause() instanceof HttpTimeoutException) {
            return " did not answer within " + timeout.toSeconds() + " s";
        }
        return failure.getCause() instanceof SSLException
                ? " failed the TLS handshake: check that Convoy's trust store has its certificate authority"
                : " cannot be reached from Convoy";
    }

    /** Parses JSON. Returns Jackson's {@code MissingNode} if the text is not valid JSON. */
    static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            return JSON.missingNode();
        }
    }
}
