package io.convoy.common.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.convoy.Prerequisites;
import io.convoy.inventory.tls.TestStores;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutboundTlsTest {

    private static final String CERTIFIED_HOST = "127.0.0.1";
    private static final String OTHER_HOST = "127.0.0.2";

    private static TestStores stores;

    private final HttpsServer server;

    OutboundTlsTest() throws IOException {
        server = HttpsServer.create();
    }

    @BeforeAll
    static void createKeys(@TempDir Path folder) {
        stores = new TestStores(folder)
                .createSelfSigned("server", List.of(CERTIFIED_HOST))
                .createSelfSigned("client", List.of(CERTIFIED_HOST));
    }

    @AfterEach
    void stopServer() {
        server.stop(0);
    }

    @Test
    void aCertificateIsTrustedOnlyWithItsAuthority() throws Exception {
        OutboundRequest request = startServer(CERTIFIED_HOST, false);

        assertTlsFails(() -> configure().build().send(request));
        assertTlsFails(() -> configure().tls(trustOnly("client")).build().send(request));
        assertThat(configure().tls(trustOnly("server")).build().send(request).status())
                .isEqualTo(204);
    }

    @Test
    void skippingTheHostnameVerificationStillChecksTheAuthority() throws Exception {
        Prerequisites.requireLoopbackRange();
        OutboundRequest request = startServer(OTHER_HOST, false);

        assertTlsFails(() -> configure().tls(trustOnly("server")).build().send(request));
        assertTlsFails(() -> configure()
                .tls(trustOnly("client"))
                .skipHostnameVerification()
                .build()
                .send(request));
        assertThat(configure()
                        .tls(trustOnly("server"))
                        .skipHostnameVerification()
                        .build()
                        .send(request)
                        .status())
                .isEqualTo(204);
    }

    @Test
    void theClientCertificateIsPresented() throws Exception {
        OutboundRequest request = startServer(CERTIFIED_HOST, true);

        assertThatThrownBy(() -> configure().tls(trustOnly("server")).build().send(request))
                .isInstanceOf(HttpCallException.class);
        assertThat(configure()
                        .tls(stores.sslContext("client", "server"))
                        .build()
                        .send(request)
                        .status())
                .isEqualTo(204);
    }

    private OutboundRequest startServer(String host, boolean needsClientCertificate) throws IOException {
        server.bind(new InetSocketAddress(host, 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(stores.sslContext("server", "client")) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters settings = getSSLContext().getDefaultSSLParameters();
                settings.setNeedClientAuth(needsClientCertificate);
                parameters.setSSLParameters(settings);
            }
        });
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        return OutboundRequest.get(
                URI.create("https://" + host + ":" + server.getAddress().getPort()));
    }

    private static HttpClientBuilder configure() {
        return OutboundHttpClient.builder(Duration.ofMinutes(2), 100, ProxySelector.of(null));
    }

    private static SSLContext trustOnly(String name) throws GeneralSecurityException, IOException {
        String pem =
                Objects.requireNonNull(stores.kubernetesSecretData(name, name).get("ca.crt"));
        return PemTrust.createContext(Base64.getDecoder().decode(pem));
    }

    private static void assertTlsFails(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(HttpCallException.class, failure -> assertThat(failure.reason())
                .isEqualTo(HttpCallException.Reason.TLS));
    }
}
