package io.convoy.execution.run;

import io.convoy.plan.model.Step;

/** A step handler without step memory, which reads everything it needs from the cluster in each poll. */
public interface StatelessHandler<S extends Step> extends StepHandler<S, StatelessHandler.Nothing> {

    /** The placeholder for the memory type. */
    record Nothing() {}

    @Override
    default Class<Nothing> memoryType() {
        return Nothing.class;
    }

    @Override
    default Outcome advance(S step, StepContext context, StepMemory<Nothing> memory) {
        return advance(step, context);
    }

    Outcome advance(S step, StepContext context);
}
