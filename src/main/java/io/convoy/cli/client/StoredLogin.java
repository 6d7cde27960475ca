package io.convoy.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.time.Instant;

/**
 * The tokens that {@code convoy login} has obtained for one server.
 *
 * @param refreshToken empty text if the provider issued none
 * @param revocationEndpoint empty text if the provider has none
 */
record StoredLogin(
        String tokenEndpoint,
        String revocationEndpoint,
        String clientId,
        String accessToken,
        String refreshToken,
        Instant expiresAt) {
    /** OAuth lets a provider omit the lifetime of a token. */
    private static final long DEFAULT_LIFETIME_SECONDS = 300;

    static StoredLogin fromJson(JsonNode json) {
        return new StoredLogin(
                json.path("tokenEndpoint").asText(),
                json.path("revocationEndpoint").asText(),
                json.path("clientId").asText(),
                json.path("accessToken").asText(),
                json.path("refreshToken").asText(),
                Instant.ofEpochSecond(json.path("expiresAt").asLong()));
    }

    JsonNode toJson() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("tokenEndpoint", tokenEndpoint)
                .put("revocationEndpoint", revocationEndpoint)
                .put("clientId", clientId)
                .put("accessToken", accessToken)
                .put("refreshToken", refreshToken)
                .put("expiresAt", expiresAt.getEpochSecond());
    }

    /** Returns this login with the tokens of a token endpoint's response, which need not have a new refresh token. */
    StoredLogin withTokens(JsonNode response, Instant now) {
        return new StoredLogin(
                tokenEndpoint,
                revocationEndpoint,
                clientId,
                response.path("access_token").asText(),
                response.path("refresh_token").asText(refreshToken),
                now.plusSeconds(response.path("expires_in").asLong(DEFAULT_LIFETIME_SECONDS)));
    }

    @Override
    public String toString() {
        return "login of " + clientId + " at " + tokenEndpoint;
    }
}
