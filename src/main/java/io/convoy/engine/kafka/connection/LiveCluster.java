package io.convoy.engine.kafka.connection;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.kafka.model.Assignment;
import io.convoy.engine.kafka.model.BrokerConfiguration;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.Disk;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.Traffic;
import io.convoy.inventory.model.NodeDirectory;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;
import org.apache.kafka.common.errors.ControllerIdNotRegisteredException;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * The admin operations that Convoy performs on a running Kafka cluster. The cluster's state is returned as a {@link
 * KafkaView}.
 */
public final class LiveCluster {

    private final Admin admin;
    private final Duration timeout;
    private final KafkaErrorTranslator errorTranslator;
    private final UnaryOperator<String> toInventoryAddress;

    LiveCluster(Admin admin, Duration timeout, KafkaErrorTranslator errorTranslator) {
        this(admin, timeout, errorTranslator, UnaryOperator.identity());
    }

    private LiveCluster(
            Admin admin,
            Duration timeout,
            KafkaErrorTranslator errorTranslator,
            UnaryOperator<String> toInventoryAddress) {
        this.admin = admin;
        this.timeout = timeout;
        this.errorTranslator = errorTranslator;
        this.toInventoryAddress = toInventoryAddress;
    }

    /** Returns a view of the cluster that matches its brokers and controllers with the inventory's nodes. */
    LiveCluster withDirectory(NodeDirectory directory) {
        return new LiveCluster(admin, timeout, errorTranslator, directory::toInventoryAddress);
    }

    ClusterStateReader stateReader() {
        return new ClusterStateReader(admin, this::await, toInventoryAddress);
    }

    public KafkaView readState() {
        return stateReader().readState();
    }

    /** Reads the brokers and only the topics with a running reassignment, without sizes and topic settings. */
    public KafkaView readReassigningTopics() {
        return stateReader().readReassigningTopics();
    }

    /**
     * Refreshes the given topics and all running reassignments in a previous snapshot. The other partitions are left as
     * they were.
     */
    public KafkaView refreshState(KafkaView previous, Set<String> topics) {
        return stateReader().refreshState(previous, topics);
    }

    public List<Disk> readDisks(List<Integer> brokers) {
        return stateReader().readDisks(brokers);
    }

    /**
     * Lists the live brokers. Unlike {@link #readState()}, it sends no request to each broker, so it does not wait for
     * one that has just died.
     */
    public LiveBrokers readLiveBrokers() {
        return stateReader().readLiveBrokers();
    }

    /** Returns the ids of all registered brokers, alive or not. Before Kafka 4.0, only the live ones can be listed. */
    public Set<Integer> readRegisteredBrokerIds() {
        return stateReader().readRegisteredBrokerIds();
    }

    /** Counts the current and pending replicas of each broker, including brokers that are down. */
    public Map<BrokerId, Long> countReplicasByBroker() {
        return stateReader().countReplicasByBroker();
    }

    /** Works like {@link KafkaView#countLaggingPartitions}, without reading log directories and topic settings. */
    public long countLaggingPartitions() {
        return stateReader().countLaggingPartitions();
    }

    /** Reads the KRaft quorum; returns empty if the cluster uses ZooKeeper. */
    public Optional<Quorum> readQuorum() {
        return stateReader().readQuorum();
    }

    /** Applies a function to this cluster's admin client, for example {@code withAdmin(AclReader::new)}. */
    public <T> T withAdmin(BiFunction<Admin, ClusterStateReader.FutureAwaiter, T> function) {
        return function.apply(admin, this::await);
    }

    /** Estimates each partition's write rate and counts its consumers. */
    public Traffic readTraffic(KafkaView view, Instant now) {
        return new TrafficReader(admin, this::await).readTraffic(view, now);
    }

    /** Starts a reassignment to the given replicas. The controller carries it out asynchronously. */
    @NeedsNoProof("The controller drops the old replicas only when the added ones are in sync.")
    public void reassignPartitions(Assignment assignment) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> reassignments =
                assignment.replicas().entrySet().stream()
                        .collect(Collectors.toMap(
                                entry -> toTopicPartition(entry.getKey()),
                                entry -> Optional.of(toReassignment(entry.getValue()))));
        withAdmin(ExistingTopics::new)
                .awaitTopics(
                        admin.alterPartitionReassignments(reassignments).values(),
                        TopicPartition::topic,
                        "reassigning " + reassignments.keySet());
    }

    /**
     * Cancels the reassignments of these partitions, which keep their previous replicas. A reassignment that has just
     * ended is ignored.
     */
    public void cancelReassignments(Collection<PartitionId> partitions, DeletionProof proof) {
        // With unclean leader election, the controller drops the added replicas even if only they are in sync.
        partitions.forEach(id -> proof.require(new Deletable.AddedReplicas(id.topic(), id.partition())));
        Map<TopicPartition, Optional<NewPartitionReassignment>> cancellations = partitions.stream()
                .collect(Collectors.toMap(LiveCluster::toTopicPartition, partition -> Optional.empty()));
        admin.alterPartitionReassignments(cancellations).values().forEach((partition, future) -> {
            try {
                await(future, "cancelling the reassignment of " + partition);
            } catch (UnreachableKafkaException e) {
                if (!(e.getCause() instanceof NoReassignmentInProgressException)) {
                    throw e;
                }
            }
        });
    }

    /** Runs a preferred-leader election; partitions that need none or have been deleted are ignored. */
    @NeedsNoProof("A preferred election chooses only an in-sync replica.")
    public void electPreferredLeaders(Collection<PartitionId> partitions) {
        Set<TopicPartition> topicPartitions =
                partitions.stream().map(LiveCluster::toTopicPartition).collect(Collectors.toSet());
        Map<TopicPartition, Optional<Throwable>> results = await(
                admin.electLeaders(ElectionType.PREFERRED, topicPartitions).partitions(), "electing leaders");
        results.forEach((partition, failure) -> failure.filter(thrown -> !(thrown instanceof ElectionNotNeededException
                        || thrown instanceof UnknownTopicOrPartitionException))
                .ifPresent(thrown -> {
                    throw new UnreachableKafkaException(
                            "The preferred replica of " + partition + " does not lead", thrown);
                }));
    }

    /** Requests the upgrade to a dynamic quorum, whose voters can be changed at runtime. */
    @NeedsNoProof("Only a downgrade can lose metadata.")
    public void upgradeQuorum() {
        await(
                admin.updateFeatures(
                                Map.of(
                                        "kraft.version",
                                        new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.UPGRADE)),
                                new UpdateFeaturesOptions())
                        .all(),
                "making the quorum dynamic");
    }

    public void addVoter(Quorum.QuorumReplica observer, Set<RaftVoterEndpoint> endpoints) {
        await(
                admin.addRaftVoter(observer.id(), observer.directoryId(), endpoints)
                        .all(),
                "adding voter " + observer.id());
    }

    @NeedsNoProof("The remaining voters must commit the change, and the removed one keeps its log.")
    public void removeVoter(Quorum.QuorumReplica voter) {
        await(admin.removeRaftVoter(voter.id(), voter.directoryId()).all(), "removing voter " + voter.id());
    }

    public Map<BrokerId, BrokerConfiguration> readBrokerConfigs(Collection<BrokerId> brokers) {
        return new BrokerConfigReader(admin, this::await).readBrokerConfigs(brokers);
    }

    public BrokerConfiguration readBrokerConfig(BrokerId broker) {
        return BrokerConfiguration.ofFirstBroker(readBrokerConfigs(List.of(broker)));
    }

    /**
     * Unregisters a broker that has stopped permanently. Does nothing if the cluster uses ZooKeeper, where a stopped
     * broker's registration expires by itself.
     */
    @NeedsNoProof("The broker keeps its logs, and registers again when it starts.")
    public void unregisterBroker(BrokerId broker) {
        try {
            await(admin.unregisterBroker(broker.value()).all(), "unregistering broker " + broker);
        } catch (UnreachableKafkaException e) {
            boolean needsNoUnregistration = e.getCause() instanceof BrokerIdNotRegisteredException
                    || e.getCause() instanceof UnsupportedVersionException;
            if (!needsNoUnregistration) {
                throw e;
            }
        }
    }

    /** Removes a controller's registration, if it has one and {@code metadata.version} is 4.4 or later (KIP-1312). */
    @NeedsNoProof("The controller keeps its log, and registers again when it starts.")
    public void unregisterController(int id) {
        try {
            await(admin.unregisterController(id).all(), "unregistering controller " + id);
        } catch (UnreachableKafkaException e) {
            if (!(e.getCause() instanceof ControllerIdNotRegisteredException
                    || e.getCause() instanceof UnsupportedVersionException)) {
                throw e;
            }
        }
    }

    private static TopicPartition toTopicPartition(PartitionId id) {
        return new TopicPartition(id.topic(), id.partition());
    }

    private static NewPartitionReassignment toReassignment(List<BrokerId> brokers) {
        return new NewPartitionReassignment(
                brokers.stream().map(BrokerId::value).toList());
    }

    <T> T await(KafkaFuture<T> future, String action) {
        try {
            return future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnreachableKafkaException("Interrupted while " + action);
        } catch (ExecutionException e) {
            throw errorTranslator.translate(action, e.getCause() == null ? e : e.getCause());
        } catch (TimeoutException e) {
            throw new UnreachableKafkaException("Kafka gave no answer within " + DurationText.format(timeout) + " to "
                    + action + ", " + errorTranslator.describeEndpoint());
        }
    }
}
