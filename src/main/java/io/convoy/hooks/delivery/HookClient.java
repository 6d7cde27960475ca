package io.convoy.hooks.delivery;

import io.convoy.base.DurationText;
import io.convoy.hooks.delivery.HookReply.Answered;
import io.convoy.hooks.delivery.HookReply.NoAnswer;
import java.io.IOException;
import java.net.ProxySelector;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.util.TimeValue;

/**
 * An HTTP client for untrusted receivers. It disables redirects, cookies and retries, and limits the size and duration
 * of a response.
 */
final class HookClient {

    static final int MOST_READ = 64 * 1024;
    private static final int CONNECTIONS = 256;
    private static final Http1Config HEAD =
            Http1Config.custom().setMaxLineLength(8192).setMaxHeaderCount(100).build();

    private final DnsResolver route;
    private final Duration patience;
    private final CloseableHttpClient client;

    HookClient(DnsResolver route, Duration patience) {
        this.route = route;
        this.patience = patience;
        this.client = HttpClients.custom()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .setDnsResolver(route)
                        .setTlsSocketStrategy(DefaultClientTlsStrategy.createSystemDefault())
                        .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                                .http1Config(HEAD)
                                .build())
                        .setDefaultConnectionConfig(ConnectionConfig.custom()
                                .setValidateAfterInactivity(TimeValue.ZERO_MILLISECONDS)
                                .build())
                        .setMaxConnPerRoute(CONNECTIONS)
                        .setMaxConnTotal(CONNECTIONS)
                        .build())
                .setProxySelector(ProxySelector.getDefault())
                .disableRedirectHandling()
                .disableAutomaticRetries()
                .disableCookieManagement()
                .disableContentCompression()
                .build();
    }

    HookReply send(HttpPost request) {
        CompletableFuture<Boolean> late =
                new CompletableFuture<Boolean>().completeOnTimeout(true, patience.toMillis(), TimeUnit.MILLISECONDS);
        var unused = late.thenAccept(isLate -> hangUpIf(isLate, request));
        try {
            // Check the host explicitly, because with a proxy the client resolves only the proxy's name.
            route.resolve(request.getAuthority().getHostName());
            return answer(request);
        } catch (IOException e) {
            return late.isDone()
                    ? tooLate()
                    : new NoAnswer("no answer: " + e.getClass().getSimpleName());
        } catch (IllegalStateException e) {
            // The resolver rejected the address, or the connection was cancelled while it was being opened.
            return late.isDone() ? tooLate() : new NoAnswer(String.valueOf(e.getMessage()));
        } finally {
            late.complete(false);
        }
    }

    private NoAnswer tooLate() {
        return new NoAnswer("no answer within " + DurationText.format(patience));
    }

    /**
     * Sends the request and reads the body up to the size limit. The response is not closed, because that would read
     * the rest of the body; the connection is released at the end of the body or by cancelling.
     */
    private Answered answer(HttpPost request) throws IOException {
        ClassicHttpResponse answer = client.executeOpen(null, request, null);
        byte[] body = answer.getEntity() == null
                ? new byte[0]
                : answer.getEntity().getContent().readNBytes(MOST_READ + 1);
        boolean cut = body.length > MOST_READ;
        hangUpIf(cut, request);
        return new Answered(
                answer.getCode(),
                Optional.ofNullable(answer.getFirstHeader("Retry-After")).map(Header::getValue),
                new String(body, 0, Math.min(body.length, MOST_READ), StandardCharsets.UTF_8),
                cut);
    }

    private static void hangUpIf(boolean enough, HttpPost request) {
        if (enough) {
            request.cancel();
        }
    }
}
