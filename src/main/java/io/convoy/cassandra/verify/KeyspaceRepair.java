package io.convoy.cassandra.verify;

import java.util.Map;
import java.util.Optional;

/**
 * The stored progress of one keyspace's repair commands, which are identified by their index in the order of {@link
 * RepairCommandPlanner}.
 *
 * @param placementFingerprint identifies the ring for which the commands were created; another ring needs other
 *     commands
 * @param size the size estimate with which they were created
 * @param completed the indexes of the commands that succeeded, encoded by {@link RunLengthCodec}
 * @param running the commands in progress, by index
 * @param attempts the failed attempts of each command, by index
 */
record KeyspaceRepair(
        String ring,
        RepairSize size,
        int commands,
        String ended,
        Map<Integer, RunningRepair> running,
        Map<Integer, RepairTries> tries) {

    KeyspaceRepair {
        running = Map.copyOf(running);
        tries = Map.copyOf(tries);
    }

    static boolean isComplete(Optional<KeyspaceRepair> known, String ring) {
        return known.filter(repair -> repair.ring.equals(ring) && repair.count() == repair.commands)
                .isPresent();
    }

    int count() {
        return IndexRuns.read(ended).cardinality();
    }

    double share() {
        return commands == 0 ? 1 : (double) count() / commands;
    }
}
