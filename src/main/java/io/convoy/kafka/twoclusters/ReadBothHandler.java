package io.convoy.kafka.twoclusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kafka.client.DestinationInUse;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.model.GroupState;
import io.convoy.kafka.model.Objection;
import io.convoy.plan.model.TwoClusterStep.ReadBoth;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Waits until every active consumer group of the source also reads the same topics in the destination. */
@Singleton
class ReadBothHandler implements StatelessHandler<ReadBoth> {

    private static final Duration LATER = Duration.ofSeconds(5);

    private final KafkaConnections links;

    ReadBothHandler(KafkaConnections links) {
        this.links = links;
    }

    @Override
    public Class<ReadBoth> stepType() {
        return ReadBoth.class;
    }

    @Override
    public Outcome advance(ReadBoth step, StepContext context) {
        List<GroupState> source = links.side(context.cluster(), step.source()).groups();
        List<GroupState> destination =
                links.side(context.cluster(), step.destination()).groups();
        Readers readers = Readers.compare(source, destination);
        DestinationInUse.keep(context.notes());
        return GroupWaivers.raise(
                        context,
                        "Not every group of " + step.source() + " reads " + step.destination() + " too",
                        readers.missing(),
                        LATER)
                .orElseGet(() -> GroupWaivers.done(evidence(step, readers), readers.missing()));
    }

    private static List<String> evidence(ReadBoth step, Readers readers) {
        List<String> evidence = new ArrayList<>(readers.present());
        if (!readers.idle().isEmpty()) {
            evidence.add("Groups without a live member in " + step.source() + ", which are not checked: "
                    + Objection.names(readers.idle()));
        }
        return evidence;
    }
}
