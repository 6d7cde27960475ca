package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.engine.kafka.model.KafkaView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.TopicDescription;

/** What a {@link TopicAndGroupAdmin} sees of its cluster. The defaults read all of it, and fail at any refusal. */
interface ClusterScope {
    ClusterScope WHOLE = new ClusterScope() {};

    /** Returns false for the topics that a partial move leaves in its source. */
    default boolean selectsTopic(String name) {
        return true;
    }

    /** Makes an {@link OptionalCall}; empty if the cluster refuses it, and may do so. */
    default <T> Optional<T> attempt(Supplier<T> call) {
        return Optional.of(call.get());
    }

    default KafkaView readState(ClusterStateReader reader) {
        return reader.readState();
    }

    default Map<String, TopicDescription> describeTopics(TenantAdmin cluster) {
        Set<String> names = new TopicNameReader(cluster.admin(), cluster.awaiter())
                .listConfirmedNames().stream()
                        .filter(name -> InternalTopics.isUserTopic(name) && selectsTopic(name))
                        .collect(Collectors.toSet());
        return new ExistingTopics(cluster.admin(), cluster.awaiter()).describe(names);
    }

    /** Describes the groups among which {@link #selectGroups} chooses. */
    default Map<String, ConsumerGroupDescription> describeGroups(List<String> names, TenantAdmin cluster) {
        return GroupReader.describeNamedGroups(names, cluster.admin(), cluster.awaiter());
    }

    default List<GroupState> selectGroups(List<GroupState> groups) {
        return groups;
    }

    /** Selects among the groups whose topics are unknown. */
    default Predicate<String> toGroupNameFilter() {
        return group -> true;
    }

    default AccessRules readRules(TenantAdmin cluster) {
        return new AccessAdmin(cluster.admin(), cluster.awaiter()).readRules();
    }

    default String toMirrorAlias(String source) {
        return source;
    }
}
