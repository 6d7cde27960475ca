package io.convoy.engine.cassandra.verify;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A repair command that is running on its coordinator.
 *
 * @param number the command number that the coordinator assigned
 * @param nodeStarted the coordinator's start time in epoch milliseconds; a restarted node numbers its commands from one
 *     again
 * @param activity empty until a poll has found the command running
 * @param place empty if an older release has started the command
 */
record RunningRepair(int number, long nodeStarted, Optional<Activity> activity, Optional<Place> place) {

    /** Where the command runs. After a change of the ring, the planned commands no longer tell. */
    record Place(String coordinator, String keyspace, List<String> nodes) {
        RepairCommand toCommand() {
            return new RepairCommand(coordinator, keyspace, List.of(), Set.copyOf(nodes), 0, 0);
        }
    }

    /**
     * What the command's nodes did at the latest reading.
     *
     * @param digest changes whenever a validation or a stream advances
     * @param since when it last changed
     * @param obstacle why Convoy cannot end the hanging command, and what the operator must do
     */
    record Activity(String digest, Instant since, Instant readAt, Optional<String> obstacle) {}

    static RunningRepair of(RepairCommand command, int number, long nodeStarted) {
        return new RunningRepair(
                number,
                nodeStarted,
                Optional.empty(),
                Optional.of(new Place(
                        command.coordinator(),
                        command.keyspace(),
                        command.nodes().stream().sorted().toList())));
    }

    RunningRepair withActivity(String digest, Instant since, Instant readAt, Optional<String> obstacle) {
        return new RunningRepair(
                number, nodeStarted, Optional.of(new Activity(digest, since, readAt, obstacle)), place);
    }

    /** Returns whether two readings that were at least this far apart have shown no activity between them. */
    boolean hasStoodStillFor(Duration time) {
        return activity.filter(last -> !last.readAt.isBefore(last.since.plus(time)))
                .isPresent();
    }
}
