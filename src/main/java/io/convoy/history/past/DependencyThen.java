package io.convoy.history.past;

import java.util.Optional;

/**
 * A dependency in the recorded program: the dependent clusters may start only after the prerequisite clusters have been
 * migrated.
 *
 * @param sharedDimension if present, the dependency applies only to pairs that share a value in this dimension
 */
public record DependencyThen(SelectorThen clusters, SelectorThen after, Optional<String> sharing) {

    public boolean binds(SubjectThen waiting, SubjectThen first) {
        return !waiting.name().equals(first.name())
                && clusters.admits(waiting)
                && after.admits(first)
                && (sharing.isEmpty() || waiting.shares(sharing.get(), first));
    }
}
