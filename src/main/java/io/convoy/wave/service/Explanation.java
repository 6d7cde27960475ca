package io.convoy.wave.service;

import io.convoy.base.ClusterName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Explains why a cluster is or is not migrating.
 *
 * @param moving whether its run is making progress right now
 * @param keptBy the kind of reason that makes it wait, for example {@code AT_LIMIT} for an exhausted concurrency limit;
 *     empty if there is none
 * @param expectedRelease when that reason ends without an operator's action, if known
 * @param expectedStart when the cluster starts if the migrations ahead of it take their expected time and operators act
 *     promptly; empty if it has started or never will
 * @param instructions the full instructions for what its run needs the operator to do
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

    Explanation withExpectedStart(Optional<Instant> newExpectedStart) {
        return new Explanation(cluster, moving, reason, keptBy, expectedRelease, newExpectedStart, instructions);
    }
}
