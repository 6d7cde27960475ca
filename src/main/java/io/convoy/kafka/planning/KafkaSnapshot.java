package io.convoy.kafka.planning;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.ClientConstraints;
import io.convoy.kafka.acls.LoginRights;
import io.convoy.kafka.client.Quorum;
import io.convoy.kafka.managed.ManagedService;
import io.convoy.kafka.managed.ServiceTraces;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.OtherGroup;
import io.convoy.kafka.model.TopicShape;
import io.convoy.kafka.sharedcluster.Circumstances;
import io.convoy.kafka.sharedcluster.Circumstances.Metadata;
import io.convoy.kafka.sharedcluster.Circumstances.Version;
import io.convoy.kafka.sharedcluster.SharedClusterPlan;
import io.convoy.kafka.twoclusters.TwoClusterMigration;
import io.convoy.kafka.twoclusters.TwoClusterMigration.Seen;
import io.convoy.plan.model.ChangePlan;
import java.util.List;
import java.util.Optional;

/**
 * The state of a Kafka cluster from which the strategy is chosen and the plan is built.
 *
 * @param migration the old and new nodes, and the observed state of the source
 * @param quorum the controller quorum; empty if the cluster uses ZooKeeper or could not be read
 * @param listeners the names of the brokers' client and inter-broker listeners
 * @param nonConsumerGroups the share groups and streams groups
 * @param rights the permissions of Convoy's login; empty if they were not read
 */
record KafkaSnapshot(
        TwoClusterMigration move,
        Optional<Quorum> quorum,
        List<String> listeners,
        List<OtherGroup> otherGroups,
        Optional<LoginRights> rights) {

    KafkaSnapshot {
        listeners = List.copyOf(listeners);
        otherGroups = List.copyOf(otherGroups);
    }

    /** Creates a snapshot without share groups, streams groups or known permissions. */
    KafkaSnapshot(TwoClusterMigration move, Optional<Quorum> quorum, List<String> listeners) {
        this(move, quorum, listeners, List.of(), Optional.empty());
    }

    Cluster cluster() {
        return move.nodes().cluster();
    }

    Optional<KafkaView> view() {
        return move.seen().map(Seen::view);
    }

    StrategyChoice choice() {
        return StrategyChoice.of(new Circumstances(
                cluster().target().map(MigrationTarget::clients).orElse(ClientConstraints.UNKNOWN),
                metadata(),
                Version.parse(cluster().version()),
                room(),
                stateful(),
                ManagedService.of(new ServiceTraces(cluster().labels(), view(), listeners))));
    }

    /** Adds findings about the share groups and streams groups, which no step of the plan tracks. */
    ChangePlan withOtherGroups(ChangePlan plan) {
        return plan.withFindings(OtherGroupFindings.of(plan.strategy(), otherGroups, move.nodes()));
    }

    /** Adds findings about the permissions that the plan's strategy needs and that Convoy's login lacks. */
    ChangePlan withMissingRights(ChangePlan plan) {
        boolean isShared = plan.strategy().equals(SharedClusterPlan.STRATEGY);
        return plan.withFindings(rights.map(login -> isShared ? login.checkSharedCluster(cluster()) : login.checkTwoClusters())
                .orElse(List.of()));
    }

    /**
     * Adds the costs and alternatives of a strategy that the inventory names. For a proposed strategy, {@link
     * ProposingPlanner} adds them instead.
     */
    ChangePlan advised(ChangePlan plan) {
        boolean demanded = cluster().target().map(MigrationTarget::strategy).equals(Optional.of(plan.strategy()));
        return demanded ? new StrategyAdvice(choice()).demanded(plan) : plan;
    }

    private Metadata metadata() {
        Optional<KafkaMetadata> said = cluster().match(any -> Optional.empty(), KafkaCluster::metadata);
        boolean zookeeper = move.seen().isPresent()
                ? quorum.isEmpty()
                : said.filter(metadata -> metadata.mode() == KafkaMetadata.Mode.ZOOKEEPER)
                        .isPresent();
        if (zookeeper) {
            return said.filter(metadata -> !metadata.sharedWith().isEmpty()).isPresent()
                    ? Metadata.SHARED_ZOOKEEPER
                    : Metadata.ZOOKEEPER;
        }
        return quorum.filter(Quorum::isStatic).isPresent() ? Metadata.STATIC_QUORUM : Metadata.QUORUM;
    }

    private Circumstances.Room room() {
        List<Optional<String>> racks = view().map(KafkaView::brokers).orElse(List.of()).stream()
                .map(KafkaView.LiveBroker::rack)
                .toList();
        long without = racks.stream().filter(Optional::isEmpty).count();
        return new Circumstances.Room(
                move.topics().stream()
                        .mapToInt(TopicShape::replicationFactor)
                        .max()
                        .orElse(1),
                Math.toIntExact(
                        racks.stream().flatMap(Optional::stream).distinct().count()),
                without > 0 && without < racks.size(),
                move.nodes().target().size(),
                Math.toIntExact(
                        move.nodes().destination().racks().stream().distinct().count()),
                listeners);
    }

    private List<String> stateful() {
        return move.topics().stream()
                .filter(topic -> topic.isCompacted() || topic.isOfStreams())
                .map(TopicShape::name)
                .toList();
    }
}
