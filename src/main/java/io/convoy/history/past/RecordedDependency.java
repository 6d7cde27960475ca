package io.convoy.history.past;

import java.util.Optional;

/**
 * A dependency in the recorded program: the dependent clusters may start only after the prerequisite clusters have been
 * migrated.
 *
 * @param sharedDimension if present, the dependency applies only to pairs that share a value in this dimension
 */
public record RecordedDependency(
        RecordedSelector dependents, RecordedSelector prerequisites, Optional<String> sharedDimension) {

    public boolean appliesTo(RecordedClusterAttributes dependent, RecordedClusterAttributes prerequisite) {
        return !dependent.name().equals(prerequisite.name())
                && dependents.matches(dependent)
                && prerequisites.matches(prerequisite)
                && (sharedDimension.isEmpty() || dependent.sharesValueWith(sharedDimension.get(), prerequisite));
    }
}
