package io.convoy.engine.kafka.planning;

import io.convoy.engine.kafka.acls.LoginRights;
import io.convoy.engine.kafka.connection.OptionalCall;
import io.convoy.engine.kafka.connection.Quorum;
import io.convoy.engine.kafka.managed.ManagedService;
import io.convoy.engine.kafka.managed.ServiceIndicators;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.NonConsumerGroup;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.engine.kafka.sharedcluster.StrategyInputs;
import io.convoy.engine.kafka.sharedcluster.StrategyInputs.KafkaVersion;
import io.convoy.engine.kafka.sharedcluster.StrategyInputs.MetadataMode;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration.SourceState;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.ClientConstraints;
import io.convoy.migration.plan.model.ChangePlan;
import java.util.List;
import java.util.Optional;

/**
 * The state of a Kafka cluster from which the strategy is chosen and the plan is built.
 *
 * <p>A strategy is the migration method: new brokers join the existing cluster (shared cluster), or clients move to a
 * second one. Findings are the notes, warnings and blocking errors that a plan shows to its reviewer.
 *
 * @param migration the old and new nodes, and the observed state of the source
 * @param quorum the controller quorum; empty if the cluster uses ZooKeeper or could not be read
 * @param listeners the names of the brokers' client and inter-broker listeners
 * @param nonConsumerGroups the share groups and streams groups
 * @param rights the permissions of Convoy's login; empty if they were not read
 */
record KafkaPlanningSnapshot(
        TwoClusterMigration migration,
        Optional<Quorum> quorum,
        List<String> listeners,
        List<NonConsumerGroup> nonConsumerGroups,
        Optional<LoginRights> rights) {

    KafkaPlanningSnapshot {
        listeners = List.copyOf(listeners);
        nonConsumerGroups = List.copyOf(nonConsumerGroups);
    }

    /** Creates a snapshot without share groups, streams groups or known permissions. */
    KafkaPlanningSnapshot(TwoClusterMigration migration, Optional<Quorum> quorum, List<String> listeners) {
        this(migration, quorum, listeners, List.of(), Optional.empty());
    }

    KafkaPlanningSnapshot withDestinationState(Optional<TwoClusterMigration.DestinationState> state) {
        return new KafkaPlanningSnapshot(
                migration.withDestinationState(state), quorum, listeners, nonConsumerGroups, rights);
    }

    Cluster cluster() {
        return migration.nodes().cluster();
    }

    Optional<KafkaView> view() {
        return migration.sourceState().map(SourceState::view);
    }

    StrategyChoice chooseStrategy() {
        return StrategyChoice.choose(
                new StrategyInputs(
                        cluster().target().map(MigrationTarget::clients).orElse(ClientConstraints.UNKNOWN),
                        metadataMode(),
                        KafkaVersion.parse(cluster().version()),
                        capacity(),
                        listStatefulTopics(),
                        ManagedService.detect(new ServiceIndicators(cluster().labels(), view(), listeners))),
                findNeedForSecondCluster());
    }

    private Optional<String> findNeedForSecondCluster() {
        if (migration.isIntoExisting()) {
            return Optional.of("the target is an existing cluster");
        }
        return migration
                .part()
                .map(part -> "only a part of the cluster moves")
                .or(() -> migration.refusedCalls().stream()
                        .filter(OptionalCall::isNeededToJoin)
                        .findFirst()
                        .map(call -> "the cluster refuses " + call.request() + " to Convoy's login"));
    }

    /**
     * Adds findings that tell the reviewer how the migration affects share groups and streams groups, because the
     * plan's steps track only consumer groups.
     */
    ChangePlan addNonConsumerGroupFindings(ChangePlan plan) {
        return plan.withFindings(NonConsumerGroupFindings.of(plan.strategy(), nonConsumerGroups, migration.nodes()));
    }

    /** Adds findings about the permissions that the plan's strategy needs and that Convoy's login lacks. */
    ChangePlan addMissingPermissionFindings(ChangePlan plan) {
        boolean isShared = plan.strategy().equals(SharedClusterPlanBuilder.STRATEGY);
        return plan.withFindings(rights.map(loginRights -> isShared
                        ? loginRights.checkSharedCluster(cluster())
                        : loginRights.checkTwoClusters(migration.keepsSource()))
                .orElse(List.of()));
    }

    /**
     * If the operator chose the plan's strategy in the inventory, adds findings about its drawbacks and about the
     * strategy that Convoy would propose. If Convoy chose the strategy, {@link ProposingPlanner} adds the explanation
     * instead.
     */
    ChangePlan addStrategyAdvice(ChangePlan plan) {
        boolean isExplicit = cluster().target().map(MigrationTarget::strategy).equals(Optional.of(plan.strategy()));
        return isExplicit ? new StrategyAdvice(chooseStrategy()).explainExplicit(plan) : plan;
    }

    private MetadataMode metadataMode() {
        Optional<KafkaMetadata> declaredMetadata = cluster().match(any -> Optional.empty(), KafkaCluster::metadata);
        boolean usesZooKeeper = migration.sourceState().isPresent()
                ? quorum.isEmpty()
                : declaredMetadata
                        .filter(metadata -> metadata.mode() == KafkaMetadata.Mode.ZOOKEEPER)
                        .isPresent();
        if (usesZooKeeper) {
            return declaredMetadata
                            .filter(metadata -> !metadata.sharedWith().isEmpty())
                            .isPresent()
                    ? MetadataMode.SHARED_ZOOKEEPER
                    : MetadataMode.ZOOKEEPER;
        }
        return quorum.filter(Quorum::isStatic).isPresent() ? MetadataMode.STATIC_QUORUM : MetadataMode.QUORUM;
    }

    private StrategyInputs.ReplicaCapacity capacity() {
        List<Optional<String>> racks = view().map(KafkaView::brokers).orElse(List.of()).stream()
                .map(KafkaView.LiveBroker::rack)
                .toList();
        long brokersWithoutRack = racks.stream().filter(Optional::isEmpty).count();
        return new StrategyInputs.ReplicaCapacity(
                migration.topics().stream()
                        .mapToInt(TopicDefinition::replicationFactor)
                        .max()
                        .orElse(1),
                Math.toIntExact(
                        racks.stream().flatMap(Optional::stream).distinct().count()),
                brokersWithoutRack > 0 && brokersWithoutRack < racks.size(),
                migration.nodes().targetNodes().size(),
                Math.toIntExact(migration.nodes().destination().racks().stream()
                        .distinct()
                        .count()),
                listeners);
    }

    private List<String> listStatefulTopics() {
        return migration.topics().stream()
                .filter(topic -> topic.isCompacted() || topic.isStreamsTopic())
                .map(TopicDefinition::name)
                .toList();
    }
}
