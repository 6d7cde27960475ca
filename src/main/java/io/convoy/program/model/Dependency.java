package io.convoy.program.model;

import io.convoy.program.selection.Dimension;
import io.convoy.program.selection.Selector;
import io.convoy.program.selection.Subject;
import java.util.Optional;

/**
 * A rule that some clusters migrate only after others.
 *
 * @param clusters selects the clusters that wait
 * @param after selects the clusters that must have migrated and soaked first
 * @param sharing if present, a cluster waits only for clusters that share a value of this dimension with it, for
 *     example {@code label:app}
 */
public record Dependency(Selector clusters, Selector after, Optional<Dimension> sharing) {

    public boolean binds(Subject waiting, Subject first) {
        return !waiting.name().equals(first.name())
                && clusters.admits(waiting)
                && after.admits(first)
                && sharing.map(dimension -> share(dimension, waiting, first)).orElse(true);
    }

    private static boolean share(Dimension dimension, Subject one, Subject other) {
        return one.traits().in(dimension).stream()
                .anyMatch(value -> other.traits().in(dimension).contains(value));
    }
}
