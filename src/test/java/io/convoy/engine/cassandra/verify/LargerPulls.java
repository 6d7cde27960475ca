package io.convoy.engine.cassandra.verify;

import io.convoy.engine.cassandra.streams.PullPair;
import io.convoy.simulation.Timeline;
import java.util.List;

/** Lets a simulated cluster's passes use larger commands, which saves most of their polls. {@code OnVirtualTime} redirects the call. */
public record LargerPulls(int factor) {

    static List<RepairCommand> planCommands(PullJob job, List<PullPair> pairs, RepairSize size) {
        int factor = Timeline.current()
                .findLocal(LargerPulls.class)
                .map(LargerPulls::factor)
                .orElse(1);
        return PullPlanner.planCommands(job, pairs, new RepairSize(size.bytes() / factor, size.tables()));
    }
}
