package io.convoy.execution.latency;

import io.convoy.base.RunId;
import io.convoy.execution.run.ClientLatency;
import io.convoy.execution.run.Run;
import io.convoy.execution.store.RunStore;
import io.quarkus.hibernate.orm.panache.PanacheRepositoryBase;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Stores the client latencies observed during runs: one sample per minute for the last day, and one per ten minutes
 * before that.
 */
@ApplicationScoped
public class Latencies implements PanacheRepositoryBase<LatencyRow, LatencyRow.Key> {

    private final RunStore runs;

    Latencies(RunStore runs) {
        this.runs = runs;
    }

    /** The client latency at one point in time. */
    public record Sample(Instant at, ClientLatency latency) {}

    /**
     * Returns a run's samples in time order. If there are more than {@code maxSamples}, they are grouped into buckets
     * and the worst of each is returned.
     */
    @Transactional
    public List<Sample> of(RunId run, int most) {
        List<Sample> all = list("run = ?1 order by at", run.value()).stream()
                .map(LatencyRow::sample)
                .toList();
        int stretch = (all.size() + most - 1) / most;
        List<Sample> worst = new ArrayList<>();
        for (int from = 0; from < all.size(); from += stretch) {
            all.subList(from, Math.min(all.size(), from + stretch)).stream()
                    .max(Comparator.comparing(
                                    (Sample sample) -> sample.latency().failures())
                            .thenComparing(sample -> sample.latency().p99()))
                    .ifPresent(worst::add);
        }
        return worst;
    }

    /** Returns the run's first sample, which serves as the baseline. */
    @Transactional
    public Optional<Sample> first(RunId run) {
        return find("run = ?1 order by at", run.value()).firstResultOptional().map(LatencyRow::sample);
    }

    @Transactional
    public Optional<Sample> latest(RunId run) {
        return find("run = ?1 order by at desc", run.value())
                .firstResultOptional()
                .map(LatencyRow::sample);
    }

    /** Returns the active runs for which no instance has stored a sample in this minute. */
    @Transactional
    List<Run> due(Instant minute) {
        Set<UUID> sampled = list("at", minute).stream().map(row -> row.run).collect(Collectors.toSet());
        return runs.activeRuns().stream()
                .filter(run -> !sampled.contains(run.id().value()))
                .toList();
    }

    @Transactional
    void keep(RunId run, Instant minute, ClientLatency latency) {
        LatencyRow.Key key = new LatencyRow.Key(run.value(), minute);
        // Another instance may have stored this sample already.
        if (findByIdOptional(key).isEmpty()) {
            persist(new LatencyRow(key, latency));
        }
    }

    /** Deletes the samples before the cutoff, except for one in every ten minutes. */
    @Transactional
    void thin(Instant before) {
        delete("at < ?1 and mod(extract(minute from at), 10) <> 0", before);
    }
}
