package io.convoy.kafka.client;

import static org.awaitility.Awaitility.await;

import io.convoy.base.RunId;
import io.convoy.execution.lease.LeaseHolders;
import io.convoy.execution.lease.LeaseReconciler;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.StepDriver;
import io.convoy.execution.run.StepHandler;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterProfile;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Environment;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.model.Owner;
import io.convoy.inventory.model.Ownership;
import io.convoy.inventory.model.Provisioning;
import io.convoy.inventory.model.Target;
import io.convoy.inventory.model.Target.TargetDatacenter;
import io.convoy.inventory.model.TargetBuilder;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.partitions.AssignmentDecisions;
import io.convoy.kafka.partitions.Canaries;
import io.convoy.kafka.partitions.ImpatientMover;
import io.convoy.kafka.partitions.MovePartitionsHandler;
import io.convoy.kafka.partitions.ProducerLatency;
import io.convoy.kafka.placement.AssignmentDecision;
import io.convoy.kafka.planning.MirrorMakerPlan;
import io.convoy.kafka.sharedcluster.SharedClusterMigration;
import io.convoy.kafka.sharedcluster.SharedClusterPlan;
import io.convoy.kafka.throttle.RememberedThrottles;
import io.convoy.kafka.throttle.ThrottleLeases;
import io.convoy.kafka.throttle.Throttles;
import io.convoy.kafka.throttle.Throttling;
import io.convoy.lab.nodes.KafkaLayout;
import io.convoy.lab.software.LoopbackDaemon;
import io.convoy.plan.model.Step;
import io.convoy.provision.NodeOrder;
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

/** Carries out single steps on a lab's Kafka cluster, as the runner would, without a server. */
public final class KafkaRig implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** Of whom nothing is known, and who need not be away for long to be believed to be. */
    private static final Target.Clients CLIENTS = new Target.Clients(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(Duration.ofSeconds(3)));

    private final KafkaCluster cluster;
    private final KafkaConnections links = new KafkaConnections();
    private final Canaries canaries = new Canaries(links);
    private final AssignmentDecisions settled = new Remembered();
    private final Throttles throttles = new RememberedThrottles();
    private final StepDriver driver;

    public KafkaRig(KafkaLayout source, KafkaLayout destination) {
        this(source, destination, SharedClusterPlan.STRATEGY);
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
        this(cluster(source, metadata, target(source, destination, strategy, zookeeperServers, CLIENTS)));
    }

    /** The same cluster, with controllers on both sides that are no brokers. */
    public KafkaRig withControllers(KafkaLayout old, KafkaLayout fresh) {
        return new KafkaRig(new KafkaCluster(
                cluster.profile(),
                cluster.datacenters().stream()
                        .map(datacenter -> with(datacenter, old))
                        .toList(),
                cluster.access(),
                cluster.target().map(target -> new TargetBuilder(target)
                        .datacenters(target.datacenters().stream()
                                .map(each -> new TargetDatacenter(with(each.datacenter(), fresh), each.replaces()))
                                .toList())
                        .build()),
                cluster.metadata()));
    }

    private static Datacenter with(Datacenter datacenter, KafkaLayout controllers) {
        List<Node> nodes = controllers.orders().stream().map(KafkaRig::node).toList();
        return new Datacenter(
                datacenter.name(),
                datacenter.provider(),
                datacenter.region(),
                datacenter.layout(),
                Optional.of(new NamedNodes(nodes)));
    }

    private static KafkaCluster cluster(KafkaLayout source, KafkaMetadata metadata, Target target) {
        Ownership standing = new Ownership(Environment.DEVELOPMENT, "standard", Owner.UNKNOWN, Map.of());
        Endpoint first = new Endpoint(source.addresses().get(0), MovingNodes.PORT);
        return new KafkaCluster(
                new ClusterProfile(source.cluster(), source.brokers().version(), standing, Optional.empty()),
                List.of(datacenter(source, "here")),
                Optional.of(new Access(List.of(first), Optional.empty(), jmx(source))),
                Optional.of(target),
                Optional.of(metadata));
    }

    private KafkaRig(KafkaCluster cluster) {
        this.cluster = cluster;
        this.driver = new StepDriver(
                cluster,
                new StepDriver.Patience(LIMIT, Duration.ofMillis(200)),
                UnreachableKafkaException.class::isInstance);
    }

    /** Of a move by a MirrorMaker whose copies are called after the source. */
    public static KafkaRig prefixed(KafkaLayout source, KafkaLayout destination) {
        Target.Clients clients = new Target.Clients(
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(true), Optional.empty());
        return new KafkaRig(cluster(
                source,
                KafkaMetadata.KRAFT,
                target(source, destination, MirrorMakerPlan.STRATEGY, List.of(), clients)));
    }

    private static Target target(
            KafkaLayout source,
            KafkaLayout destination,
            String strategy,
            List<Endpoint> zookeeperServers,
            Target.Clients clients) {
        TargetDatacenter datacenter = new TargetDatacenter(
                datacenter(destination, "elsewhere"),
                Optional.of(source.brokers().datacenter()));
        return new Target(
                strategy,
                List.of(datacenter),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                zookeeperServers,
                Optional.empty(),
                clients);
    }

    private static Optional<Access.Jmx> jmx(KafkaLayout layout) {
        return layout.hasJmx()
                ? Optional.of(new Access.Jmx(LoopbackDaemon.JMX_PORT, Optional.empty()))
                : Optional.empty();
    }

    private static Datacenter datacenter(KafkaLayout layout, String region) {
        List<Node> nodes = layout.orders().stream().map(KafkaRig::node).toList();
        return new Datacenter(layout.brokers().datacenter(), "lab", region, new NamedNodes(nodes));
    }

    private static Node node(NodeOrder order) {
        return new Node(order.node(), order.address(), order.placement().rack(), Optional.empty());
    }

    public Cluster cluster() {
        return cluster;
    }

    /** Another one for the same cluster, reached in these ways. */
    public KafkaRig reachedBy(Access access, Optional<Access> ofTarget) {
        return new KafkaRig(with(cluster, Optional.of(access), target -> target.access(ofTarget)));
    }

    /** Another one for the same cluster, with a canary that writes there. */
    public KafkaRig withCanary(String topic) {
        return new KafkaRig(withCanary(cluster, topic));
    }

    public static KafkaCluster withCanary(KafkaCluster cluster, String topic) {
        return with(cluster, cluster.access(), target -> target.canaryTopic(topic));
    }

    /** Another one for the same cluster, whose MirrorMaker has so many processes. */
    public KafkaRig withMirrorWorkers(int workers) {
        return new KafkaRig(withMirrorWorkers(cluster, workers));
    }

    public static KafkaCluster withMirrorWorkers(KafkaCluster cluster, int workers) {
        return with(cluster, cluster.access(), target -> target.mirrorWorkers(workers));
    }

    /** The same cluster, whose inventory has these {@code target.settings}. */
    public KafkaRig withTargetSettings(Map<String, String> settings) {
        return new KafkaRig(withChoices(cluster, Optional.empty(), settings));
    }

    /** The same cluster, whose inventory has this {@code target.version}. */
    public KafkaRig withTargetVersion(String version) {
        return new KafkaRig(withChoices(cluster, Optional.of(version), Map.of()));
    }

    public static KafkaCluster withChoices(
            KafkaCluster cluster, Optional<String> version, Map<String, String> settings) {
        return with(
                cluster,
                cluster.access(),
                target -> target.provisioning(new Provisioning(Optional.empty(), version, settings)));
    }

    private static KafkaCluster with(
            KafkaCluster cluster, Optional<Access> access, UnaryOperator<TargetBuilder> change) {
        return new KafkaCluster(
                cluster.profile(),
                cluster.datacenters(),
                access,
                cluster.target().map(TargetBuilder::new).map(change).map(TargetBuilder::build),
                cluster.metadata());
    }

    public Canaries canaries() {
        return canaries;
    }

    public KafkaConnections links() {
        return links;
    }

    public Throttles throttles() {
        return throttles;
    }

    /** Of a Convoy that has just been started and knows what the one before it has kept. */
    public MovePartitionsHandler mover() {
        return mover(canaries);
    }

    /** The same, told by others what producers feel. */
    public MovePartitionsHandler mover(ProducerLatency pulse) {
        return new MovePartitionsHandler(links, settled, new Throttling(throttles), pulse);
    }

    /** The same, which gives up brokers that are down much sooner. */
    public MovePartitionsHandler mover(Duration forGood) {
        return ImpatientMover.of(links, settled, new Throttling(throttles), canaries, forGood);
    }

    /** Checks the throttle's lease once, as the monitor does, for a run in this state; empty stands for an unknown run. */
    public void settleThrottle(Optional<RunState> state) {
        new LeaseReconciler(run -> state.map(known -> new LeaseHolders.Holder(known, Optional.empty())))
                .reconcile(new ThrottleLeases(throttles, new Throttling(throttles), links), cluster);
    }

    public KafkaView look() {
        return patiently(() -> Optional.of(links.to(cluster).look()));
    }

    public SharedClusterMigration move() {
        LiveCluster live = links.to(cluster);
        return patiently(
                () -> Optional.of(SharedClusterMigration.observed(MovingNodes.of(cluster), live.look(), live.quorum())
                        .surveyed(live, Instant.now())));
    }

    public Quorum quorum() {
        return patiently(() -> links.to(cluster).quorum());
    }

    /** While the active controller changes, a broker may not answer for a while. */
    private static <T> T patiently(Callable<Optional<T>> question) {
        return await().atMost(LIMIT)
                .ignoreException(UnreachableKafkaException.class)
                .until(question, Optional::isPresent)
                .orElseThrow();
    }

    /** From now on the run is being rolled back. */
    public void turnBack() {
        driver.turnBack();
    }

    /** Until it is done; fails at any other end. */
    public <S extends Step> List<String> complete(StepHandler<S, ?> handler, S step) {
        return driver.complete(handler, step);
    }

    /** Calls the handler until its outcome is as wished. */
    public <S extends Step> Outcome until(StepHandler<S, ?> handler, S step, Predicate<Outcome> wish) {
        return driver.until(handler, step, wish);
    }

    /** The same, and what the handler asked to be told is not forgotten. */
    public <S extends Step> Outcome goOn(StepHandler<S, ?> handler, S step, Predicate<Outcome> wish) {
        return driver.goOn(handler, step, wish);
    }

    @Override
    public void close() {
        canaries.close();
        links.close();
    }

    /** Outlives handlers, as the database does. */
    private static final class Remembered implements AssignmentDecisions {

        private final Map<RunId, AssignmentDecision> kept = new ConcurrentHashMap<>();

        @Override
        public AssignmentDecision of(RunId run) {
            return kept.getOrDefault(run, AssignmentDecision.NOTHING);
        }

        @Override
        public void keep(RunId run, AssignmentDecision settled) {
            kept.put(run, settled);
        }
    }

    /** Which brokers every partition is assigned to. */
    public Map<PartitionId, List<BrokerId>> replicas() {
        return look().partitions().stream()
                .collect(Collectors.toMap(
                        PartitionState::id, partition -> partition.replicas().assigned()));
    }

    public List<Integer> brokersWithReplicas() {
        return look().partitions().stream()
                .flatMap(partition -> partition.replicas().assigned().stream())
                .map(BrokerId::value)
                .distinct()
                .sorted()
                .toList();
    }

    /** What a step that waits tells those who look. */
    public static Predicate<Outcome> says(String words) {
        return outcome -> (outcome instanceof Outcome.Waiting waiting
                        && waiting.progress().detail().contains(words))
                || (outcome instanceof Outcome.NeedsOperator needs
                        && needs.progress().detail().contains(words));
    }

    /** The driver of this rig's run, with its notes. */
    public StepDriver driver() {
        return driver;
    }
}
