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

    WriteFlow reverse() {
        return new WriteFlow(destination, origin);
    }

    /** Returns whether the origin has coordinated no write to the keyspace, by counters that no restart has reset. */
    public boolean hasNoWrites(HintLossSnapshot earlier, HintLossSnapshot later, String keyspace) {
        return earlier.startTimesIn(origin)
                        .equals(earlier.nodes().isEmpty() ? later.startTimes() : later.startTimesIn(origin))
                && later.writes().isPresent()
                && later.countWrites(origin, keyspace).equals(earlier.countWrites(origin, keyspace));
    }
}
