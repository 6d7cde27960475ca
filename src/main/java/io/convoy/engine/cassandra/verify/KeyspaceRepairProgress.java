package io.convoy.engine.cassandra.verify;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.run.Outcome;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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

    /** Returns a request to the operator if a command hangs that Convoy cannot end. */
    public Optional<Outcome.Blocked> findHangingCommand() {
        return new TreeMap<>(running)
                .values().stream()
                        .flatMap(repair -> repair.activity().flatMap(RunningRepair.Activity::obstacle).stream())
                        .findFirst()
                        .map(text -> new Outcome.Blocked(CassandraCode.REPAIR_HANGS, text, Duration.ofSeconds(5)));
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
