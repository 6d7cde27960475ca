package io.convoy.wave.people;

import io.convoy.base.ClusterName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Why a cluster is or is not moving.
 *
 * @param moving whether its run is being driven right now
 * @param keptBy the kind of what keeps it, for example {@code AT_LIMIT}; empty where nothing does
 * @param expectedRelease when what keeps it lets go by itself, where that is known
 * @param expectedStart when it starts if every step ahead takes what is expected and people do their part; empty once it has
 *     started, and where that never comes
 * @param instructions what its run waits for the operator to do, in full
 */
public record Explanation(
        ClusterName cluster,
        boolean moving,
        String reason,
        Optional<String> keptBy,
        Optional<Instant> expectedRelease,
        Optional<Instant> expectedStart,
        List<String> instructions) {

    Explanation(
            ClusterName cluster,
            boolean moving,
            String reason,
            Optional<String> keptBy,
            Optional<Instant> expectedRelease) {
        this(cluster, moving, reason, keptBy, expectedRelease, Optional.empty(), List.of());
    }

    Explanation starting(Optional<Instant> expected) {
        return new Explanation(cluster, moving, reason, keptBy, expectedRelease, expected, instructions);
    }
}
