package io.convoy.migration.nodestatus;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ClusterName;
import io.convoy.migration.schema.permits.SchemaPermission;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StatusCacheEntryTest {

    private static final Duration LONG = Duration.ofMinutes(2);

    private final StatusCacheEntry shown = new StatusCacheEntry();

    @Test
    void aWaiterIsNotifiedOfTheNextVersionOnly() {
        shown.publish(version(7), System.nanoTime());
        CompletableFuture<ClusterStatus> answer = awaitChange(7, LONG).subscribeAsCompletionStage();

        shown.publish(version(7), System.nanoTime());
        assertThat(answer).isNotDone();
        shown.publish(version(8), System.nanoTime());

        assertThat(answer).isCompletedWithValue(version(8));
        assertThat(shown.hasWaiters()).isFalse();
    }

    @Test
    void aCallerWithAnOutdatedVersionIsAnsweredAtOnce() {
        shown.publish(version(8), System.nanoTime());

        assertThat(awaitChange(7, LONG).subscribeAsCompletionStage()).isCompletedWithValue(version(8));
    }

    @Test
    void aWaiterThatTimesOutGetsTheCurrentStatus() {
        shown.publish(version(7), System.nanoTime());
        CompletableFuture<ClusterStatus> patient = awaitChange(7, LONG).subscribeAsCompletionStage();
        CompletableFuture<ClusterStatus> hasty = awaitChange(7, Duration.ZERO).subscribeAsCompletionStage();

        shown.completeExpiredWaiters();

        assertThat(hasty).isCompletedWithValue(version(7));
        assertThat(patient).isNotDone();
    }

    @Test
    void aCancelledWaiterIsRemoved() {
        awaitChange(7, LONG).subscribeAsCompletionStage().cancel(true);

        assertThat(shown.hasWaiters()).isFalse();
    }

    @Test
    void aStatusThatWasReadBeforeAFreezeIsNotServedEvenIfItIsCachedLater() {
        long before = System.nanoTime();
        storeHeader(7, "frozen");
        shown.publish(version(7), before);
        assertThat(shown.findIfValid(status -> true)).isEmpty();

        shown.publish(version(7), System.nanoTime() + 1);
        assertThat(shown.findIfValid(status -> true)).contains(version(7));
    }

    @Test
    void aLateOlderResponseDoesNotReplaceANewerOne() {
        storeHeader(8, "open");
        long before = System.nanoTime();
        shown.publish(version(8), System.nanoTime());
        shown.publish(version(7), before);

        assertThat(shown.findIfValid(status -> true)).contains(version(8));
    }

    @Test
    void aRestoredDatabaseIsTrustedAlthoughItsVersionIsLower() {
        storeHeader(7, "open");
        shown.publish(version(8), System.nanoTime());
        shown.publish(version(7), System.nanoTime() + 1);

        assertThat(shown.findIfValid(status -> true)).contains(version(7));
    }

    @Test
    void backgroundReloadsDoNotKeepAClusterWatched() {
        shown.recordRequest();
        shown.publish(version(7), System.nanoTime());

        assertThat(shown.isIdleFor(Duration.ZERO)).isTrue();
        assertThat(shown.isIdleFor(LONG)).isFalse();
    }

    @Test
    void aWaiterThatTimesOutGetsTheDatabaseFailure() {
        CompletableFuture<ClusterStatus> patient = awaitChange(7, LONG).subscribeAsCompletionStage();
        CompletableFuture<ClusterStatus> hasty = awaitChange(7, Duration.ZERO).subscribeAsCompletionStage();

        shown.failExpiredWaiters(new IllegalStateException("The database is away"));

        assertThat(hasty).isCompletedExceptionally();
        assertThat(patient).isNotDone();
    }

    @Test
    void anAllowedStatusThatWasNotCheckedRecentlyIsReloadedBeforeWaitersGetIt() {
        storeHeader(7, "open");
        shown.publish(version(7), System.nanoTime());

        assertThat(shown.findIfValid(status -> false)).isEmpty();
        assertThat(shown.findIfValid(status -> true)).isPresent();
    }

    @Test
    void aVersionThatAnotherInstanceHasStoredOutdatesTheStatus() {
        storeHeader(7, "open");
        shown.publish(version(7), System.nanoTime());
        storeHeader(8, "open");

        assertThat(shown.findIfValid(status -> true)).isEmpty();
    }

    private void storeHeader(long version, String token) {
        shown.recordHeader(new StatusChangeReader.StatusHeader(version, Optional.empty(), token), "commit");
    }

    private Uni<ClusterStatus> awaitChange(long version, Duration timeout) {
        return Uni.createFrom()
                .emitter(emitter ->
                        emitter.onTermination(shown.addListener(version, timeout, StatusListener.of(emitter))));
    }

    private static ClusterStatus version(long number) {
        return new ClusterStatus(
                new ClusterName("orders"),
                number,
                Optional.empty(),
                Duration.ofSeconds(15),
                true,
                SchemaPermission.ALLOWED,
                List.of(),
                false);
    }
}
