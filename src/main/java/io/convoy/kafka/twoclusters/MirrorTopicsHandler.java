package io.convoy.kafka.twoclusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Plurals;
import io.convoy.kafka.client.ClusterEndpointAdmin;
import io.convoy.kafka.client.DestinationInUse;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.MirrorOffsets;
import io.convoy.kafka.model.LogSpan;
import io.convoy.kafka.model.PartitionId;
import io.convoy.plan.model.TwoClusterStep.MirrorTopics;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** Waits until MirrorMaker's recorded offsets are within the step's tolerance of the source's end offsets. */
@Singleton
class MirrorTopicsHandler implements StatelessHandler<MirrorTopics> {

    private static final Duration SOON = Duration.ofSeconds(2);

    private final KafkaConnections links;
    private final MirrorKeeper keeper;

    MirrorTopicsHandler(KafkaConnections links, MirrorKeeper keeper) {
        this.links = links;
        this.keeper = keeper;
    }

    @Override
    public Class<MirrorTopics> stepType() {
        return MirrorTopics.class;
    }

    @Override
    public Outcome advance(MirrorTopics step, StepContext context) {
        DestinationInUse.keep(context.notes());
        ClusterEndpointAdmin source = links.side(context.cluster(), step.source());
        Map<PartitionId, LogSpan> logs = source.logs();
        MirrorOffsets copied = links.side(context.cluster(), step.destination())
                .mirror(step.source())
                .offsets();
        Map<PartitionId, Long> left = MirrorBacklog.find(logs, copied::of, source, step.behind());
        boolean isLast = step.behind() == 0;
        // Unless everything is copied, MirrorMaker must also be healthy: later steps rely on it to copy the remaining
        // records.
        Optional<MirrorKeeper.Trouble> trouble =
                left.isEmpty() && isLast ? Optional.empty() : keeper.tend(context.cluster(), context.now());
        if (left.isEmpty() && trouble.isEmpty()) {
            return Outcome.done("MirrorMaker has copied all " + logs.size() + " partitions of " + step.source()
                    + (isLast ? " to their ends" : " except for " + step.behind() + " records of each at most"));
        }
        Progress progress = progress(logs, left);
        return trouble.map(found -> found.outcome(progress.appendDetail(found.detail()), SOON))
                .orElseGet(() -> new Outcome.Waiting(progress, SOON));
    }

    private static Progress progress(Map<PartitionId, LogSpan> logs, Map<PartitionId, Long> left) {
        Map<String, Long> byTopic = new TreeMap<>();
        left.forEach((partition, behind) -> byTopic.merge(partition.topic(), behind, Long::sum));
        List<Progress.Part> parts = new ArrayList<>();
        byTopic.forEach((topic, behind) ->
                parts.add(new Progress.Part(topic, Plurals.format(behind, "record") + " to copy", OptionalDouble.empty())));
        long all =
                logs.values().stream().mapToLong(log -> log.end() - log.start()).sum();
        long behind = left.values().stream().mapToLong(Long::longValue).sum();
        return Progress.of(
                behind + " of " + all + " records of " + left.size() + " partitions are still to be copied",
                all == 0 ? 0 : 1 - (double) behind / all,
                parts);
    }
}
