package io.convoy.engine.kafka.planning;

import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import io.convoy.migration.plan.model.TopicSelection;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitLastRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the steps that keep the order of records when the producers of a cluster without applications move. */
record OrderedSwitchSteps(TwoClusterMigration migration, Optional<String> prefix) {

    /**
     * Returns the topics whose producers stop. All producers stop only if the inventory demands it. A prefixed copy is a
     * topic of its own, so no stop would put it in order with the new records.
     */
    private Optional<TopicSelection> findOrderedTopics() {
        if (!prefix.orElse("").isEmpty()) {
            return Optional.empty();
        }
        return migration.orderMatters().orElse(false)
                ? Optional.of(TopicSelection.ALL)
                : Optional.of(TopicSelection.COMPACTED).filter(this::hasTopics);
    }

    private boolean hasTopics(TopicSelection selection) {
        return migration.topics().stream().anyMatch(topic -> topic.isIn(selection));
    }

    boolean ordersAllTopics() {
        return findOrderedTopics().equals(Optional.of(TopicSelection.ALL));
    }

    Finding describeOrder() {
        if (ordersAllTopics()) {
            return new Finding(
                    Severity.NOTE,
                    "order",
                    "Order is kept: all producers stop, and start in " + migration.destination()
                            + " when their last records are " + (prefix.isPresent() ? "copied." : "read."),
                    "Declare applications to stop them one at a time."
                            + (prefix.isPresent()
                                    ? ""
                                    : " Otherwise let every group catch up first, and stop a producer that also consumes only when it has finished its input."));
        }
        return new Finding(
                Severity.WARNING,
                "order",
                "Order across the switch is not kept"
                        + (findOrderedTopics().isPresent() ? ", except in compacted topics" : "")
                        + ": a consumer may get a key's new records from " + migration.destination()
                        + " before its older ones from " + migration.source() + ".",
                "Approve only if no consumer needs this order; otherwise "
                        + (prefix.orElse("").isEmpty()
                                ? "set target.orderMatters: true, which stops the producers for the switch."
                                : "do without target.prefixedTopics."));
    }

    /** Returns the step that holds stopped consumers back until the state of Kafka Streams is copied, if there is any. */
    List<StepDraft> awaitStreamsState() {
        return hasTopics(TopicSelection.STREAMS)
                ? List.of(draftWait("consumers", "mirror-streams-state", TopicSelection.STREAMS)
                        .withReason("An application would restore a state that is older than its offsets.")
                        .notUndone("This step changes nothing."))
                : List.of();
    }

    /** Returns the steps that move all producers; {@code rollingSwitch} moves those that need not stop. */
    List<StepDraft> moveProducers(StepDraft rollingSwitch) {
        List<StepDraft> steps =
                new ArrayList<>(findOrderedTopics().map(this::stopAndStart).orElse(List.of()));
        if (!ordersAllTopics()) {
            steps.add(findOrderedTopics()
                    .filter(topics -> prefix.isEmpty())
                    .map(topics -> excludeFromUndo(rollingSwitch, topics))
                    .orElse(rollingSwitch));
        }
        return steps;
    }

    /** The producers of ordered topics go back later, when they have stopped and their records have been read. */
    private StepDraft excludeFromUndo(StepDraft rollingSwitch, TopicSelection ordered) {
        String source = migration.source();
        String target = migration.destination();
        String producers = "producers of all but " + ordered.describe();
        return rollingSwitch.undoneBy(
                new TwoClusterSteps(migration)
                        .askProducers(
                                "move " + producers + " from " + target + " to " + source,
                                "Do the " + producers + " write to " + source + " only? Leave the others in " + target
                                        + " until they are asked to stop."),
                "The " + producers + " write to " + source + " again; consumers still read both.");
    }

    private List<StepDraft> stopAndStart(TopicSelection topics) {
        String source = migration.source();
        String target = migration.destination();
        return List.of(
                withRestart(
                        draftGate(
                                        "stop-producers",
                                        "Stop the producers of " + topics.describe() + " in " + source,
                                        ask("stop", "stopped", topics, source))
                                .withReason(
                                        "A record that is written to " + target + " must not overtake an older one."),
                        ask("start", "started", topics, source)),
                withUndo(
                        draftWait("producers", "last-ordered-records", topics)
                                .withReason("An older value that arrives late would replace a newer one."),
                        new AwaitLastRecords(target, source, topics, false),
                        "Consumers first read what was written to " + target + "."),
                withUndo(
                        draftGate(
                                        "start-producers",
                                        "Start the producers of " + topics.describe() + " in " + target,
                                        ask("start", "started", topics, target))
                                .withReason("Their new records now follow all of their old ones."),
                        ask("stop", "stopped", topics, target),
                        "They stop before they go back."));
    }

    /** A webhook that was written for MirrorMaker might take this request for the start in the destination. */
    private StepDraft withRestart(StepDraft stop, Step restart) {
        return prefix.isPresent() && restart instanceof GeneralStep.Gate
                ? stop.undoneBy(
                        restart,
                        "Only if their last records are delayed: they write to " + migration.source()
                                + " again, and stop later.")
                : withUndo(stop, restart, "They write to " + migration.source() + " again.");
    }

    private StepDraft withUndo(StepDraft draft, Step undo, String effect) {
        return prefix.isPresent()
                ? draft.notUndone("The point of no return has been passed.")
                : draft.undoneBy(undo, effect);
    }

    private Step ask(String verb, String participle, TopicSelection topics, String datacenter) {
        return new TwoClusterSteps(migration)
                .askProducers(
                        verb + " producers of " + topics.describe() + " in " + datacenter,
                        "Have the producers of " + topics.describe() + " " + participle + " in " + datacenter + "?");
    }

    private static StepDraft draftGate(String slug, String title, Step gate) {
        return StepDraft.of("producers", slug, title, gate, TwoClusterSteps.OPERATOR_DURATION)
                .withTimeLimit(TwoClusterSteps.OPERATOR_TIMEOUT);
    }

    private StepDraft draftWait(String phase, String slug, TopicSelection topics) {
        return StepDraft.of(
                phase,
                slug,
                "Wait for the last records of " + topics.describe(),
                new AwaitLastRecords(migration.source(), migration.destination(), topics, prefix.isPresent()),
                TwoClusterSteps.CHECK_DURATION);
    }
}
