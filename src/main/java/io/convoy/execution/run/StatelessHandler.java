package io.convoy.execution.run;

import io.convoy.plan.model.Step;

/** A step handler without step memory, which reads everything it needs from the cluster in each poll. */
public interface StatelessHandler<S extends Step> extends StepHandler<S, StatelessHandler.NoMemory> {

    /** The placeholder for the memory type. */
    record NoMemory() {}

    @Override
    default Class<NoMemory> memoryType() {
        return NoMemory.class;
    }

    @Override
    default Outcome advance(S step, StepContext context, StepMemory<NoMemory> memory) {
        return advance(step, context);
    }

    Outcome advance(S step, StepContext context);
}
