package io.convoy.migration.nodestatus;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/** Provides the status of a cluster's nodes, either immediately or as soon as it changes. */
@ApplicationScoped
public class NodeStatusService {

    private final ClusterStatusEvaluator evaluator;
    private final ClusterStatusCache cache;
    private final StatusProbeRunner probeRunner;
    private final NodeStatusConfig config;

    NodeStatusService(
            ClusterStatusEvaluator evaluator,
            ClusterStatusCache cache,
            StatusProbeRunner probeRunner,
            NodeStatusConfig config) {
        this.evaluator = evaluator;
        this.cache = cache;
        this.probeRunner = probeRunner;
        this.config = config;
    }

    /** Returns the current status. If the last observation is stale, this waits for a probe, at most for {@code config.probeWait()}. */
    public ClusterStatus readCurrent(Cluster cluster) {
        return await(readCurrentAsync(cluster));
    }

    /** Returns the current statuses of several clusters, in their order. The probes of all stale ones are awaited together. */
    public List<ClusterStatus> readCurrent(List<Cluster> clusters) {
        List<ClusterName> names = clusters.stream().map(Cluster::name).toList();
        List<ClusterStatus> stored = await(cache.readFresh(names));
        Set<ClusterName> fresh = stored.stream()
                .filter(this::isFresh)
                .map(ClusterStatus::cluster)
                .collect(Collectors.toSet());
        List<Cluster> stale = clusters.stream()
                .filter(cluster -> !fresh.contains(cluster.name()))
                .toList();
        return stale.isEmpty()
                ? stored
                : await(limitWait(probeRunner.probeInTurn(stale)).thenCompose(probed -> cache.read(names)));
    }

    /** Like {@link #readCurrent}, but blocks no thread. What depends on the future must not block either. */
    public CompletableFuture<ClusterStatus> readCurrentAsync(Cluster cluster) {
        return readIfFresh(cluster.name())
                .thenCompose(status -> status.isPresent()
                        ? CompletableFuture.completedFuture(status.get())
                        : limitWait(probeRunner.probeNow(cluster)).thenCompose(probed -> readStored(cluster.name())));
    }

    /** Returns the last known status without waiting for a probe. If it is stale, one starts in the background. */
    public ClusterStatus readLastKnown(Cluster cluster) {
        ClusterStatus status = await(readStored(cluster.name()));
        if (!isFresh(status)) {
            CompletableFuture<Void> unused = probeRunner.probeNow(cluster);
        }
        return status;
    }

    /** Returns the status with every freeze that was committed before this call. It starts no probe. */
    private CompletableFuture<ClusterStatus> readStored(ClusterName cluster) {
        return cache.read(List.of(cluster)).thenApply(statuses -> statuses.get(0));
    }

    /** Like {@link #readStored}, but empty if the status needs a probe. */
    public CompletableFuture<Optional<ClusterStatus>> readIfFresh(ClusterName cluster) {
        return cache.readFresh(List.of(cluster))
                .thenApply(statuses -> statuses.stream().filter(this::isFresh).findFirst());
    }

    private boolean isFresh(ClusterStatus status) {
        return evaluator.isFresh(status);
    }

    /**
     * Returns a number that increases when a token, a user, the inventory or the program may have changed. After a status has
     * been read, it covers all that was committed before the read began, so a poll needs no query of its own for its caller.
     */
    public long accessVersion() {
        return cache.accessVersion();
    }

    /** Brings {@link #accessVersion} up to date without reading a status. */
    public CompletableFuture<Long> readAccessVersion() {
        return cache.read(List.of()).thenApply(none -> accessVersion());
    }

    private CompletableFuture<Void> limitWait(CompletableFuture<Void> probes) {
        return probes.copy().completeOnTimeout(null, config.probeWait().toMillis(), TimeUnit.MILLISECONDS);
    }

    private static <T> T await(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /**
     * Returns the status as soon as its version differs from {@code knownVersion}, or when the timeout expires. No
     * thread is blocked meanwhile.
     */
    public Uni<ClusterStatus> awaitChange(Cluster cluster, long knownVersion, Duration timeout) {
        ClusterStatus status = readCurrent(cluster);
        return status.version() != knownVersion || timeout.isZero()
                ? Uni.createFrom().item(status)
                : listen(cluster.name(), knownVersion, timeout);
    }

    private Uni<ClusterStatus> listen(ClusterName cluster, long knownVersion, Duration timeout) {
        return Uni.createFrom()
                .emitter(emitter ->
                        emitter.onTermination(addListener(cluster, knownVersion, timeout, StatusListener.of(emitter))));
    }

    /**
     * Waits like {@link #awaitChange}, but with the lower overhead of a callback. The caller must just have read the status.
     *
     * @return an action that cancels the wait
     */
    public Runnable addListener(ClusterName cluster, long knownVersion, Duration timeout, StatusListener listener) {
        return cache.addListener(cluster, knownVersion, timeout, listener);
    }

    /** Emits the status immediately, then on every version change, and at least once per {@code timeToLive}. */
    public Multi<ClusterStatus> streamChanges(Cluster cluster) {
        ClusterStatus initial = readCurrent(cluster);
        AtomicLong lastVersion = new AtomicLong(initial.version());
        Multi<ClusterStatus> updates = Multi.createBy()
                .repeating()
                .uni(() -> listen(cluster.name(), lastVersion.get(), config.timeToLive())
                        .onFailure()
                        .retry()
                        .indefinitely()
                        .invoke(status -> lastVersion.set(status.version())))
                .indefinitely();
        return Multi.createBy().concatenating().streams(Multi.createFrom().item(initial), updates);
    }
}
