package io.convoy.web.api.status;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.DaemonThreads;
import io.convoy.identity.tokens.TokenHolder;
import io.convoy.migration.nodestatus.ClusterStatus;
import io.convoy.migration.nodestatus.NodeStatusService;
import io.convoy.migration.schema.permits.WaitingJobs;
import io.convoy.web.api.http.PollAccess;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Finds the answers to clients' polls without blocking a thread. What it must look up or write for a caller takes turns
 * on two threads, so any number of clients leaves the connection pool to the runs.
 */
@ApplicationScoped
class PollService {

    /** A job that keeps asking renews its turn this often. {@link WaitingJobs#RETURN_TIME} has a minute to spare. */
    private static final long TURN_RENEWAL_NANOS = Duration.ofSeconds(30).toNanos();

    record Answer(TokenHolder holder, ClusterStatus status) {}

    private record Job(ClusterName cluster, Actor caller) {}

    private record RecordedAnswer(long version, boolean awaitsGap, long nanoTime) {
        boolean covers(ClusterStatus status) {
            return version == status.version()
                    && awaitsGap == status.schemaChanges().awaitsGap()
                    && (status.schemaChanges().allowed() || System.nanoTime() - nanoTime < TURN_RENEWAL_NANOS);
        }
    }

    private final ExecutorService lookups = Executors.newFixedThreadPool(2, DaemonThreads.named("poll-lookup"));
    private final Cache<Job, RecordedAnswer> recordedAnswers =
            Caffeine.newBuilder().executor(Runnable::run).maximumSize(20_000).build();
    private final PollAccess access;
    private final NodeStatusService statuses;
    private final WaitingJobs waitingJobs;

    PollService(PollAccess access, NodeStatusService statuses, WaitingJobs waitingJobs) {
        this.access = access;
        this.statuses = statuses;
        this.waitingJobs = waitingJobs;
    }

    /** Returns the current status, or empty if the cluster is unknown or the caller is not admitted. */
    CompletableFuture<Optional<Answer>> readStatus(PollAccess.Caller caller, ClusterName cluster) {
        return access.findCached(caller, cluster, statuses.accessVersion())
                .map(admission -> statuses.readIfFresh(cluster)
                        .thenCompose(
                                status -> admission.accessVersion() == statuses.accessVersion() && status.isPresent()
                                        ? CompletableFuture.completedFuture(
                                                Optional.of(new Answer(admission.holder(), status.get())))
                                        : lookUpAndRead(caller, cluster)))
                .orElseGet(() -> access.isPlausible(caller) ? lookUpAndRead(caller, cluster) : noAnswer());
    }

    private CompletableFuture<Optional<Answer>> lookUpAndRead(PollAccess.Caller caller, ClusterName cluster) {
        return statuses.readAccessVersion()
                .thenApplyAsync(version -> access.lookUp(caller, cluster, version), lookups)
                .thenCompose(found -> found.map(admission -> statuses.readCurrentAsync(admission.cluster())
                                .thenApply(status -> Optional.of(new Answer(admission.holder(), status))))
                        .orElseGet(PollService::noAnswer));
    }

    /** Like {@link #readStatus}, but also tells {@link WaitingJobs} the answer, unless it has just been told the same. The status is then read again, because the write may have waited for its turn. */
    CompletableFuture<Optional<Answer>> checkSchemaChanges(PollAccess.Caller caller, ClusterName cluster) {
        return readStatus(caller, cluster)
                .thenCompose(answer -> answer.isEmpty() || isRecorded(answer.get())
                        ? CompletableFuture.completedFuture(answer)
                        : CompletableFuture.runAsync(() -> record(answer.get()), lookups)
                                .thenCompose(recorded -> checkSchemaChanges(caller, cluster)));
    }

    private boolean isRecorded(Answer answer) {
        RecordedAnswer recorded = recordedAnswers.getIfPresent(toJob(answer));
        return recorded != null && recorded.covers(answer.status());
    }

    private void record(Answer answer) {
        if (!isRecorded(answer)) {
            ClusterStatus status = answer.status();
            waitingJobs.recordAnswer(
                    status.schemaChanges(), status.cluster(), answer.holder().actor(), Optional.empty());
            recordedAnswers.put(
                    toJob(answer),
                    new RecordedAnswer(status.version(), status.schemaChanges().awaitsGap(), System.nanoTime()));
        }
    }

    private static Job toJob(Answer answer) {
        return new Job(answer.status().cluster(), answer.holder().actor());
    }

    private static CompletableFuture<Optional<Answer>> noAnswer() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @PreDestroy
    void stop() {
        lookups.shutdown();
    }
}
