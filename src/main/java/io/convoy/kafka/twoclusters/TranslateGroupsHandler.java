package io.convoy.kafka.twoclusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.model.GroupState;
import io.convoy.kafka.model.ReadingView;
import io.convoy.plan.model.TwoClusterStep.TranslateGroups;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Waits until MirrorMaker has written translated offsets to the destination for every consumer group, and they have
 * stopped changing.
 */
@Singleton
class TranslateGroupsHandler implements StepHandler<TranslateGroups, TranslateGroupsHandler.Unchanged> {

    private static final Duration SOON = Duration.ofSeconds(1);

    /** After this time the operator is asked about groups whose offsets are still missing. */
    private static final Duration USUAL_DELAY = Duration.ofMinutes(2);

    /**
     * Records since when the translated offsets have not changed.
     *
     * @param offsets a digest of the translated offsets
     */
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
        // Unchanged offsets prove nothing while MirrorMaker is not running.
        Optional<MirrorKeeper.Trouble> silent = keeper.tend(context.cluster(), context.now());
        if (silent.isPresent()) {
            memory.clear();
            return silent.get().outcome(Progress.unmeasured(silent.get().detail()), SOON);
        }
        return compared(step, context, memory);
    }

    private Outcome compared(TranslateGroups step, StepContext context, StepMemory<Unchanged> memory) {
        ReadingView source = links.side(context.cluster(), step.source()).reading();
        ReadingView destination =
                links.side(context.cluster(), step.destination()).reading();
        ReadThereHandler.Subscriptions.add(source.groups(), context.notes());
        List<GroupState> awaited = source.groups().stream()
                .filter(group -> !GroupWaivers.isWaived(group.name(), context))
                .toList();
        Translation translation = Translation.of(new ReadingView(source.logs(), awaited), destination, step.prefix());
        Unchanged offsets = memory.get()
                .filter(known -> known.offsets().equals(translation.digest()))
                .orElseGet(() -> new Unchanged(translation.digest(), context.now()));
        memory.set(offsets);
        Duration unchanged = Duration.between(offsets.since(), context.now());
        if (!translation.missing().isEmpty()) {
            return awaitMissing(step, translation.missing(), context);
        }
        return unchanged.compareTo(step.apart()) < 0
                ? Outcome.waiting(
                        "All groups have offsets there, unchanged for " + unchanged.toSeconds() + " of "
                                + step.apart().toSeconds() + " s",
                        SOON)
                : new Outcome.Done(evidence(translation));
    }

    /**
     * Waits for missing offsets, and asks the operator after the expected delay. MirrorMaker never translates an offset
     * that lies before the first record it has copied, for example after compaction.
     */
    private static Outcome awaitMissing(TranslateGroups step, Map<String, String> missing, StepContext context) {
        String summary = "Groups without offsets in " + step.destination();
        return context.now().isBefore(context.attemptStarted().plus(USUAL_DELAY))
                ? Outcome.waiting(summary + ": " + GroupWaivers.describe(missing), SOON)
                : GroupWaivers.raise(context, summary + ", which would start there by auto.offset.reset", missing, SOON)
                        .orElseThrow();
    }

    private static List<String> evidence(Translation translation) {
        return translation.found().isEmpty()
                ? List.of("No group that is not waived has offsets to translate")
                : translation.found();
    }
}
