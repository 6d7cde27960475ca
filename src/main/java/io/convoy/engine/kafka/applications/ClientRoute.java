package io.convoy.engine.kafka.applications;

import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.TwoClusterStep;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The clusters between which clients move.
 *
 * @param prefix the name prefix of MirrorMaker's copies, which may be an empty string; absent in a drain-out
 */
record ClientRoute(String source, String destination, Optional<String> prefix) {
    /** Returns the route of a run that goes forward, and has begun to create the destination's topics. */
    static Optional<ClientRoute> find(Position position) {
        return position.startedSteps(TwoClusterStep.MakeTopics.class)
                .findFirst()
                .filter(step -> position.direction() == RunState.Direction.FORWARD)
                .map(step -> new ClientRoute(
                        step.source(),
                        step.destination(),
                        position.allSteps(TwoClusterStep.TranslateGroups.class)
                                .findFirst()
                                .map(TwoClusterStep.TranslateGroups::prefix)));
    }

    /** Sums each topic's end offsets so that a new record counts once. Without a prefix, the destination's topic also has the source's records. */
    Map<String, Long> sumEnds(ClusterPair clusters) {
        Map<String, Long> ends =
                new HashMap<>(clusters.readConsumption(destination).endOffsetSums());
        if (!prefix.equals(Optional.of(""))) {
            clusters.readConsumption(source).endOffsetSums().forEach((topic, end) -> ends.merge(topic, end, Long::sum));
        }
        return ends;
    }
}
