package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.acls.LoginRights;
import io.convoy.engine.kafka.acls.TopicVisibility;
import io.convoy.engine.kafka.connection.OptionalCall;
import io.convoy.inventory.model.SourcePart;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The topics that a run has found in the brokers' log directories but that ACLs hide from Convoy's Kafka user. They are
 * stored with the run, because the log directories can no longer be read once the brokers stop.
 */
record HiddenTopics(List<String> names) {

    private static final NoteKey<HiddenTopics> KEY = new NoteKey<>("kafka/hidden-topics", HiddenTopics.class);

    static final Duration RECHECK_INTERVAL = Duration.ofSeconds(5);

    /**
     * Searches the log directories of these brokers for topics that ACLs hide from Convoy, and stores the result for
     * later polls and for the run's report.
     */
    static TopicVisibility readVisibility(
            ClusterContents contents, Collection<Integer> brokers, String datacenter, StepContext context) {
        NoteKey<HiddenTopics> key = KEY.child(datacenter);
        List<String> knownTopics =
                context.notes().find(key).map(HiddenTopics::names).orElse(List.of());
        TopicVisibility visibility = contents.readVisibility(brokers, Set.copyOf(knownTopics));
        context.notes().put(key, new HiddenTopics(List.copyOf(visibility.hidden())));
        // While brokers are stopping, only some log directories can be read. Store such a result under a separate key,
        // so that it does not overwrite the last complete one in the run's report.
        boolean isComplete = visibility.isComplete(1);
        context.notes()
                .putMeasurement(
                        "kafka/log-directories/" + datacenter + (isComplete ? "" : "/partial"),
                        visibility.toMeasurement(
                                "Log directories in " + datacenter
                                        + (isComplete ? " before the brokers were stopped" : " with brokers down"),
                                context.now()));
        return visibility;
    }

    /** Objects to the hidden topics that should have moved. Nothing is deleted, so unread log directories are only a blind spot. */
    static Optional<Outcome> checkKeptSource(ClusterContents contents, StepContext context) {
        return OptionalCall.attempt(
                        () -> contents.readVisibility(contents.readBrokers().ids(), Set.of()))
                .flatMap(visibility -> StepObjections.raise(
                        KafkaCode.TOPICS_HIDDEN,
                        context,
                        "The move is incomplete, because ACLs hide topics from Convoy. " + LoginRights.HOW_TO_GRANT,
                        visibility
                                .select(SourcePart.topicsOf(context.cluster()))
                                .listHiddenTopics(),
                        RECHECK_INTERVAL));
    }

    /**
     * Returns an outcome that holds a deletion back while ACLs hide, or may hide, topics whose loss no operator has
     * accepted; empty if it may proceed.
     *
     * @param expectedBrokers the number of brokers whose log directories must have been read for the search to be
     *     complete
     */
    static Optional<Outcome> raiseObjections(TopicVisibility visibility, int expectedBrokers, StepContext context) {
        return StepObjections.raise(
                KafkaCode.TOPICS_HIDDEN,
                context,
                "Nothing is deleted, because ACLs hide topics from Convoy. " + LoginRights.HOW_TO_GRANT,
                visibility.listLosses(expectedBrokers),
                RECHECK_INTERVAL);
    }
}
