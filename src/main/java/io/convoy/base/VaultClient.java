package io.convoy.base;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.convoy.base.CachingSecretReader.NoAnswerException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Reads secrets from Vault's KV engine, and logs in again whenever its Vault token is no longer valid. Exception
 * messages never quote Vault's responses.
 */
final class VaultClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final JsonMapper JSON = new JsonMapper();

    private final Supplier<VaultSettings> settings;
    private @Nullable Session session;

    VaultClient(Supplier<VaultSettings> settings) {
        this.settings = settings;
    }

    /**
     * Returns the key-value pairs of a secret's newest version.
     *
     * @throws IllegalStateException if the secret cannot be read; a {@link NoAnswerException} if Vault is unreachable
     *     or sealed
     */
    Map<String, String> readSecret(String mount, String path) {
        String prefix = "The Vault secret " + mount + "/" + path + " cannot be read: ";
        try {
            return toValues(getSession().get(mount + "/data/" + path), mount + "/data/" + path);
        } catch (NoAnswerException e) {
            throw new NoAnswerException(prefix + e.getMessage());
        } catch (IllegalStateException e) {
            throw new IllegalStateException(prefix + e.getMessage());
        }
    }

    private synchronized Session getSession() {
        VaultSettings current = settings.get();
        if (session == null || !session.settings.equals(current)) {
            session = new Session(current);
        }
        return session;
    }

    private static Map<String, String> toValues(Answer answer, String apiPath) {
        if (answer.status() == HttpURLConnection.HTTP_FORBIDDEN) {
            throw new IllegalStateException(
                    "Vault forbids it. Give Convoy's policy the capability 'read' on " + apiPath);
        }
        JsonNode data = answer.body().at("/data/data");
        if (answer.status() != HttpURLConnection.HTTP_OK || !data.isObject()) {
            throw new IllegalStateException(
                    answer.status() == HttpURLConnection.HTTP_NOT_FOUND
                            ? "it does not exist, its newest version is deleted, or its mount is not a KV engine of version 2"
                            : "Vault answered with status " + answer.status() + " and no secret");
        }
        return data.propertyStream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey,
                        entry -> entry.getValue().isValueNode()
                                ? entry.getValue().asText("")
                                : entry.getValue().toString()));
    }

    private record Answer(int status, JsonNode body) {}

    private static final class Session {

        private final VaultSettings settings;
        private final HttpClient client;
        private volatile String token = "";

        Session(VaultSettings settings) {
            this.settings = settings;
            HttpClient.Builder builder =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
            settings.caFile().map(VaultClient::createTlsContext).ifPresent(builder::sslContext);
            this.client = builder.build();
        }

        Answer get(String path) {
            String current = token.isEmpty() ? logIn("") : token;
            Answer answer = get(path, current);
            // Vault answers 403 for both an expired token and a missing permission. A token look-up tells them apart.
            boolean hasExpired = answer.status() == HttpURLConnection.HTTP_FORBIDDEN
                    && get("auth/token/lookup-self", current).status() == HttpURLConnection.HTTP_FORBIDDEN;
            return hasExpired ? get(path, logIn(current)) : answer;
        }

        private Answer get(String path, String withToken) {
            return send(createRequest(path).header("X-Vault-Token", withToken));
        }

        /** Returns a new token, or the one with which another thread has already replaced the expired token. */
        private synchronized String logIn(String expired) {
            if (!token.equals(expired)) {
                return token;
            }
            VaultSettings.Login login = settings.login();
            String body = JSON.createObjectNode()
                    .put(login.roleField(), login.role())
                    .put(login.credentialField(), login.credential().readAsConfigured(System.getenv()))
                    .toString();
            Answer answer = send(
                    createRequest("auth/" + login.mount() + "/login").POST(HttpRequest.BodyPublishers.ofString(body)));
            String granted = answer.body().at("/auth/client_token").asText("");
            if (!granted.matches("[!-~]+")) {
                throw new IllegalStateException("Vault refuses Convoy's login at auth/" + login.mount()
                        + " with status " + answer.status() + ". Check the role and " + login.credential());
            }
            token = granted;
            return granted;
        }

        private HttpRequest.Builder createRequest(String path) {
            try {
                HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(settings.address() + "/v1/" + path));
                settings.namespace().ifPresent(namespace -> request.header("X-Vault-Namespace", namespace));
                return request;
            } catch (IllegalArgumentException e) {
                throw new IllegalStateException("convoy.vault.address, .auth-mount or .namespace is not valid");
            }
        }

        private Answer send(HttpRequest.Builder request) {
            // The request's own timeout would not cover the body of the response.
            CompletableFuture<HttpResponse<String>> call =
                    client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
            try {
                HttpResponse<String> response = call.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                int status = response.statusCode();
                if (status >= HttpURLConnection.HTTP_INTERNAL_ERROR || status == 429) {
                    throw new NoAnswerException("Vault is sealed, overloaded or failing (status " + status + ")");
                }
                return new Answer(status, parseOrEmpty(response.body()));
            } catch (ExecutionException | TimeoutException e) {
                throw new NoAnswerException(
                        e.getCause() instanceof SSLException
                                ? "the TLS handshake with Vault failed. Check convoy.vault.ca-file"
                                : "Vault cannot be reached at convoy.vault.address");
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new NoAnswerException("the request was interrupted");
            } finally {
                call.cancel(true);
            }
        }
    }

    private static JsonNode parseOrEmpty(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            return JSON.missingNode();
        }
    }

    private static SSLContext createTlsContext(Path caFile) {
        try (InputStream pem = Files.newInputStream(caFile)) {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                trusted.setCertificateEntry("ca-" + trusted.size(), certificate);
            }
            TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            managers.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, managers.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("convoy.vault.ca-file is not a readable file of PEM certificates", e);
        }
    }
}
