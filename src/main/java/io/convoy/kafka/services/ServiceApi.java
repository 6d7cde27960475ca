package io.convoy.kafka.services;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.convoy.base.SecretReference;
import io.convoy.inventory.discovery.CredentialsPolicy;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.KafkaService;
import io.convoy.plan.model.PlannedService;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * Reads JSON from the REST API of a Kafka Connect cluster or a schema registry. It sends only GET requests and follows
 * no redirect.
 */
final class ServiceApi {

    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int MAX_RESPONSE_BYTES = 16 << 20;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final String url;
    private final Optional<SecretReference> credentials;

    ServiceApi(String url, Optional<SecretReference> credentials) {
        this.url = url;
        this.credentials = credentials;
    }

    /** Returns the API of the service before or after its move; empty if the inventory has no URL for it. */
    static Optional<ServiceApi> find(Cluster cluster, PlannedService service, boolean isMoved) {
        return KafkaService.listOf(cluster).stream()
                .filter(listed -> listed.name().equals(service.name()))
                .findFirst()
                .flatMap(listed -> (isMoved ? listed.findUrlAfterMove() : listed.url())
                        .map(url -> new ServiceApi(url, listed.credentials())));
    }

    String url() {
        return url;
    }

    /**
     * Returns the answer for a path below the base URL.
     *
     * @throws ServiceUnavailableException unless the answer is JSON with status 200
     */
    JsonNode get(String path) {
        String host = KafkaService.hostOf(url);
        if (CredentialsPolicy.isMetadataService(host)) {
            throw new ServiceUnavailableException(
                    "Convoy does not connect to " + host + ": clouds keep a machine's own credentials there");
        }
        try {
            HttpURLConnection request =
                    (HttpURLConnection) URI.create(url + path).toURL().openConnection();
            request.setInstanceFollowRedirects(false);
            request.setConnectTimeout(TIMEOUT_MILLIS);
            request.setReadTimeout(TIMEOUT_MILLIS);
            request.setRequestProperty("Accept", "application/json, application/vnd.schemaregistry.v1+json");
            credentials.ifPresent(
                    reference -> request.setRequestProperty("Authorization", formatAuthorization(reference, host)));
            int status = request.getResponseCode();
            if (status != HttpURLConnection.HTTP_OK) {
                request.disconnect();
                boolean isRefused =
                        status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN;
                throw new ServiceUnavailableException(url + path + " answered " + status
                        + (isRefused ? ": check the service's credentials in target.services" : ""));
            }
            try (InputStream body = request.getInputStream()) {
                return JSON.readTree(body.readNBytes(MAX_RESPONSE_BYTES));
            }
        } catch (JsonProcessingException e) {
            throw new ServiceUnavailableException(url + path + " did not answer with JSON");
        } catch (IOException | IllegalArgumentException e) {
            throw new ServiceUnavailableException(url + " cannot be reached: " + e.getMessage());
        }
    }

    private static String formatAuthorization(SecretReference reference, String host) {
        CredentialsPolicy.fromConfig().findObjection(host).ifPresent(objection -> {
            throw new ServiceUnavailableException(objection);
        });
        try {
            return "Basic "
                    + Base64.getEncoder()
                            .encodeToString(reference.read(System.getenv()).getBytes(StandardCharsets.UTF_8));
        } catch (IllegalStateException e) {
            throw new ServiceUnavailableException(String.valueOf(e.getMessage()));
        }
    }
}
