package io.convoy.kafka.reassignment;

import java.util.Optional;

/**
 * The options of a reassignment.
 *
 * @param priorityTopic the topic whose partitions move before all others
 */
public record ReassignmentOptions(Crossing crossing, Optional<String> first) {

    public static ReassignmentOptions usual(Crossing crossing) {
        return new ReassignmentOptions(crossing, Optional.empty());
    }
}
