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
public record WaveThen(
        String name,
        Set<String> clusters,
        Optional<SelectorThen> select,
        boolean inOrder,
        List<String> after,
        Optional<Instant> notBefore,
        int pilots,
        Duration soak,
        Duration clusterSoak) {

    public WaveThen {
        clusters = Collections.unmodifiableSet(new LinkedHashSet<>(clusters));
        after = List.copyOf(after);
    }

    boolean selects(SubjectThen subject) {
        return select.filter(selector -> selector.admits(subject)).isPresent();
    }
}
