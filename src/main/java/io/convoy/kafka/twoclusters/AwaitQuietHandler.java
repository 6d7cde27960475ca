package io.convoy.kafka.twoclusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.model.LogSpan;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.PartitionId;
import io.convoy.plan.model.TwoClusterStep.AwaitQuiet;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Waits until no partition's end offset has changed for the step's quiet time. */
@Singleton
class AwaitQuietHandler implements StatelessHandler<AwaitQuiet> {

    private static final Duration SOON = Duration.ofSeconds(2);

    private final KafkaConnections links;

    AwaitQuietHandler(KafkaConnections links) {
        this.links = links;
    }

    @Override
    public Class<AwaitQuiet> stepType() {
        return AwaitQuiet.class;
    }

    @Override
    public Outcome advance(AwaitQuiet step, StepContext context) {
        Map<PartitionId, LogSpan> logs =
                links.side(context.cluster(), step.datacenter()).logs();
        EndOffsets ends = EndOffsets.observe(step.datacenter(), logs, Set.of(), context);
        Duration quiet = ends.quietFor(context.now());
        if (quiet.compareTo(step.apart()) >= 0) {
            return Outcome.done("The ends of all " + logs.size() + " partitions of " + step.datacenter()
                    + " have not changed for " + quiet.toSeconds() + " s");
        }
        List<String> written = ends.listChangedWithin(step.apart(), context.now());
        String waited = "Nothing was written for " + quiet.toSeconds() + " of "
                + step.apart().toSeconds() + " s";
        return Outcome.waiting(
                written.isEmpty()
                        ? waited
                        : "Producers still write to " + step.datacenter() + ": topics " + Objection.names(written)
                                + ". " + waited,
                SOON);
    }
}
