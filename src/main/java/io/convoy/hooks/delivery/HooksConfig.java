package io.convoy.hooks.delivery;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of schema freezes, permits and webhooks. Secret references are declared as strings and parsed by
 * {@link ConfiguredSecretReferences}, because the configuration library's error message would repeat an invalid value,
 * which might be the secret itself.
 */
@ConfigMapping(prefix = "convoy.hooks")
public interface HooksConfig {

    /** The retry delay that is suggested to clients that request a schema change during a freeze. */
    @WithDefault("30s")
    Duration retryAfter();

    /** The timeout of a webhook call, from connecting to the last byte of the response. */
    @WithDefault("10s")
    Duration webhookTimeout();

    /**
     * The {@code source} attribute of CloudEvents. Give each Convoy installation its own if several send to the same
     * receiver.
     */
    @WithDefault("urn:convoy")
    URI source();

    /** A reference to the signing keys for receivers that have no secret of their own. */
    Optional<String> secret();

    /**
     * The address ranges, such as {@code 10.2.0.0/16}, to which webhooks may be sent. By default all addresses are
     * allowed except loopback and cloud metadata addresses.
     */
    Optional<List<String>> addresses();

    /**
     * Whether receivers may be on loopback, where other services may trust any local caller. A range in {@link
     * #addresses} that includes loopback also allows it.
     */
    @WithDefault("false")
    boolean loopback();

    /** The subscribers to events, in addition to those in the program. */
    List<SubscriberConfig> subscribers();

    /** One subscriber. See {@link io.convoy.hooks.subscriptions.HookSubscription} for the meaning of its properties. */
    interface SubscriberConfig {

        /** A reference to the URL of a subscriber to events. */
        String url();

        /** The events that the subscriber receives, such as {@code run.succeeded} or {@code run.*}. */
        @WithDefault("*")
        List<String> events();

        /** A reference to the keys that sign its events; without it, {@code convoy.hooks.secret} is used. */
        Optional<String> secret();
    }
}
