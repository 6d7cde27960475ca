package io.convoy.engine.cassandra.nodes;

import io.convoy.migration.execution.guard.StepPrecondition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Holds back the first decommission until every node that stays has a seed that stays. New nodes start with only old
 * seeds, and could not start after a full stop once those have left.
 */
@Singleton
public final class StayingSeedsPrecondition implements StepPrecondition {

    private final CheckSeedsHandler seedCheck;

    StayingSeedsPrecondition(CheckSeedsHandler seedCheck) {
        this.seedCheck = seedCheck;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        return seedCheck.checkBeforeDeparture(
                position.allSteps(DecommissionNode.class)
                        .map(DecommissionNode::datacenter)
                        .collect(Collectors.toSet()),
                context);
    }
}
