package io.convoy.execution.guard;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.store.JsonMemory;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Step;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** A simulated cluster with its clients, on which {@link ModelRun} carries out one generated plan. */
public interface ModelWorld {

    /** The plan that the real planner made for this cluster. */
    ChangePlan plan();

    Cluster cluster();

    /** The real guards, reading this world. Their order is the same for every seed. */
    List<DeletionGuard> guards();

    /**
     * Polls a step once: by its real handler, or by a model of its effect that deletes whatever it is told to. An unknown kind of step
     * is an {@link AssertionError}; a {@link RuntimeException} is a failed poll.
     */
    Outcome advance(Step step, StepContext context, JsonMemory memory);

    /** Lets one thing go wrong between two polls, and describes it. */
    String injectFault(Random random, Position position);

    /** Does what an operator can do about a step that is stuck. Some faults may be permanent. */
    void repair(Random random);

    /** Describes the acknowledged data whose last copy a step has deleted, except what these accepted losses name. */
    List<String> findLostData(Set<String> acceptedLosses);

    /** Tells whether a careless operator may mark this step as done although it is not, for example a proof. */
    default boolean canBeSkipped(Step step) {
        return false;
    }

    /** Is told of each position that the run reaches, as the run's stored attempts would show it. */
    default void observe(Position position) {}
}
