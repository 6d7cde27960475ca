package io.convoy.hooks.delivery;

import io.convoy.base.DurationText;
import io.convoy.hooks.delivery.HookReply.NoResponse;
import io.convoy.hooks.delivery.HookReply.Response;
import java.io.IOException;
import java.net.ProxySelector;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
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

    static final int MAX_BODY_BYTES = 64 * 1024;
    private static final int MAX_CONNECTIONS = 256;
    private static final Http1Config HEADER_LIMITS =
            Http1Config.custom().setMaxLineLength(8192).setMaxHeaderCount(100).build();

    private final DnsResolver resolver;
    private final Duration timeout;
    private final int maxBodyBytes;
    private final CloseableHttpClient client;

    HookClient(DnsResolver resolver, Duration timeout) {
        this(resolver, timeout, MAX_BODY_BYTES);
    }

    HookClient(DnsResolver resolver, Duration timeout, int maxBodyBytes) {
        this.maxBodyBytes = maxBodyBytes;
        this.resolver = resolver;
        this.timeout = timeout;
        this.client = HttpClients.custom()
                .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                        .setDnsResolver(resolver)
                        .setTlsSocketStrategy(DefaultClientTlsStrategy.createSystemDefault())
                        .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                                .http1Config(HEADER_LIMITS)
                                .build())
                        .setDefaultConnectionConfig(ConnectionConfig.custom()
                                .setValidateAfterInactivity(TimeValue.ZERO_MILLISECONDS)
                                .build())
                        .setMaxConnPerRoute(MAX_CONNECTIONS)
                        .setMaxConnTotal(MAX_CONNECTIONS)
                        .build())
                .setProxySelector(ProxySelector.getDefault())
                .disableRedirectHandling()
                .disableAutomaticRetries()
                .disableCookieManagement()
                .disableContentCompression()
                .build();
    }

    HookReply send(HttpUriRequestBase request) {
        CompletableFuture<Boolean> timedOut =
                new CompletableFuture<Boolean>().completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS);
        var unused = timedOut.thenAccept(hasTimedOut -> cancelIf(hasTimedOut, request));
        try {
            // The resolver throws if the receiver's address is not allowed. It is called explicitly because, with a
            // proxy, the HTTP client would pass it only the proxy's host name.
            resolver.resolve(request.getAuthority().getHostName());
            return execute(request);
        } catch (IOException e) {
            return timedOut.isDone()
                    ? timeoutReply()
                    : new NoResponse("no answer: " + e.getClass().getSimpleName());
        } catch (IllegalStateException e) {
            // The resolver rejected the address, or the connection was cancelled while it was being opened.
            return timedOut.isDone() ? timeoutReply() : new NoResponse(String.valueOf(e.getMessage()));
        } finally {
            timedOut.complete(false);
        }
    }

    private NoResponse timeoutReply() {
        return new NoResponse("no answer within " + DurationText.format(timeout));
    }

    /**
     * Sends the request and reads the body up to the size limit. Closing the response would read an oversized body to
     * its end, so the request is cancelled instead. A body that is read completely releases the connection by itself.
     */
    private Response execute(HttpUriRequestBase request) throws IOException {
        ClassicHttpResponse response = client.executeOpen(null, request, null);
        byte[] body = response.getEntity() == null
                ? new byte[0]
                : response.getEntity().getContent().readNBytes(maxBodyBytes + 1);
        boolean truncated = body.length > maxBodyBytes;
        cancelIf(truncated, request);
        return new Response(
                response.getCode(),
                Optional.ofNullable(response.getFirstHeader("Retry-After")).map(Header::getValue),
                new String(body, 0, Math.min(body.length, maxBodyBytes), StandardCharsets.UTF_8),
                truncated);
    }

    private static void cancelIf(boolean condition, HttpUriRequestBase request) {
        if (condition) {
            request.cancel();
        }
    }
}
