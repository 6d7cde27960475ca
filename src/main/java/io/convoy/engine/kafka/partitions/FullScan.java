package io.convoy.engine.kafka.partitions;

import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * One read of the whole cluster during a reassignment.
 *
 * @param decision the stored replica assignments, in the direction of the step
 * @param isLate whether the source brokers had been emptied before
 */
record FullScan(Instant startedAt, KafkaView view, AssignmentDecision decision, boolean isLate) {

    /** Returns the memory with the current replica lag. */
    ReassignmentMemory record(StepContext context, ReassignmentMemory memory) {
        long lagging = view.countLaggingPartitions();
        return memory.withLagBrake(memory.lagBrake()
                .map(brake -> brake.addSample(lagging, context.now()))
                .orElseGet(() -> LagBrake.begin(
                        LagBaseline.load(context.notes()),
                        lagging,
                        view.partitions().size(),
                        context.now())));
    }

    /** Returns the part of the cluster that is planned now. */
    KafkaView selectPartitions(ReassignmentMemory memory) {
        return isLate ? view : memory.round().orElse(MoveRound.FIRST).selectPartitions(view, decision);
    }

    /** Begins another round if the poll has left partitions out, and otherwise completes the step. */
    Outcome endRound(MoveRound round, ReassignmentPoll poll) {
        Optional<MoveRound> next = round.findNext();
        if (next.isEmpty()
                || poll.view().partitions().size() == view.partitions().size()) {
            return poll.withView(view).complete();
        }
        poll.memory().set(poll.currentMemory().withRound(next.get()));
        return Outcome.waiting("plans the partitions that were created during the move", Duration.ZERO);
    }
}
