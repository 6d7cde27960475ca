package io.convoy.engine.kafka.connection;

import static org.awaitility.Awaitility.await;

import io.convoy.common.base.RunId;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.partitions.AssignmentDecisions;
import io.convoy.engine.kafka.partitions.CanaryRegistry;
import io.convoy.engine.kafka.partitions.MovePartitionsHandler;
import io.convoy.engine.kafka.partitions.ProducerLatency;
import io.convoy.engine.kafka.partitions.ShortTimeoutHandlerFactory;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.sharedcluster.SharedClusterMigration;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.engine.kafka.throttle.InMemoryThrottleLedger;
import io.convoy.engine.kafka.throttle.ThrottleLeases;
import io.convoy.engine.kafka.throttle.ThrottleLedger;
import io.convoy.engine.kafka.throttle.ThrottleManager;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterProfile;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Environment;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.model.Owner;
import io.convoy.inventory.model.Ownership;
import io.convoy.inventory.model.Provisioning;
import io.convoy.inventory.model.TargetBuilder;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.software.LoopbackDaemon;
import io.convoy.migration.execution.lease.LeaseHolders;
import io.convoy.migration.execution.lease.LeaseReconciler;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.provision.NodeOrder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Runs single steps on a Kafka cluster in the lab, as the engine would, but without a Convoy server. */
public final class KafkaRig implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /**
     * Client constraints that state nothing except a quiet time of three seconds, after which a client counts as gone.
     */
    private static final MigrationTarget.ClientConstraints CLIENTS = new MigrationTarget.ClientConstraints(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(Duration.ofSeconds(3)));

    private final KafkaCluster cluster;
    private final KafkaConnections connections = new KafkaConnections();
    private final CanaryRegistry canaries = new CanaryRegistry(connections);
    private final AssignmentDecisions decisions = new InMemoryDecisions();
    private final ThrottleLedger ledger = new InMemoryThrottleLedger();
    private final StepDriver driver;

    public KafkaRig(KafkaLayout source, KafkaLayout destination) {
        this(source, destination, SharedClusterPlanBuilder.STRATEGY);
    }

    public KafkaRig(KafkaLayout source, KafkaLayout destination, String strategy) {
        this(source, destination, strategy, KafkaMetadata.KRAFT, List.of());
    }

    public KafkaRig(
            KafkaLayout source,
            KafkaLayout destination,
            String strategy,
            KafkaMetadata metadata,
            List<Endpoint> zookeeperServers) {
        this(buildCluster(source, metadata, buildTarget(source, destination, strategy, zookeeperServers, CLIENTS)));
    }

    /** Returns a rig for the same cluster with dedicated controllers in both the source and the target. */
    public KafkaRig withControllers(KafkaLayout oldControllers, KafkaLayout newControllers) {
        return new KafkaRig(new KafkaCluster(
                cluster.profile(),
                cluster.datacenters().stream()
                        .map(datacenter -> addControllers(datacenter, oldControllers))
                        .toList(),
                cluster.access(),
                cluster.target().map(target -> new TargetBuilder(target)
                        .datacenters(target.datacenters().stream()
                                .map(targetDatacenter -> new TargetDatacenter(
                                        addControllers(targetDatacenter.datacenter(), newControllers),
                                        targetDatacenter.replaces()))
                                .toList())
                        .build()),
                cluster.metadata()));
    }

    private static Datacenter addControllers(Datacenter datacenter, KafkaLayout controllers) {
        List<Node> nodes = controllers.orders().stream().map(KafkaRig::toNode).toList();
        return new Datacenter(
                datacenter.name(),
                datacenter.provider(),
                datacenter.region(),
                datacenter.layout(),
                Optional.of(new NamedNodes(nodes)));
    }

    private static KafkaCluster buildCluster(KafkaLayout source, KafkaMetadata metadata, MigrationTarget target) {
        Ownership ownership = new Ownership(Environment.DEVELOPMENT, "standard", Owner.UNKNOWN, Map.of());
        Endpoint contactPoint = new Endpoint(source.addresses().get(0), MigrationNodes.DEFAULT_PORT);
        return new KafkaCluster(
                new ClusterProfile(source.cluster(), source.brokers().version(), ownership, Optional.empty()),
                List.of(buildDatacenter(source, "here")),
                Optional.of(new Access(List.of(contactPoint), Optional.empty(), jmxAccess(source))),
                Optional.of(target),
                Optional.of(metadata));
    }

    public KafkaRig(KafkaCluster cluster) {
        this.cluster = cluster;
        this.driver = new StepDriver(
                cluster,
                new StepDriver.PollLimits(TIMEOUT, Duration.ofMillis(200)),
                UnreachableKafkaException.class::isInstance);
    }

    /** Returns a rig for a MirrorMaker migration whose copied topics have the source's name as a prefix. */
    public static KafkaRig withPrefixedMirrorTopics(KafkaLayout source, KafkaLayout destination) {
        MigrationTarget.ClientConstraints clients = new MigrationTarget.ClientConstraints(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(true), Optional.empty());
        return new KafkaRig(buildCluster(
                source,
                KafkaMetadata.KRAFT,
                buildTarget(source, destination, MirrorMakerPlanBuilder.STRATEGY, List.of(), clients)));
    }

    private static MigrationTarget buildTarget(
            KafkaLayout source,
            KafkaLayout destination,
            String strategy,
            List<Endpoint> zookeeperServers,
            MigrationTarget.ClientConstraints clients) {
        TargetDatacenter datacenter = new TargetDatacenter(
                buildDatacenter(destination, "elsewhere"),
                Optional.of(source.brokers().datacenter()));
        return new MigrationTarget(
                strategy,
                List.of(datacenter),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                zookeeperServers,
                Optional.empty(),
                clients);
    }

    private static Optional<Access.Jmx> jmxAccess(KafkaLayout layout) {
        return layout.hasJmx()
                ? Optional.of(new Access.Jmx(LoopbackDaemon.JMX_PORT, Optional.empty()))
                : Optional.empty();
    }

    private static Datacenter buildDatacenter(KafkaLayout layout, String region) {
        List<Node> nodes = layout.orders().stream().map(KafkaRig::toNode).toList();
        return new Datacenter(layout.brokers().datacenter(), "lab", region, new NamedNodes(nodes));
    }

    private static Node toNode(NodeOrder order) {
        return new Node(order.node(), order.address(), order.placement().rack(), Optional.empty());
    }

    public Cluster cluster() {
        return cluster;
    }

    /** Returns a rig for the same cluster with the given access settings for the source and the target. */
    public KafkaRig withAccess(Access access, Optional<Access> targetAccess) {
        return new KafkaRig(copyCluster(cluster, Optional.of(access), target -> target.access(targetAccess)));
    }

    /** Returns a rig for the same cluster whose canary writes to the given topic. */
    public KafkaRig withCanary(String topic) {
        return new KafkaRig(withCanary(cluster, topic));
    }

    public static KafkaCluster withCanary(KafkaCluster cluster, String topic) {
        return copyCluster(cluster, cluster.access(), target -> target.canaryTopic(topic));
    }

    /** Returns a rig for the same cluster with the given number of MirrorMaker workers. */
    public KafkaRig withMirrorWorkers(int workers) {
        return new KafkaRig(withMirrorWorkers(cluster, workers));
    }

    public static KafkaCluster withMirrorWorkers(KafkaCluster cluster, int workers) {
        return copyCluster(cluster, cluster.access(), target -> target.mirrorWorkers(workers));
    }

    /** Returns a rig for the same cluster with the given {@code target.settings}. */
    public KafkaRig withTargetSettings(Map<String, String> settings) {
        return new KafkaRig(withProvisioning(cluster, Optional.empty(), settings));
    }

    /** Returns a rig for the same cluster with the given {@code target.version}. */
    public KafkaRig withTargetVersion(String version) {
        return new KafkaRig(withProvisioning(cluster, Optional.of(version), Map.of()));
    }

    public static KafkaCluster withProvisioning(
            KafkaCluster cluster, Optional<String> version, Map<String, String> settings) {
        return copyCluster(
                cluster,
                cluster.access(),
                target -> target.provisioning(new Provisioning(Optional.empty(), version, settings)));
    }

    private static KafkaCluster copyCluster(
            KafkaCluster cluster, Optional<Access> access, UnaryOperator<TargetBuilder> change) {
        return new KafkaCluster(
                cluster.profile(),
                cluster.datacenters(),
                access,
                cluster.target().map(TargetBuilder::new).map(change).map(TargetBuilder::build),
                cluster.metadata());
    }

    public CanaryRegistry canaries() {
        return canaries;
    }

    public KafkaConnections connections() {
        return connections;
    }

    public ThrottleLedger throttleLedger() {
        return ledger;
    }

    /** Returns a new handler, as after a restart of Convoy. It knows only what earlier handlers have stored. */
    public MovePartitionsHandler newReassignmentHandler() {
        return newReassignmentHandler(canaries);
    }

    /** Returns a new handler that takes producer latency from the given source instead of the canaries. */
    public MovePartitionsHandler newReassignmentHandler(ProducerLatency producerLatency) {
        return new MovePartitionsHandler(
                connections, decisions, new ThrottleManager(ledger), producerLatency, Clock.systemUTC(), false);
    }

    /** Returns a new handler that treats a broker as permanently lost after the given downtime. */
    public MovePartitionsHandler newReassignmentHandler(Duration missingBrokerTimeout) {
        return ShortTimeoutHandlerFactory.create(
                connections, decisions, new ThrottleManager(ledger), canaries, missingBrokerTimeout);
    }

    /** Checks the throttle's lease once, as the monitor does, for a run in this state; empty stands for an unknown run. */
    public void reconcileThrottle(Optional<RunState> state) {
        new LeaseReconciler(run -> state.map(runState -> new LeaseHolders.Holder(runState, Optional.empty())))
                .reconcile(new ThrottleLeases(ledger, new ThrottleManager(ledger), connections), cluster);
    }

    public KafkaView readView() {
        return retryUntilPresent(
                () -> Optional.of(connections.getCluster(cluster).readState()));
    }

    public SharedClusterMigration readMigration() {
        LiveCluster liveCluster = connections.getCluster(cluster);
        return retryUntilPresent(() -> Optional.of(SharedClusterMigration.fromSnapshot(
                        MigrationNodes.of(cluster), liveCluster.readState(), liveCluster.readQuorum())
                .withDetails(connections, Instant.now())));
    }

    public Quorum readQuorum() {
        return retryUntilPresent(() -> connections.getCluster(cluster).readQuorum());
    }

    /** Retries the query until it has a result, because a broker may not answer while the active controller changes. */
    private static <T> T retryUntilPresent(Callable<Optional<T>> query) {
        return await().atMost(TIMEOUT)
                .ignoreException(UnreachableKafkaException.class)
                .until(query, Optional::isPresent)
                .orElseThrow();
    }

    /** Makes all later polls part of a rollback. */
    public void startRollback() {
        driver.startRollback();
    }

    /** Polls the step until it is done, and returns its evidence. The test fails if the step fails. */
    public <S extends Step> List<String> completeStep(StepHandler<S, ?> handler, S step) {
        return driver.completeStep(handler, step);
    }

    /** Starts the step with empty memory, and polls it until its outcome meets the condition. */
    public <S extends Step> Outcome pollUntil(StepHandler<S, ?> handler, S step, Predicate<Outcome> condition) {
        return driver.pollUntil(handler, step, condition);
    }

    /** Polls the step until its outcome meets the condition, keeping the step memory of earlier polls. */
    public <S extends Step> Outcome continueUntil(StepHandler<S, ?> handler, S step, Predicate<Outcome> condition) {
        return driver.continueUntil(handler, step, condition);
    }

    @Override
    public void close() {
        canaries.close();
        connections.close();
    }

    /** Stores assignment decisions in memory. Like the database, it outlives the handlers. */
    public static final class InMemoryDecisions implements AssignmentDecisions {

        private final Map<RunId, AssignmentDecision> decisionsByRun = new ConcurrentHashMap<>();

        @Override
        public AssignmentDecision load(RunId run) {
            return decisionsByRun.getOrDefault(run, AssignmentDecision.NONE);
        }

        @Override
        public void save(RunId run, AssignmentDecision decision) {
            decisionsByRun.put(
                    run,
                    new AssignmentDecision(
                            decision.from(), decision.to(), decision.observed(), decision.topicIds(), false));
        }
    }

    /** Returns the assigned brokers of every partition. */
    public Map<PartitionId, List<BrokerId>> readReplicas() {
        return readView().partitions().stream()
                .collect(Collectors.toMap(
                        PartitionState::id, partition -> partition.replicas().assigned()));
    }

    public List<Integer> brokersWithReplicas() {
        return readView().partitions().stream()
                .flatMap(partition -> partition.replicas().assigned().stream())
                .map(BrokerId::value)
                .distinct()
                .sorted()
                .toList();
    }

    /** Matches an outcome that is waiting, or needs an operator, and whose progress detail contains the text. */
    public static Predicate<Outcome> reportsProgress(String text) {
        return outcome -> (outcome instanceof Outcome.Waiting waiting
                        && waiting.progress().detail().contains(text))
                || (outcome instanceof Outcome.NeedsOperator needsOperator
                        && needsOperator.progress().detail().contains(text));
    }

    /** Returns the driver of this rig's run, which holds the run notes. */
    public StepDriver driver() {
        return driver;
    }

    public RunNotes notes() {
        return driver.notes();
    }
}
