package io.convoy.engine.cassandra.verify;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Map;
import java.util.Optional;

/**
 * The stored progress of one keyspace's repair commands. A command is identified by its index in the list that {@link
 * RepairCommandPlanner} creates.
 *
 * @param placementFingerprint identifies the list of commands, by the ring for which it was first created
 * @param size the size estimate with which they were created
 * @param completed the indexes of the commands that succeeded, encoded by {@link RunLengthCodec}
 * @param running the commands in progress, by index
 * @param attempts the failed attempts of each command, by index
 * @param coverage the token ranges and hosts behind the indexes; empty in the progress of older releases
 */
public record KeyspaceRepairProgress(
        @JsonProperty("ring") String placementFingerprint,
        RepairSize size,
        @JsonProperty("commands") int commandCount,
        @JsonProperty("ended") String completed,
        Map<Integer, RunningRepair> running,
        @JsonProperty("tries") Map<Integer, RepairAttempts> attempts,
        Optional<CommandCoverage> coverage) {

    public KeyspaceRepairProgress {
        running = Map.copyOf(running);
        attempts = Map.copyOf(attempts);
    }

    boolean isComplete() {
        return countCompleted() == commandCount;
    }

    int countCompleted() {
        return RunLengthCodec.decode(completed).cardinality();
    }

    double fractionDone() {
        return commandCount == 0 ? 1 : (double) countCompleted() / commandCount;
    }
}
