package io.convoy.engine.kafka.twoclusters;

import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The objections to moving clients to topics whose copies are incomplete, except those that are waived. */
public record IncompleteCopies(Map<String, StepObjection> objectionsByTopic, boolean areAllBeingCompared) {

    public static final IncompleteCopies NONE = new IncompleteCopies(Map.of(), false);

    /** The name of the gates' proof, whose waiver covers all topics. */
    public static final String PROOF = "mirror";

    /** Returns what the gate's proof has found in this poll. */
    public static IncompleteCopies load(StepContext context) {
        return StepObjections.isWaived(context, "proof:" + PROOF)
                ? NONE
                : MirrorHistory.find(context.notes())
                        .map(history -> of(history, context))
                        .orElse(NONE);
    }

    public static IncompleteCopies of(MirrorHistory history, StepContext context) {
        Map<String, StepObjection> objections = new TreeMap<>();
        history.describeIncompleteCopies()
                .forEach((topic, reason) -> objections.put(topic, StepObjection.waivable("topic", topic, reason)));
        objections.values().removeIf(objection -> StepObjections.isWaived(context, objection.name()));
        return new IncompleteCopies(objections, objections.keySet().stream().allMatch(history::isBeingCompared));
    }

    public boolean contains(String topic) {
        return objectionsByTopic.containsKey(topic);
    }

    public Optional<Outcome> raise(String destination, StepContext context, Duration checkAgainAfter) {
        return StepObjections.raise(
                areAllBeingCompared ? KafkaCode.MIRROR_KEYS_UNCOMPARED : KafkaCode.MIRROR_MISSED_RECORDS,
                context,
                areAllBeingCompared
                        ? "Copies in " + destination + " may keep deleted keys. " + MirrorHistory.COMPARISON_REMEDY
                        : "Consumers would miss records in " + destination + ". " + MirrorHistory.REMEDY,
                List.copyOf(objectionsByTopic.values()),
                checkAgainAfter);
    }
}
