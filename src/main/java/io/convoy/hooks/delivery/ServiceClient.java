package io.convoy.hooks.delivery;

import io.convoy.database.SandboxMode;
import io.convoy.inventory.discovery.AddressRange;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.StringEntity;

/**
 * Reads from an outside HTTP service, such as Prometheus. It connects only to the addresses that webhooks may reach,
 * and follows no redirects. A server in sandbox mode sends no requests.
 */
@Singleton
public class ServiceClient {
    private static final int MAX_BODY_BYTES = 32 * 1024 * 1024;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final HookClient client;
    private final SandboxMode sandbox;

    @Inject
    ServiceClient(HooksConfig config, SandboxMode sandbox) {
        this(RestrictedDnsResolver.of(config), sandbox);
    }

    private ServiceClient(RestrictedDnsResolver resolver, SandboxMode sandbox) {
        this.client = new HookClient(resolver, TIMEOUT, MAX_BODY_BYTES);
        this.sandbox = sandbox;
    }

    /** Creates a client that may reach only the given address ranges. */
    public static ServiceClient restrictedTo(List<AddressRange> ranges) {
        return new ServiceClient(new RestrictedDnsResolver(ranges, false), SandboxMode.OFF);
    }

    /** Sends a GET request. {@code authorization} is the value of the {@code Authorization} header. */
    public HookReply get(URI url, Optional<String> authorization) {
        return send(new HttpGet(url), authorization);
    }

    public HookReply postForm(URI url, Map<String, String> form, Optional<String> authorization) {
        HttpPost request = new HttpPost(url);
        request.setEntity(new StringEntity(
                form.entrySet().stream()
                        .map(field ->
                                field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
                        .collect(Collectors.joining("&")),
                ContentType.APPLICATION_FORM_URLENCODED));
        return send(request, authorization);
    }

    private HookReply send(HttpUriRequestBase request, Optional<String> authorization) {
        if (sandbox.isEnabled()) {
            return new HookReply.NoResponse("not sent: this server is a sandbox");
        }
        authorization.ifPresent(value -> request.setHeader("Authorization", value));
        return client.send(request);
    }
}
