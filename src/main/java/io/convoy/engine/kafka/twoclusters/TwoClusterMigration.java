package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.kafka.connection.CallProbe;
import io.convoy.engine.kafka.connection.OptionalCall;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.BrokerConfiguration;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.ServiceGroup;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.model.Traffic;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.SourcePart;
import io.convoy.migration.plan.model.PlannedBroker;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.TwoClusterStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The inputs for planning a Kafka migration in which topics and clients move to a second cluster. {@code
 * source()} and {@code destination()} name the datacenters of the old and the new cluster.
 *
 * @param nodes the old and the new datacenter and their nodes, from the inventory
 * @param sourceState the state of the running source; empty if it could not be read
 * @param accessFailure the reason why it could not be read, if an operator has to fix it
 * @param destinationState the state of an existing destination; empty if there is none, or it could not be read
 */
public record TwoClusterMigration(
        MigrationNodes nodes,
        Optional<SourceState> sourceState,
        Optional<String> accessFailure,
        Optional<DestinationState> destinationState) {

    public TwoClusterMigration(
            MigrationNodes nodes, Optional<SourceState> sourceState, Optional<String> accessFailure) {
        this(nodes, sourceState, accessFailure, Optional.empty());
    }

    public TwoClusterMigration(MigrationNodes nodes, Optional<SourceState> sourceState) {
        this(nodes, sourceState, Optional.empty());
    }

    /**
     * A snapshot of an existing destination.
     *
     * @param emptyTopics the ids, by name, of the unused topics that the move can fill
     * @param export present if the cluster's owner must grant the clients their rights
     * @param recordSizeLimit the highest {@link RecordSizeLimit} that it allows
     */
    public record DestinationState(
            LiveBrokers brokers,
            Map<String, String> emptyTopics,
            Optional<TwoClusterStep.CopyAccess.Export> export,
            Optional<String> recordSizeLimit) {}

    /**
     * A snapshot of the source cluster.
     *
     * @param brokerConfiguration the configuration of the broker with the lowest id
     * @param serviceGroups the running Kafka Connect clusters and schema registries
     * @param writeRate the bytes per second that producers have lately written to the topics; zero if it was not measured
     */
    public record SourceState(
            KafkaView view,
            List<TopicDefinition> topics,
            ConsumptionSnapshot consumption,
            BrokerConfiguration brokerConfiguration,
            List<ServiceGroup> serviceGroups,
            ByteSize writeRate,
            List<OptionalCall> refusedCalls) {

        public SourceState {
            topics = List.copyOf(topics);
            serviceGroups = List.copyOf(serviceGroups);
            refusedCalls = List.copyOf(refusedCalls);
        }

        public SourceState(
                KafkaView view,
                List<TopicDefinition> topics,
                ConsumptionSnapshot consumption,
                BrokerConfiguration brokerConfiguration,
                List<ServiceGroup> serviceGroups) {
            this(view, topics, consumption, brokerConfiguration, serviceGroups, new ByteSize(0), List.of());
        }

        /** Creates a snapshot of a cluster without services. */
        public SourceState(
                KafkaView view,
                List<TopicDefinition> topics,
                ConsumptionSnapshot consumption,
                BrokerConfiguration brokerConfiguration) {
            this(view, topics, consumption, brokerConfiguration, List.of());
        }

        /** Creates a snapshot without the broker configuration. */
        public SourceState(KafkaView view, List<TopicDefinition> topics, ConsumptionSnapshot consumption) {
            this(view, topics, consumption, BrokerConfiguration.UNKNOWN);
        }
    }

    public static TwoClusterMigration observe(MigrationNodes nodes, TopicAndGroupAdmin sourceAdmin) {
        return observe(nodes, sourceAdmin, view -> Traffic.UNKNOWN, List.of());
    }

    public static TwoClusterMigration observe(
            MigrationNodes nodes,
            TopicAndGroupAdmin sourceAdmin,
            Function<KafkaView, Traffic> trafficReader,
            List<OptionalCall> probedCalls) {
        KafkaView view = sourceAdmin.readState();
        BrokerConfiguration brokerConfiguration = BrokerConfiguration.ofFirstBroker(sourceAdmin.readBrokerConfigs(
                view.brokers().stream().map(KafkaView.LiveBroker::id).toList()));
        List<TopicDefinition> topics = sourceAdmin.listTopics();
        return new TwoClusterMigration(
                nodes,
                Optional.of(new SourceState(
                        view,
                        topics,
                        sourceAdmin.readConsumption(),
                        brokerConfiguration,
                        sourceAdmin.listServiceGroups(),
                        trafficReader.apply(view).sumUserWriteRates(),
                        sourceAdmin
                                .withAdmin(CallProbe::new)
                                .listRefused(
                                        probedCalls,
                                        topics.stream()
                                                .map(TopicDefinition::name)
                                                .toList()))));
    }

    /** Returns the configuration of an old broker. */
    public BrokerConfiguration sourceBroker() {
        return sourceState.map(SourceState::brokerConfiguration).orElse(BrokerConfiguration.UNKNOWN);
    }

    public String source() {
        return nodes.source().name();
    }

    public String destination() {
        return nodes.destination().name();
    }

    /** Returns the new brokers. Their ids start at 1, because they form a separate cluster. */
    public List<PlannedBroker> newBrokers() {
        return nodes.planBrokers(1);
    }

    /** Returns the new nodes with their ids, ready to be provisioned. */
    public List<PlannedNode> numberedTargets() {
        return nodes.numberTargetNodes(1);
    }

    /** Returns the number of MirrorMaker workers that the inventory requests; empty means one worker. */
    public Optional<Integer> mirrorWorkers() {
        return nodes.cluster().target().flatMap(MigrationTarget::mirrorWorkers);
    }

    /** Returns {@code target.orderMatters}; empty if the inventory does not state it. */
    public Optional<Boolean> orderMatters() {
        return nodes.cluster().target().flatMap(target -> target.clients().orderMatters());
    }

    public List<TopicDefinition> topics() {
        return sourceState.map(SourceState::topics).orElse(List.of());
    }

    public boolean isIntoExisting() {
        return nodes.existingTarget().isPresent();
    }

    public Optional<LiveBrokers> existingBrokers() {
        return destinationState.map(DestinationState::brokers);
    }

    public Optional<SourcePart> part() {
        return SourcePart.of(nodes.cluster());
    }

    public List<OptionalCall> refusedCalls() {
        return sourceState.map(SourceState::refusedCalls).orElse(List.of());
    }

    /** Returns whether the source keeps running. Without its log directories, Convoy cannot prove that every topic has moved. */
    public boolean keepsSource() {
        return part().isPresent() || refusedCalls().contains(OptionalCall.LOG_DIRS);
    }

    public TwoClusterMigration withDestinationState(Optional<DestinationState> state) {
        return new TwoClusterMigration(nodes, sourceState, accessFailure, state);
    }
}
