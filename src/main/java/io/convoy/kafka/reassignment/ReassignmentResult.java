package io.convoy.kafka.reassignment;

import io.convoy.kafka.model.Objection;
import java.util.List;
import java.util.function.Function;

/** The result of planning a reassignment: a plan, or the reasons why there is none. */
public sealed interface ReassignmentResult {

    /** The reassignment is possible with this plan. */
    record Planned(ReassignmentPlan plan) implements ReassignmentResult {

        @Override
        public <T> T match(Function<ReassignmentPlan, T> planned, Function<List<Objection>, T> refused) {
            return planned.apply(plan);
        }
    }

    /** The reassignment is currently impossible, for these reasons. */
    record Refused(List<Objection> objections) implements ReassignmentResult {

        public Refused {
            objections = List.copyOf(objections);
        }

        @Override
        public <T> T match(Function<ReassignmentPlan, T> planned, Function<List<Objection>, T> refused) {
            return refused.apply(objections);
        }
    }

    <T> T match(Function<ReassignmentPlan, T> planned, Function<List<Objection>, T> refused);
}
