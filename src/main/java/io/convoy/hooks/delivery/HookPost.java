package io.convoy.hooks.delivery;

import io.convoy.base.SecretReference;
import io.convoy.hooks.delivery.HookReply.NoAnswer;
import io.convoy.inventory.discovery.AddressRange;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;

/**
 * Sends one event as a signed POST request. It follows no redirects, waits at most {@code convoy.hooks.webhook-timeout}
 * and reads at most {@link HookClient#MAX_BODY_BYTES} bytes. Its error messages never include the URL, which may
 * contain a token.
 */
@Startup
@ApplicationScoped
public class HookPost {

    private final HooksConfig config;
    private final Clock clock;
    private final Optional<SecretReference> usualSecret;
    private final Set<SecretReference> configured;
    private final HookClient client;

    HookPost(HooksConfig config, Clock clock) {
        this.config = config;
        this.clock = clock;
        this.usualSecret = config.secret().map(text -> ConfiguredReference.read("convoy.hooks.secret", text));
        this.configured = ConfiguredReference.all(config);
        HookRoute route = new HookRoute(
                config.addresses().stream()
                        .flatMap(List::stream)
                        .map(AddressRange::parse)
                        .toList(),
                config.loopback());
        this.client = new HookClient(route, config.webhookTimeout());
    }

    /** Lists the receiver's references that this server may not read. */
    public List<SecretReference> listForbidden(HookReceiver receiver) {
        return Stream.concat(Stream.of(receiver.url()), receiver.secret().stream())
                .filter(reference -> !configured.contains(reference) && !reference.isAllowed())
                .toList();
    }

    HookReply send(HookReceiver receiver, HookEvent event) {
        try {
            return client.send(request(receiver, event, System.getenv()));
        } catch (IllegalStateException e) {
            return new NoAnswer(String.valueOf(e.getMessage()));
        }
    }

    private HttpPost request(HookReceiver receiver, HookEvent event, Map<String, String> environment) {
        byte[] body = CloudEventForm.write(event, config.source());
        Instant now = clock.instant();
        SigningKeys keys = keys(receiver, environment);
        HttpPost request = new HttpPost(url(read(receiver.url(), environment))
                .orElseThrow(
                        () -> new IllegalStateException(receiver.url() + " does not hold a URL of http or https")));
        request.setEntity(new ByteArrayEntity(body, ContentType.create(CloudEventForm.MEDIA_TYPE)));
        request.setHeader("webhook-id", event.id());
        request.setHeader("webhook-timestamp", now.getEpochSecond());
        if (!keys.isEmpty()) {
            request.setHeader("webhook-signature", keys.sign(event.id(), now, body));
        }
        return request;
    }

    private static Optional<URI> url(String text) {
        try {
            return Optional.of(new URI(text))
                    .filter(url -> url.getHost() != null && url.getPort() <= 0xffff && text.matches("(?i)https?:.*"));
        } catch (URISyntaxException e) {
            // The exception is dropped because its message would reveal the URL.
            return Optional.empty();
        }
    }

    private SigningKeys keys(HookReceiver receiver, Map<String, String> environment) {
        return receiver.secret()
                .or(() -> usualSecret)
                .map(reference -> {
                    try {
                        return SigningKeys.parse(read(reference, environment));
                    } catch (IllegalArgumentException e) {
                        throw new IllegalStateException(reference + " does not hold a signing key: " + e.getMessage());
                    }
                })
                .orElse(SigningKeys.NONE);
    }

    private String read(SecretReference reference, Map<String, String> environment) {
        return configured.contains(reference) ? reference.readAsConfigured(environment) : reference.read(environment);
    }
}
