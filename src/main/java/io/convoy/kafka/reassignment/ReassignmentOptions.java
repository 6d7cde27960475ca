package io.convoy.kafka.reassignment;

import java.util.Optional;

/**
 * The options of a reassignment.
 *
 * @param priorityTopic the topic whose partitions move before all others
 */
public record ReassignmentOptions(CrossSiteCopyMode copyMode, Optional<String> priorityTopic) {

    public static ReassignmentOptions withoutPriorityTopic(CrossSiteCopyMode copyMode) {
        return new ReassignmentOptions(copyMode, Optional.empty());
    }
}
