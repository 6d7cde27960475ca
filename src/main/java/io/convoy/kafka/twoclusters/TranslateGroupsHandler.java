package io.convoy.kafka.twoclusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.ReadingView;
import io.convoy.plan.model.TwoClusterStep.TranslateGroups;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Sees that a MirrorMaker has written for every group where it goes on in the destination. */
@Singleton
class TranslateGroupsHandler implements StepHandler<TranslateGroups, TranslateGroupsHandler.Unchanged> {

    private static final Duration SOON = Duration.ofSeconds(1);

    /** Since when the translated offsets are what they are. */
    record Unchanged(String offsets, Instant since) {}

    private final KafkaConnections links;
    private final MirrorKeeper keeper;

    TranslateGroupsHandler(KafkaConnections links, MirrorKeeper keeper) {
        this.links = links;
        this.keeper = keeper;
    }

    @Override
    public Class<TranslateGroups> stepType() {
        return TranslateGroups.class;
    }

    @Override
    public Class<Unchanged> memoryType() {
        return Unchanged.class;
    }

    @Override
    public Outcome advance(TranslateGroups step, StepContext context, StepMemory<Unchanged> memory) {
        // While it does not run nothing changes, which says nothing.
        Optional<MirrorKeeper.Trouble> silent = keeper.tend(context.cluster(), context.now());
        if (silent.isPresent()) {
            memory.forget();
            return silent.get().outcome(Progress.unmeasured(silent.get().detail()), SOON);
        }
        return compared(step, context, memory);
    }

    private Outcome compared(TranslateGroups step, StepContext context, StepMemory<Unchanged> memory) {
        ReadingView source = links.side(context.cluster(), step.source()).reading();
        ReadingView destination =
                links.side(context.cluster(), step.destination()).reading();
        Translation translation = Translation.of(source, destination, step.prefix());
        Unchanged offsets = memory.known()
                .filter(known -> known.offsets().equals(translation.digest()))
                .orElseGet(() -> new Unchanged(translation.digest(), context.now()));
        memory.keep(offsets);
        Duration unchanged = Duration.between(offsets.since(), context.now());
        if (!translation.missing().isEmpty()) {
            return Outcome.waiting(
                    "Groups without offsets in " + step.destination() + ": " + Objection.names(translation.missing()),
                    SOON);
        }
        return unchanged.compareTo(step.apart()) < 0
                ? Outcome.waiting(
                        "All groups have offsets there, unchanged for " + unchanged.toSeconds() + " of "
                                + step.apart().toSeconds() + " s",
                        SOON)
                : new Outcome.Done(evidence(translation));
    }

    private static List<String> evidence(Translation translation) {
        return translation.found().isEmpty() ? List.of("No group has offsets to translate") : translation.found();
    }
}
