package io.convoy.simulation;

import io.convoy.common.base.RunId;
import io.convoy.migration.execution.latency.LatencyStore.LatencySample;
import io.convoy.migration.execution.run.ClientLatency;
import java.time.Duration;
import java.util.Optional;

/** Stands in for the stored latencies. They are always good, as when the harmed clients reach no server that Convoy measures. */
final class HealthyLatencies {

    Optional<LatencySample> findFirst(RunId run) {
        return findLatest(run);
    }

    Optional<LatencySample> findLatest(RunId run) {
        return Optional.of(new LatencySample(
                VirtualTime.now(), new ClientLatency(Duration.ofMillis(1), Duration.ofMillis(5), 1_000, 0)));
    }
}
