package io.convoy.kafka.partitions;

import io.convoy.kafka.throttle.CopyPulse;
import java.util.Optional;

/**
 * The step memory of a partition reassignment. The target assignment is stored separately, in {@link
 * AssignmentDecisions}, before any partition moves.
 *
 * @param concurrency the current concurrency limit; empty before the first poll
 * @param lagSample the latest sample of replica lag; empty if no throttled copy is running
 * @param speed the measured copy speed; empty before any partition has moved
 */
record MoveMemory(Optional<MovePace> pace, Optional<CopyPulse> pulse, Optional<CopySpeed> speed) {

    static final MoveMemory NOTHING = new MoveMemory(Optional.empty(), Optional.empty(), Optional.empty());

    MoveMemory with(MovePace next) {
        return new MoveMemory(Optional.of(next), pulse, speed);
    }

    MoveMemory with(CopySpeed next) {
        return new MoveMemory(pace, pulse, Optional.of(next));
    }

    MoveMemory withPulse(Optional<CopyPulse> next) {
        return new MoveMemory(pace, next, speed);
    }
}
