package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.TopicDescription;

/**
 * The part of an existing cluster that a run sees.
 *
 * @param notes the run's notes, which name its topics and groups; empty outside a run, which limits the view only by the login's rights
 */
record TenantScope(String mirrorAlias, Optional<RunNotes> notes) implements ClusterScope {

    @Override
    public KafkaView readState(ClusterStateReader reader) {
        LiveBrokers brokers = reader.readLiveBrokers();
        return new KafkaView(brokers.clusterId(), brokers.brokers(), List.of());
    }

    @Override
    public Map<String, ConsumerGroupDescription> describeGroups(List<String> names, TenantAdmin cluster) {
        return cluster.describeVisibleGroups(names);
    }

    @Override
    public AccessRules readRules(TenantAdmin cluster) {
        return cluster.readRules();
    }

    @Override
    public String toMirrorAlias(String source) {
        return mirrorAlias;
    }

    @Override
    public Map<String, TopicDescription> describeTopics(TenantAdmin admin) {
        Optional<OwnedTopics> owned = notes.map(OwnedTopics::load);
        Map<String, TopicDescription> topics = admin.describeTopics(
                owned.map(OwnedTopics::listUserTopics).orElseGet(() -> admin.listTopicNames().stream()
                        .filter(InternalTopics::isUserTopic)
                        .toList()));
        owned.ifPresent(own -> topics.values().removeIf(topic -> !own.contains(topic)));
        return topics;
    }

    @Override
    public Predicate<String> toGroupNameFilter() {
        return notes.map(ClientIdentities::loadMoved)
                .<Predicate<String>>map(moved -> moved.groups()::contains)
                .orElse(group -> true);
    }

    /** Selects the groups that come from the source or read one of the run's topics. */
    @Override
    public List<GroupState> selectGroups(List<GroupState> groups) {
        Predicate<String> isMoved = toGroupNameFilter();
        Set<String> topics =
                notes.map(found -> OwnedTopics.load(found).ids().keySet()).orElse(Set.of());
        return groups.stream()
                .filter(group -> isMoved.test(group.name()) || !Collections.disjoint(topics, group.topics()))
                .toList();
    }
}
