package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The topics to whose copies no client may move.
 *
 * @param objectionsByTopic the objections to faulty copies that stay, except those that are waived
 * @param repeated the topics that are being copied again. Their copies may be empty, so the waiver of a faulty copy does not cover them.
 */
public record IncompleteCopies(Map<String, StepObjection> objectionsByTopic, KafkaCode code, Set<String> repeated) {

    public static final IncompleteCopies NONE =
            new IncompleteCopies(Map.of(), KafkaCode.MIRROR_MISSED_RECORDS, Set.of());

    /** The name of the gates' proof, whose waiver covers all faulty copies. */
    public static final String PROOF = "mirror";

    public static final String REPETITION_PROOF = "repeated-copies";

    /** The last resort if a new copy never completes. No instruction offers it. */
    public static final StepObjection REPETITION = StepObjection.waivable(
            "proof", REPETITION_PROOF, "Wait for the new copies. With a waiver, clients may find them empty");

    /** Returns what the gate's proof has found in this poll. */
    public static IncompleteCopies load(StepContext context) {
        return MirrorHistory.find(context.notes())
                .filter(history -> !StepObjections.isWaived(context, "proof:" + PROOF))
                .map(history -> of(history, context))
                .orElseGet(() -> loadRepeated(context));
    }

    public static IncompleteCopies loadRepeated(StepContext context) {
        Set<String> topics =
                RepeatedCopies.load(context.notes()).selectUnfinished().keySet();
        return topics.isEmpty() || StepObjections.isWaived(context, REPETITION.name())
                ? NONE
                : new IncompleteCopies(Map.of(), NONE.code, topics);
    }

    public static IncompleteCopies of(MirrorHistory history, StepContext context) {
        Map<String, StepObjection> objections = new TreeMap<>();
        history.describeIncompleteCopies()
                .forEach((topic, reason) -> objections.put(topic, StepObjection.waivable("topic", topic, reason)));
        Set<String> repeated = loadRepeated(context).repeated;
        objections.keySet().removeAll(repeated);
        objections.values().removeIf(objection -> StepObjections.isWaived(context, objection.name()));
        return new IncompleteCopies(
                objections,
                objections.keySet().stream().allMatch(history::isBeingCompared)
                        ? KafkaCode.MIRROR_KEYS_UNCOMPARED
                        : KafkaCode.MIRROR_MISSED_RECORDS,
                repeated);
    }

    public boolean contains(String topic) {
        return objectionsByTopic.containsKey(topic) || repeated.contains(topic);
    }

    public boolean isEmpty() {
        return objectionsByTopic.isEmpty() && repeated.isEmpty();
    }

    public Optional<Outcome> raise(String destination, StepContext context, Duration checkAgainAfter) {
        return StepObjections.raise(
                code,
                context,
                code == KafkaCode.MIRROR_KEYS_UNCOMPARED
                        ? "Copies in " + destination + " may keep deleted keys. " + MirrorHistory.COMPARISON_REMEDY
                        : "Consumers would miss records in " + destination + ". " + MirrorHistory.REMEDY,
                List.copyOf(objectionsByTopic.values()),
                checkAgainAfter);
    }

    public Optional<Outcome> awaitRepetition(String destination, Duration checkAgainAfter) {
        return repeated.isEmpty()
                ? Optional.empty()
                : Optional.of(Outcome.waiting(
                        KafkaCode.MIRROR_COPY_REPEATED,
                        "Topics are copied to " + destination + " again, and their clients wait: "
                                + MigrationBlocker.abbreviateList(repeated),
                        checkAgainAfter));
    }
}
