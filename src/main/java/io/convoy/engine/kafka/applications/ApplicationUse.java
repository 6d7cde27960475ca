package io.convoy.engine.kafka.applications;

import io.convoy.migration.plan.model.PlannedService;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * What one application uses in the source cluster: its patterns, resolved against the cluster's topics and groups.
 *
 * @param reads the topics that it declares as read, and those of its groups
 * @param writes the topics that it declares as written, and its internal topics
 * @param internalTopics its changelog and repartition topics, if it uses Kafka Streams
 * @param isWriter whether it produces records, even if none of its topics exists yet
 * @param connectClusters the Kafka Connect clusters that move as a part of it
 */
public record ApplicationUse(
        String name,
        Set<String> groups,
        Set<String> reads,
        Set<String> writes,
        Set<String> internalTopics,
        boolean isWriter,
        List<PlannedService> connectClusters) {

    /** Returns whether it both consumes and produces, so that it can run in only one cluster at a time. */
    public boolean isProcessor() {
        return isWriter && !(groups.isEmpty() && reads.isEmpty());
    }

    boolean readsFrom(ApplicationUse writer) {
        return !name.equals(writer.name) && !Collections.disjoint(reads, writer.writes);
    }
}
