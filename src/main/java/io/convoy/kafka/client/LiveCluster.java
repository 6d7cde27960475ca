package io.convoy.kafka.client;

import io.convoy.base.DurationText;
import io.convoy.kafka.model.Assignment;
import io.convoy.kafka.model.BrokerFile;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.LiveBrokers;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.Traffic;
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
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.NoReassignmentInProgressException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * The admin operations that Convoy performs on a running Kafka cluster. The cluster's state is returned as a {@link
 * KafkaView}.
 */
public final class LiveCluster {

    private final Admin admin;
    private final Duration patience;
    private final Refusals refusals;

    LiveCluster(Admin admin, Duration patience, Refusals refusals) {
        this.admin = admin;
        this.patience = patience;
        this.refusals = refusals;
    }

    public KafkaView look() {
        return new KafkaLook(admin, this::answer).view();
    }

    /**
     * Refreshes the given topics and all running reassignments in a previous snapshot. The other partitions are left as
     * they were.
     */
    public KafkaView lookAgain(KafkaView before, Set<String> topics) {
        return new KafkaLook(admin, this::answer).again(before, topics);
    }

    /**
     * Lists the live brokers. Unlike {@link #readState()}, it sends no request to each broker, so it does not wait for
     * one that has just died.
     */
    public LiveBrokers brokers() {
        return new KafkaLook(admin, this::answer).brokers();
    }

    /** Returns the ids of all registered brokers, alive or not. Before Kafka 4.0, only the live ones can be listed. */
    public Set<Integer> registered() {
        return new KafkaLook(admin, this::answer).registered();
    }

    /** Counts the current and pending replicas of each broker, including brokers that are down. */
    public Map<BrokerId, Long> replicas() {
        return new KafkaLook(admin, this::answer).replicas();
    }

    /** Reads the KRaft quorum; returns empty if the cluster uses ZooKeeper. */
    public Optional<Quorum> quorum() {
        return new KafkaLook(admin, this::answer).quorum();
    }

    /** Applies a function to this cluster's admin client, for example {@code withAdmin(AclReader::new)}. */
    public <T> T through(BiFunction<Admin, KafkaLook.Answers, T> asker) {
        return asker.apply(admin, this::answer);
    }

    /** Estimates each partition's write rate and counts its consumers. */
    public Traffic traffic(KafkaView view, Instant now) {
        return new TrafficLook(admin, this::answer).traffic(view, now);
    }

    /** Starts a reassignment to the given replicas. The controller carries it out asynchronously. */
    public void reassign(Assignment assignment) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> wanted = assignment.replicas().entrySet().stream()
                .collect(Collectors.toMap(
                        entry -> partition(entry.getKey()), entry -> Optional.of(reassignment(entry.getValue()))));
        answer(admin.alterPartitionReassignments(wanted).all(), "reassigning " + wanted.keySet());
    }

    /**
     * Cancels the reassignments of these partitions, which keep their previous replicas. A reassignment that has just
     * ended is ignored.
     */
    public void cancel(Collection<PartitionId> partitions) {
        Map<TopicPartition, Optional<NewPartitionReassignment>> none =
                partitions.stream().collect(Collectors.toMap(LiveCluster::partition, partition -> Optional.empty()));
        admin.alterPartitionReassignments(none).values().forEach((partition, future) -> {
            try {
                answer(future, "cancelling the reassignment of " + partition);
            } catch (UnreachableKafkaException e) {
                if (!(e.getCause() instanceof NoReassignmentInProgressException)) {
                    throw e;
                }
            }
        });
    }

    /** Runs a preferred-leader election; partitions that need none are ignored. */
    public void electPreferred(Collection<PartitionId> partitions) {
        Set<TopicPartition> wanted =
                partitions.stream().map(LiveCluster::partition).collect(Collectors.toSet());
        Map<TopicPartition, Optional<Throwable>> results =
                answer(admin.electLeaders(ElectionType.PREFERRED, wanted).partitions(), "electing leaders");
        results.forEach(
                (partition, failure) -> failure.filter(thrown -> !(thrown instanceof ElectionNotNeededException))
                        .ifPresent(thrown -> {
                            throw new UnreachableKafkaException(
                                    "The preferred replica of " + partition + " does not lead", thrown);
                        }));
    }

    /** Requests the upgrade to a dynamic quorum, whose voters can be changed at runtime. */
    public void upgradeQuorum() {
        answer(
                admin.updateFeatures(
                                Map.of(
                                        "kraft.version",
                                        new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.UPGRADE)),
                                new UpdateFeaturesOptions())
                        .all(),
                "making the quorum dynamic");
    }

    public void addVoter(Quorum.Learner learner, Set<RaftVoterEndpoint> endpoints) {
        answer(admin.addRaftVoter(learner.id(), learner.directory(), endpoints).all(), "adding voter " + learner.id());
    }

    public void removeVoter(Quorum.Learner voter) {
        answer(admin.removeRaftVoter(voter.id(), voter.directory()).all(), "removing voter " + voter.id());
    }

    /** Reads the configuration of each of these brokers. */
    public Map<BrokerId, BrokerFile> brokerFiles(Collection<BrokerId> brokers) {
        return new BrokerConfigReader(admin, this::answer).read(brokers);
    }

    public BrokerFile brokerFile(BrokerId broker) {
        return BrokerFile.ofFirst(brokerFiles(List.of(broker)));
    }

    /** Unregisters a broker that has stopped permanently. With ZooKeeper this has already happened automatically. */
    public void unregister(BrokerId broker) {
        try {
            answer(admin.unregisterBroker(broker.value()).all(), "unregistering broker " + broker);
        } catch (UnreachableKafkaException e) {
            boolean isForgotten = e.getCause() instanceof BrokerIdNotRegisteredException
                    || e.getCause() instanceof UnsupportedVersionException;
            if (!isForgotten) {
                throw e;
            }
        }
    }

    private static TopicPartition partition(PartitionId id) {
        return new TopicPartition(id.topic(), id.partition());
    }

    private static NewPartitionReassignment reassignment(List<BrokerId> brokers) {
        return new NewPartitionReassignment(
                brokers.stream().map(BrokerId::value).toList());
    }

    <T> T answer(KafkaFuture<T> future, String doing) {
        try {
            return future.get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnreachableKafkaException("Interrupted while " + doing);
        } catch (ExecutionException e) {
            throw refusals.of(doing, e.getCause() == null ? e : e.getCause());
        } catch (TimeoutException e) {
            throw new UnreachableKafkaException("Kafka gave no answer within " + DurationText.format(patience) + " to "
                    + doing + ", " + refusals.asked());
        }
    }
}
