package io.convoy.engine.k8ssandra.client;

import io.fabric8.kubernetes.client.OAuthTokenProvider;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** A bearer token that is fetched again after a minute, or when the API server has refused it. */
final class RenewedToken implements OAuthTokenProvider {

    private static final Duration TOKEN_LIFETIME = Duration.ofMinutes(1);

    /** Requests that have queued behind a failing login share its failure, instead of each waiting for the timeout. */
    private static final Duration FAILURE_LIFETIME = Duration.ofSeconds(3);

    private final Supplier<String> source;
    private String token;
    private Optional<KubernetesException> failure = Optional.empty();
    private long renewAtNanos = System.nanoTime() + TOKEN_LIFETIME.toNanos();

    RenewedToken(String firstToken, Supplier<String> source) {
        this.token = firstToken;
        this.source = source;
    }

    @Override
    public synchronized String getToken() {
        if (System.nanoTime() - renewAtNanos >= 0) {
            renew();
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
        return token;
    }

    synchronized void renew() {
        try {
            token = source.get();
            failure = Optional.empty();
        } catch (KubernetesException e) {
            failure = Optional.of(e);
        }
        renewAtNanos = System.nanoTime() + (failure.isEmpty() ? TOKEN_LIFETIME : FAILURE_LIFETIME).toNanos();
    }
}
