package io.convoy.kubernetes.client;

import io.convoy.inventory.model.Endpoint;
import io.convoy.kubernetes.model.Resource;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * Sends HTTP requests to pods by their addresses. A pod that does not respond causes a retriable {@link
 * KubernetesException}.
 */
public final class PodHttpClient {

    public static final PodHttpClient PLAIN = new PodHttpClient(Optional.empty());

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int MAX_RESPONSE_BYTES = 64 << 10;

    private final Optional<SSLSocketFactory> tls;

    /**
     * A pod's response.
     *
     * @param text the first 64 KiB of the body; an empty string unless the status is 2xx
     */
    public record PodResponse(int status, String text) {}

    private PodHttpClient(Optional<SSLSocketFactory> tls) {
        this.tls = tls;
    }

    /**
     * Creates a client that presents the secret's {@code tls.crt} and {@code tls.key}, and trusts only its {@code
     * ca.crt}.
     */
    public static PodHttpClient mutualTls(Resource secret) {
        try {
            // Vert.x is used because it parses all three private key formats that cert-manager writes. Passing null for
            // the Vertx instance is safe, because it is needed only to read keys from files.
            KeyManagerFactory keyManagers = new PemKeyCertOptions()
                    .setCertValue(decodeSecretEntry(secret, "tls.crt"))
                    .setKeyValue(decodeSecretEntry(secret, "tls.key"))
                    .getKeyManagerFactory(null);
            TrustManagerFactory trustManagers = trustOnly(decodeSecretEntry(secret, "ca.crt"));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers.getKeyManagers(), trustManagers.getTrustManagers(), null);
            return new PodHttpClient(Optional.of(context.getSocketFactory()));
        } catch (Exception e) {
            // Vert.x declares plain Exception, so nothing narrower can be caught. Its message is dropped, because it
            // may quote the private key.
            throw new KubernetesException(
                    "The secret " + secret.name() + " needs ca.crt, tls.crt and tls.key in PEM", true);
        }
    }

    private static TrustManagerFactory trustOnly(Buffer pem) throws GeneralSecurityException, IOException {
        KeyStore trustStore = KeyStore.getInstance(KeyStore.getDefaultType());
        trustStore.load(null, null);
        for (Certificate issuer : CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes()))) {
            trustStore.setCertificateEntry("issuer-" + trustStore.size(), issuer);
        }
        TrustManagerFactory trustManagers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trustManagers.init(trustStore);
        return trustManagers;
    }

    private static Buffer decodeSecretEntry(Resource secret, String key) {
        return Buffer.buffer(
                Base64.getDecoder().decode(secret.textAt("data", key).orElse("")));
    }

    /** Sends a request without a body. The path may include a query string. */
    public PodResponse send(String method, Endpoint pod, String path) {
        try {
            HttpURLConnection connection =
                    openConnection(URI.create((tls.isPresent() ? "https://" : "http://") + pod + path));
            try {
                connection.setRequestMethod(method);
                int status = connection.getResponseCode();
                return new PodResponse(status, status / 100 == 2 ? readBody(connection.getInputStream()) : "");
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            throw new KubernetesException(pod + " does not answer: " + e.getMessage(), false);
        }
    }

    private HttpURLConnection openConnection(URI uri) throws IOException {
        HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        connection.setInstanceFollowRedirects(false);
        if (connection instanceof HttpsURLConnection httpsConnection) {
            httpsConnection.setSSLSocketFactory(tls.orElseThrow());
            // All pods share one certificate and their addresses change, so only the issuer is checked, as
            // cass-operator does.
            httpsConnection.setHostnameVerifier((host, session) -> true);
        }
        return connection;
    }

    private static String readBody(InputStream body) throws IOException {
        return new String(body.readNBytes(MAX_RESPONSE_BYTES), StandardCharsets.UTF_8);
    }
}
