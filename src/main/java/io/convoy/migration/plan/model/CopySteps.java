package io.convoy.migration.plan.model;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The steps that a window with {@code work: copy} allows. The move of Kafka partitions is not among them, because Kafka can make
 * every copied replica a leader. A step of a client downtime needs a window for all work, whatever its kind.
 */
public final class CopySteps {

    /** The short steps between copies and passes, without which the next one could not begin. */
    private static final Set<String> CONNECTING_TAGS = Stream.of(
                    CassandraStep.FreezeSchema.class,
                    CassandraStep.ReleaseSchema.class,
                    CassandraStep.CheckConsistency.class,
                    CassandraStep.DeliverHints.class)
            .map(Step::tagOf)
            .collect(Collectors.toUnmodifiableSet());

    private CopySteps() {}

    public static boolean includes(PlannedStep step) {
        return DataWork.findIn(step)
                .map(work -> work != DataWork.REASSIGNMENT)
                .orElseGet(() -> CONNECTING_TAGS.contains(step.apply().shownTag()));
    }
}
