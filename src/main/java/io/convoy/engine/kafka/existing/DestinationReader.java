package io.convoy.engine.kafka.existing;

import io.convoy.engine.kafka.connection.KafkaConnection;
import io.convoy.engine.kafka.connection.OptionalCall;
import io.convoy.engine.kafka.connection.TenantAdmin;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.managed.ManagedService;
import io.convoy.engine.kafka.managed.ServiceIndicators;
import io.convoy.engine.kafka.model.BrokerConfiguration;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.twoclusters.TenantTopics;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.migration.plan.model.TwoClusterStep;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.acl.AclOperation;

/** Reads what an existing destination's owner has prepared, and who must grant the clients their rights. */
public record DestinationReader(MigrationNodes nodes, TopicAndGroupAdmin destination) {

    public TwoClusterMigration.DestinationState readState(List<TopicDefinition> sourceTopics) {
        LiveBrokers brokers = destination.readLiveBrokers();
        return new TwoClusterMigration.DestinationState(
                brokers,
                findEmptyTopics(sourceTopics, false),
                findExport(brokers),
                TenantTopics.of(nodes.cluster(), destination).findRecordSizeLimit());
    }

    /**
     * Returns the ids of the topics that were never written or read, and have their originals' partitions and enough replicas.
     *
     * @param mayGrow whether fewer partitions will do, because a plan has adopted the topic before its original grew
     */
    Map<String, String> findEmptyTopics(List<TopicDefinition> sourceTopics, boolean mayGrow) {
        TenantTopics topics = TenantTopics.of(nodes.cluster(), destination);
        TenantAdmin admin = topics.destination();
        Set<String> listed = admin.listTopicNames();
        Map<String, TopicDefinition> candidates = new TreeMap<>();
        topics
                .listDesired(
                        sourceTopics,
                        new TwoClusterStep.MakeTopics(
                                nodes.source().name(), nodes.destination().name()))
                .stream()
                .filter(topic -> listed.contains(topic.name()))
                .forEach(topic -> candidates.put(topic.name(), topic));
        if (candidates.isEmpty()) {
            return Map.of();
        }
        destination.listVisibleGroups().forEach(group -> candidates.keySet().removeAll(group.topics()));
        return admin.describeTopics(candidates.keySet()).values().stream()
                .filter(found -> fits(found, Objects.requireNonNull(candidates.get(found.name())), mayGrow)
                        && admin.isUnused(found))
                .collect(Collectors.toMap(TopicDescription::name, found -> String.valueOf(found.topicId())));
    }

    private static boolean fits(TopicDescription found, TopicDefinition desired, boolean mayGrow) {
        int missing = desired.partitions() - found.partitions().size();
        return (missing == 0 || (mayGrow && missing > 0))
                && found.partitions().get(0).replicas().size() >= desired.replicationFactor();
    }

    /** ACLs bind no IAM role, Strimzi deletes those that no KafkaUser declares, and Aiven's authorizer cannot create any. */
    private Optional<TwoClusterStep.CopyAccess.Export> findExport(LiveBrokers brokers) {
        if (KafkaConnection.forSide(nodes, nodes.destination().name())
                .security()
                .usesIam()) {
            return Optional.of(TwoClusterStep.CopyAccess.Export.POLICIES);
        }
        boolean isLeftToOwner = detectService(brokers)
                        .filter(EnumSet.of(ManagedService.STRIMZI, ManagedService.AIVEN)::contains)
                        .isPresent()
                || destination
                        .withAdmin(TenantAdmin::new)
                        .readClusterRights()
                        .filter(rights -> !rights.contains(AclOperation.ALTER))
                        .isPresent();
        return isLeftToOwner ? Optional.of(TwoClusterStep.CopyAccess.Export.ACLS) : Optional.empty();
    }

    private Optional<ManagedService> detectService(LiveBrokers brokers) {
        Set<String> listeners = OptionalCall.attempt(() -> destination.readBrokerConfigs(
                        List.of(brokers.brokers().get(0).id())))
                .map(configs ->
                        BrokerConfiguration.ofFirstBroker(configs).listeners().keySet())
                .orElse(Set.of());
        return ManagedService.detect(new ServiceIndicators(
                Map.of(), Optional.of(new KafkaView(brokers.clusterId(), brokers.brokers(), List.of())), listeners));
    }
}
