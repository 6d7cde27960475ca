package io.convoy.history.past;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A wave in the recorded program.
 *
 * @param clusters the clusters that the wave lists by name, in their order
 * @param inOrder whether the clusters are admitted in the listed order
 */
public record RecordedWave(
        String name,
        Set<String> clusters,
        Optional<RecordedSelector> selector,
        boolean inOrder,
        List<String> precedingWaves,
        Optional<Instant> notBefore,
        int pilotCount,
        Duration soak,
        Duration clusterSoak) {

    public RecordedWave {
        clusters = Collections.unmodifiableSet(new LinkedHashSet<>(clusters));
        precedingWaves = List.copyOf(precedingWaves);
    }

    boolean selectorMatches(RecordedClusterAttributes cluster) {
        return selector.filter(waveSelector -> waveSelector.matches(cluster)).isPresent();
    }
}
