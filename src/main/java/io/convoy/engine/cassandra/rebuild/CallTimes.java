package io.convoy.engine.cassandra.rebuild;

import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.notes.TunedFreeze;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The time for the rebuild calls that start in one poll. Under Paxos v2, a node's first call for a keyspace begins with a
 * repair that can take most of an hour. It shows no stream, and cannot be cancelled for a gap in the freeze.
 *
 * @param callTime how long a call should take, which is at most half of the time until the gap; zero if none may start
 * @param ampleTime a call time that every freeze begins with, so that no call waits for more
 * @param paxosRepairs the expected time of that repair, by keyspace
 */
record CallTimes(Duration callTime, Duration ampleTime, Map<String, Duration> paxosRepairs) {
    /** Busy nodes were measured to take this many times as long. */
    private static final int SLOW_REPAIR_FACTOR = 4;

    /** A postponed gap leaves only short times, which must not stop the copy. */
    static Duration findAmpleTime(CassandraStep.RebuildDatacenter step, StepContext context) {
        return step.longestFreeze()
                .map(planned -> TunedFreeze.findIn(context.notes()).orElse(planned))
                .filter(longest -> FreezeCycle.find(context.notes(), context.step())
                        .filter(cycle -> cycle.isPostponed(longest))
                        .isEmpty())
                .map(longest -> longest.dividedBy(5))
                .orElse(Duration.ZERO);
    }

    Duration findPaxosRepair(String keyspace) {
        return paxosRepairs.getOrDefault(keyspace, Duration.ZERO);
    }

    /** Returns the time for the streams that follow this repair, or empty if the call must wait for the next freeze. */
    Optional<Duration> findStreamTime(Duration paxosRepair) {
        boolean fits = callTime.compareTo(ampleTime) >= 0
                || callTime.compareTo(paxosRepair.multipliedBy(3).dividedBy(5)) >= 0;
        return callTime.isZero() || !fits
                ? Optional.empty()
                : Optional.of(Collections.max(List.of(Duration.ZERO, callTime.minus(paxosRepair.dividedBy(2)))));
    }

    Duration findAllowedSilence(OpenRebuildCall call) {
        return call.receivedBytes() > 0
                ? Duration.ZERO
                : findPaxosRepair(call.call().keyspace()).multipliedBy(SLOW_REPAIR_FACTOR);
    }
}
