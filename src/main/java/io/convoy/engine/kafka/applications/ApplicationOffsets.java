package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.applications.ApplicationMove.Stage;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.offsets.GroupMove;
import io.convoy.engine.kafka.offsets.MirrorRoute;
import io.convoy.engine.kafka.twoclusters.GroupWaivers;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The committed offsets of one application's groups, during a poll. */
record ApplicationOffsets(CutoverPoll poll, ApplicationUse application) {

    /** Moves the offsets that are still in the cluster that the application leaves, also of groups that appeared late. */
    List<StepObjection> moveRemaining() {
        boolean isReturning = move().isReturning();
        Set<String> due = new TreeSet<>(application.groups());
        // Before the proof, moved groups are checked again, because they may have committed in the source since.
        if (isReturning || move().stage() == Stage.PROVEN) {
            due.removeIf(group -> !hasOffsetsToMove(group));
        }
        if (move().hasReached(Stage.RELEASED)) {
            due.removeIf(group -> StepObjections.isWaived(
                    poll.context(), GroupWaivers.toObjection(group, "").name()));
        }
        List<StepObjection> unmoved = new ArrayList<>();
        if (poll.isMirrored() && !due.isEmpty()) {
            MirrorRoute route = new MirrorRoute(
                    poll.step().source(),
                    poll.step().destination(),
                    poll.step().prefix().orElseThrow());
            poll.clusters().moveOffsets(route, due, isReturning).forEach((group, result) -> {
                if (result.status() != GroupMove.Status.MOVED) {
                    unmoved.add(GroupWaivers.toObjection(group, result.detail()));
                } else if (hasOffsetsToMove(group)) {
                    Set<String> topics = poll.clusters()
                            .readConsumption(poll.step().source())
                            .findGroup(group)
                            .map(GroupState::topics)
                            .orElse(Set.of());
                    poll.store(move().withOffsetsMoved(group, topics)
                            .withEvidence("Group " + group + " " + result.detail()));
                }
            });
        }
        return LastRecords.withoutWaived(unmoved, poll.context());
    }

    private boolean hasOffsetsToMove(String group) {
        return move().movedGroups().containsKey(group) == move().isReturning();
    }

    private ApplicationMove move() {
        return poll.moveOf(application);
    }
}
