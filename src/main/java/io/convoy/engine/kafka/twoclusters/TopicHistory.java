package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.TopicLogs;
import java.util.List;
import java.util.Optional;

/**
 * What Convoy has established about one source topic and its copy.
 *
 * @param sourceId the topic's id when it was first seen; empty text before Kafka 2.8
 * @param copyId the id of its copy when that was first seen; empty text until then
 * @param missing whether the source did not list the topic at the latest reading
 * @param damage why the copy is incomplete for good
 * @param doubt why the copy may be incomplete, according to the latest reading only
 */
record TopicHistory(
        String sourceId,
        String copyId,
        boolean missing,
        List<PartitionHistory> partitions,
        Optional<String> damage,
        Optional<String> doubt) {

    /** The history of a topic that is seen for the first time. */
    static final TopicHistory NEW =
            new TopicHistory(TopicLogs.NO_ID, TopicLogs.NO_ID, false, List.of(), Optional.empty(), Optional.empty());

    TopicHistory {
        partitions = List.copyOf(partitions);
    }

    TopicHistory withMissing(boolean isMissing) {
        return new TopicHistory(sourceId, copyId, isMissing, partitions, damage, doubt);
    }

    TopicHistory withDamage(String reason) {
        return new TopicHistory(sourceId, copyId, false, List.of(), Optional.of(reason), Optional.empty());
    }

    TopicHistory addDoubt(String reason) {
        return new TopicHistory(sourceId, copyId, missing, partitions, damage, doubt.or(() -> Optional.of(reason)));
    }

    Optional<String> findProblem() {
        return damage.or(() -> doubt);
    }
}
