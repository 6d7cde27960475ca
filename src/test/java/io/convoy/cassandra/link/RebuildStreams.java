package io.convoy.cassandra.link;

import io.convoy.cassandra.preflight.MoveRig;
import java.util.List;
import java.util.Optional;

/** Reads the rebuild streams that one node reports. */
public record RebuildStreams(MoveRig rig, String address) {

    public List<StreamPlan> all() {
        return new NodeLocalTables(rig.link().cqlNode(address))
                .readStreams().stream().filter(StreamPlan::isRebuild).toList();
    }

    public Optional<StreamPlan> running() {
        return all().stream().filter(StreamPlan::isRunning).findFirst();
    }
}
