package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.inventory.model.SourcePart;
import io.convoy.migration.execution.notes.StepObjection;
import java.util.ArrayList;
import java.util.List;

/** Finds the consumer groups that a partial move would cut off from one of their topics. */
public final class SpanningGroups {
    private SpanningGroups() {}

    public static List<StepObjection> list(SourcePart part, List<GroupState> groups) {
        List<StepObjection> objections = new ArrayList<>();
        for (GroupState group : groups) {
            boolean isMoved = part.hasGroup(group.name(), group.topics());
            List<String> separated = group.topics().stream()
                    .filter(topic ->
                            InternalTopics.isUserTopic(topic) && part.topics().matches(topic) != isMoved)
                    .sorted()
                    .toList();
            if (!separated.isEmpty()) {
                objections.add(GroupWaivers.toObjection(
                        group.name(),
                        (isMoved ? "moves, but reads topics that stay: " : "stays, but reads topics that move: ")
                                + MigrationBlocker.abbreviateList(separated)));
            }
        }
        return objections;
    }
}
