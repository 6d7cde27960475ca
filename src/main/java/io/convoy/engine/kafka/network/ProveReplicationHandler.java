package io.convoy.engine.kafka.network;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.kafka.connection.BrokerCordon;
import io.convoy.engine.kafka.connection.KafkaAccessException;
import io.convoy.engine.kafka.connection.KafkaConnection;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.BrokerConfiguration;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.sharedcluster.NetworkProofSteps;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.FollowUp;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.ProveReplication;
import io.convoy.migration.plan.model.PlannedBroker;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.PolicyViolationException;

/** Writes one record to a partition of each broker, and waits until the other brokers have it on their disks. */
@Singleton
final class ProveReplicationHandler implements StatelessHandler<ProveReplication> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(3);
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final StepObjection WAIVER = StepObjection.waivable(
            "proof", "replication", "a new leader from which the others cannot copy stops accepting writes");

    private final KafkaConnections connections;

    ProveReplicationHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(ProveReplication step, StepContext context) {
        LiveCluster cluster = connections.getCluster(context.cluster());
        List<PlannedBroker> planned = Stream.concat(step.source().stream(), step.destination().stream())
                .toList();
        List<Integer> lost = LostNode.listBrokerIds(context.notes());
        List<Integer> live = cluster.readLiveBrokers().ids();
        List<String> down = planned.stream()
                .filter(broker -> !live.contains(broker.id()) && !lost.contains(broker.id()))
                .map(PlannedBroker::node)
                .toList();
        if (!down.isEmpty()) {
            return new Outcome.Blocked(
                    RunCode.NODES_DOWN,
                    "No partition moves yet, because these brokers are down or cut off: "
                            + MigrationBlocker.abbreviateList(down) + ". Start them, or restore their network",
                    BLOCKED_POLL_INTERVAL);
        }
        Map<BrokerId, BrokerConfiguration> configurations = cluster.readBrokerConfigs(planned.stream()
                .map(PlannedBroker::id)
                .filter(id -> !lost.contains(id))
                .map(BrokerId::new)
                .toList());
        boolean isWaived = StepObjections.isWaived(context, WAIVER.name());
        Optional<Outcome> obstacle = isWaived ? Optional.empty() : findObstacle(step, planned, configurations, context);
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        List<BrokerConfiguration> newBrokers = step.destination().stream()
                .flatMap(broker -> Stream.ofNullable(configurations.get(new BrokerId(broker.id()))))
                .toList();
        NewBrokerBriefing.read(cluster, newBrokers).saveTo(context.notes(), NetworkProofSteps.GATE);
        return Outcome.done(
                isWaived
                        ? "Waived: replication between the brokers was not proven"
                        : "Each of the " + configurations.size()
                                + " brokers has copied a record from each of the others");
    }

    private Optional<Outcome> findObstacle(
            ProveReplication step,
            List<PlannedBroker> planned,
            Map<BrokerId, BrokerConfiguration> configurations,
            StepContext context) {
        if (configurations.values().stream().anyMatch(broker -> broker.find("delete.topic.enable")
                .filter("false"::equalsIgnoreCase)
                .isPresent())) {
            return object(context, "Convoy creates no probe topic, because delete.topic.enable is false");
        }
        ProbeTopic topic = ProbeTopic.of(context.run(), connections.getCluster(context.cluster()));
        try {
            topic.create(planned.stream().map(PlannedBroker::id).toList());
        } catch (UnreachableKafkaException e) {
            if (e instanceof KafkaAccessException || e.getCause() instanceof PolicyViolationException) {
                return object(
                        context,
                        "Convoy cannot create its probe topic. Allow Create, Write and Delete for the prefix convoy-probe-. "
                                + e.getMessage());
            }
            if (e.getCause() instanceof InvalidReplicaAssignmentException
                    && uncordonBrokers(step, configurations.keySet(), context)) {
                return Optional.of(
                        Outcome.waiting("Convoy removes cordoned.log.dirs from the brokers", BLOCKED_POLL_INTERVAL));
            }
            throw e;
        }
        ProbeCopies copies = new ProbeCopies(
                planned,
                configurations,
                topic.readSizes(
                        configurations.keySet().stream().map(BrokerId::value).toList()));
        Optional<String> problem = copies.describeUninformedBrokers()
                .or(() -> writeRecords(topic, copies, context))
                .or(copies::describeMissingCopies);
        if (problem.isPresent()
                && context.now().isBefore(context.attemptStarted().plus(PATIENCE))) {
            return Optional.of(Outcome.waiting("The brokers copy Convoy's probe records", POLL_INTERVAL));
        }
        return problem.flatMap(text -> object(context, "No partition moves yet: " + text));
    }

    /** A rollback cordons the new brokers, and Kafka keeps that for their ids after their deletion. An abandoned run may have
     * cordoned the old ones. Returns whether any was cordoned. */
    private boolean uncordonBrokers(ProveReplication step, Set<BrokerId> liveBrokers, StepContext context) {
        BrokerCordon cordon = connections.getCluster(context.cluster()).withAdmin(BrokerCordon::new);
        List<BrokerId> cordoned = cordon.listCordoned(Stream.concat(
                        step.destination().stream(),
                        FollowUp.existsIn(context.notes()) ? step.source().stream() : Stream.empty())
                .map(broker -> new BrokerId(broker.id()))
                .filter(liveBrokers::contains)
                .toList());
        cordon.uncordonBrokers(cordoned);
        return !cordoned.isEmpty();
    }

    /** Writes the records that are still missing, and describes why the copies cannot be judged yet. */
    @NeedsNoProof("The topic is named after the run, and holds only its test records.")
    private Optional<String> writeRecords(ProbeTopic topic, ProbeCopies copies, StepContext context) {
        Map<Integer, TopicPartitionInfo> partitions = topic.readPartitions();
        if (!copies.hasPlannedReplicas(partitions)) {
            // Moving the replicas back would keep records that were copied from other leaders.
            topic.delete();
            return Optional.of(topic.name() + " no longer has its planned replicas, so Convoy creates it again");
        }
        List<Integer> misled = copies.listPartitionsWithWrongLeader(partitions);
        if (!misled.isEmpty()) {
            connections
                    .getCluster(context.cluster())
                    .electPreferredLeaders(misled.stream()
                            .map(partition -> new PartitionId(topic.name(), partition))
                            .toList());
            return Optional.of("partitions " + misled + " of " + topic.name() + " lack their planned leaders");
        }
        if (copies.listEmptyPartitions().isEmpty()) {
            return Optional.empty();
        }
        try (Producer<byte[], byte[]> producer =
                connections.createProbeProducer(KafkaConnection.forCluster(context.cluster()))) {
            // A failed write leaves its partition empty, and the next poll repeats it.
            var unused = copies.listEmptyPartitions().stream()
                    .map(partition -> producer.send(
                            new ProducerRecord<>(topic.name(), partition, null, new byte[ProbeTopic.RECORD_BYTES])))
                    .toList();
        }
        return Optional.of(
                "Convoy's records have not reached " + topic.name() + ". Its login needs Write on that topic");
    }

    private static Optional<Outcome> object(StepContext context, String summary) {
        return StepObjections.raise(
                KafkaCode.REPLICATION_UNPROVEN, context, summary, List.of(WAIVER), BLOCKED_POLL_INTERVAL);
    }
}
