package io.convoy.engine.cassandra.baseline;

import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;

/**
 * The direction in which writes must arrive: from the datacenter that coordinated them to the one that takes its clients.
 *
 * @param origin the datacenter that gives up its clients and replicas
 */
public record WriteFlow(String origin, String destination) {

    public static WriteFlow of(VerifyDatacenter step, Direction direction) {
        return direction == Direction.BACK
                ? new WriteFlow(step.datacenter(), step.source())
                : new WriteFlow(step.source(), step.datacenter());
    }
}
