package io.convoy.inventory.model;

import java.util.Collection;
import java.util.Optional;

/** The topics and groups that a partial move takes out of a Kafka cluster: {@code target.topics} and {@code target.groups}. */
public record SourcePart(NameFilter topics, NameFilter groups) {
    /** The name under which a plan records its selection of topics. */
    public static final String TOPICS_FACT = "target.topics";

    public static Optional<SourcePart> of(Cluster cluster) {
        return cluster.target().flatMap(MigrationTarget::part);
    }

    /** Returns the filter of the topics that the entry moves, which are all unless the move is partial. */
    public static NameFilter topicsOf(Cluster cluster) {
        return of(cluster).map(SourcePart::topics).orElse(NameFilter.ALL);
    }

    /**
     * Returns whether a group moves. Unless the inventory includes groups by name, a group follows the topics that it reads. One
     * that shows no topics, such as Kafka Connect's, then moves only if the part is defined by exclusions alone.
     */
    public boolean hasGroup(String name, Collection<String> readTopics) {
        return groups.matches(name)
                && (!groups.include().isEmpty()
                        || (readTopics.isEmpty()
                                ? topics.include().isEmpty()
                                : readTopics.stream().anyMatch(topics::matches)));
    }
}
