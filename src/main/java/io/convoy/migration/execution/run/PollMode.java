package io.convoy.migration.execution.run;

import io.convoy.migration.plan.model.WorkInFlight;
import java.util.Comparator;
import java.util.List;

/** What a run may do on its cluster. Its watchers observe in every mode. The most restrictive mode comes last. */
public enum PollMode {
    PROCEED,
    /** The handler finishes its work in flight, and starts nothing new. */
    WIND_DOWN,
    /** The handler, which only reads, is called. Nothing that changes the cluster or moves clients runs beside it. */
    WATCH,
    /** The run rests, and its handler is not called. */
    OBSERVE;

    public static PollMode select(List<Interruption> interruptions, WorkInFlight work) {
        return interruptions.stream()
                .map(interruption -> interruption.cause().selectMode(work))
                .max(Comparator.naturalOrder())
                .orElse(PROCEED);
    }
}
