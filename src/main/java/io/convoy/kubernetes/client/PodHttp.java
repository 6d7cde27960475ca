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
public final class PodHttp {

    public static final PodHttp PLAIN = new PodHttp(Optional.empty());

    private static final int PATIENCE_MILLIS = 5_000;
    private static final int LONGEST_ANSWER = 64 << 10;

    private final Optional<SSLSocketFactory> tls;

    /**
     * A pod's response.
     *
     * @param text the first 64 KiB of the body; an empty string unless the status is 2xx
     */
    public record Answer(int status, String text) {}

    private PodHttp(Optional<SSLSocketFactory> tls) {
        this.tls = tls;
    }

    /**
     * Creates a client that presents the secret's {@code tls.crt} and {@code tls.key}, and trusts only its {@code
     * ca.crt}.
     */
    public static PodHttp mutualTls(Resource secret) {
        try {
            // Vert.x reads all three key formats that cert-manager writes. It needs a Vertx instance only to read
            // files.
            KeyManagerFactory keys = new PemKeyCertOptions()
                    .setCertValue(entry(secret, "tls.crt"))
                    .setKeyValue(entry(secret, "tls.key"))
                    .getKeyManagerFactory(null);
            TrustManagerFactory trust = believing(entry(secret, "ca.crt"));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return new PodHttp(Optional.of(context.getSocketFactory()));
        } catch (Exception e) {
            // The library declares only Exception. Its message is dropped, because it may quote the key.
            throw new KubernetesTrouble(
                    "The secret " + secret.name() + " needs ca.crt, tls.crt and tls.key in PEM", true);
        }
    }

    private static TrustManagerFactory believing(Buffer pem) throws GeneralSecurityException, IOException {
        KeyStore believed = KeyStore.getInstance(KeyStore.getDefaultType());
        believed.load(null, null);
        for (Certificate issuer : CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes()))) {
            believed.setCertificateEntry("issuer-" + believed.size(), issuer);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(believed);
        return trust;
    }

    private static Buffer entry(Resource secret, String key) {
        return Buffer.buffer(Base64.getDecoder().decode(secret.text("data", key).orElse("")));
    }

    /** Sends a request without a body. The path may include a query string. */
    public Answer send(String method, Endpoint pod, String path) {
        try {
            HttpURLConnection call = open(URI.create((tls.isPresent() ? "https://" : "http://") + pod + path));
            try {
                call.setRequestMethod(method);
                int status = call.getResponseCode();
                return new Answer(status, status / 100 == 2 ? text(call.getInputStream()) : "");
            } finally {
                call.disconnect();
            }
        } catch (IOException e) {
            throw new KubernetesTrouble(pod + " does not answer: " + e.getMessage(), false);
        }
    }

    private HttpURLConnection open(URI address) throws IOException {
        HttpURLConnection call = (HttpURLConnection) address.toURL().openConnection();
        call.setConnectTimeout(PATIENCE_MILLIS);
        call.setReadTimeout(PATIENCE_MILLIS);
        call.setInstanceFollowRedirects(false);
        if (call instanceof HttpsURLConnection encrypted) {
            encrypted.setSSLSocketFactory(tls.orElseThrow());
            // All pods share one certificate and their addresses change, so only the issuer is checked, as
            // cass-operator does.
            encrypted.setHostnameVerifier((host, session) -> true);
        }
        return call;
    }

    private static String text(InputStream body) throws IOException {
        return new String(body.readNBytes(LONGEST_ANSWER), StandardCharsets.UTF_8);
    }
}
