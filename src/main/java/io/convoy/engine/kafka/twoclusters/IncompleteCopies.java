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
public record IncompleteCopies(Map<String, StepObjection> objectionsByTopic, KafkaCode code) {

    public static final IncompleteCopies NONE = new IncompleteCopies(Map.of(), KafkaCode.MIRROR_MISSED_RECORDS);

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
        Map<String, RepeatedCopies.RepeatedCopy> repeated =
                RepeatedCopies.load(context.notes()).selectUnfinished();
        repeated.forEach((topic, copy) -> objections.put(
                topic,
                StepObjection.waivable(
                        "topic", topic, copy.describeCause() + ". Wait until Convoy has copied it again")));
        objections.values().removeIf(objection -> StepObjections.isWaived(context, objection.name()));
        List<String> others = objections.keySet().stream()
                .filter(topic -> !repeated.containsKey(topic))
                .toList();
        if (others.isEmpty()) {
            return new IncompleteCopies(objections, KafkaCode.MIRROR_COPY_REPEATED);
        }
        return new IncompleteCopies(
                objections,
                others.stream().allMatch(history::isBeingCompared)
                        ? KafkaCode.MIRROR_KEYS_UNCOMPARED
                        : KafkaCode.MIRROR_MISSED_RECORDS);
    }

    public boolean contains(String topic) {
        return objectionsByTopic.containsKey(topic);
    }

    public Optional<Outcome> raise(String destination, StepContext context, Duration checkAgainAfter) {
        return StepObjections.raise(
                code,
                context,
                switch (code) {
                    case MIRROR_COPY_REPEATED ->
                        "Topics are copied to " + destination + " again; the step continues by itself.";
                    case MIRROR_KEYS_UNCOMPARED ->
                        "Copies in " + destination + " may keep deleted keys. " + MirrorHistory.COMPARISON_REMEDY;
                    default -> "Consumers would miss records in " + destination + ". " + MirrorHistory.REMEDY;
                },
                List.copyOf(objectionsByTopic.values()),
                checkAgainAfter);
    }
}
