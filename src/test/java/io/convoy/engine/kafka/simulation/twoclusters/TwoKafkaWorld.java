package io.convoy.engine.kafka.simulation.twoclusters;

import static java.util.Objects.requireNonNull;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.KafkaRig;
import io.convoy.engine.kafka.connection.OffsetsRetention;
import io.convoy.engine.kafka.connection.RoutedConnections;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.engine.kafka.partitions.AssignmentDecisions;
import io.convoy.engine.kafka.throttle.InMemoryThrottleLedger;
import io.convoy.engine.kafka.throttle.ThrottleLedger;
import io.convoy.engine.kafka.twoclusters.MirrorSettings;
import io.convoy.inventory.applications.ApplicationCatalog;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.migration.plan.review.Planner;
import io.convoy.migration.provision.PortProbe;
import io.convoy.migration.provision.ProvisionerSelector;
import io.convoy.simulation.Beans;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.LongMove;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.SimulatedWebhook;
import io.convoy.simulation.StandIns;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Fault;
import io.convoy.simulation.search.Harm;
import io.convoy.simulation.search.NodeHealth;
import io.convoy.simulation.search.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Connects Convoy to an {@link Estate}, and gives the search its faults, remedies and invariants. */
final class TwoKafkaWorld implements World {

    /** The brokers' default {@code log.retention.check.interval.ms}. */
    private static final Duration CLEANUP_INTERVAL = Duration.ofMinutes(5);

    private final Beans beans = LongMove.createBeans("io.convoy.engine.kafka");
    private final ConvoyLink link = beans.get(ConvoyLink.class);
    final Estate estate;
    private final Machines machines;
    private final RecordInvariants records;
    private final ProtectionInvariants protection;
    private final Workload workload;
    private final StayingWorkload staying;
    private final DestinationOwner destinationOwner;
    private final Random ownersRandom;
    private @Nullable SimulatedConvoy server;
    private final Cluster cluster;
    private final ChangePlan plan;

    private @Nullable Owners owners;
    private boolean hasUndoneStep;

    TwoKafkaWorld(MoveOptions options, long seed) {
        SplittableRandom seeds = new SplittableRandom(seed);
        estate = new Estate(options);
        staying = new StayingWorkload(estate);
        destinationOwner = new DestinationOwner(estate);
        machines = new Machines(estate.source, estate.destination, estate.worker, link);
        records = new RecordInvariants(estate);
        protection = new ProtectionInvariants(estate);
        workload = new Workload(estate, records, new Random(seeds.nextLong()), new Random(seed));
        ownersRandom = new Random(seeds.nextLong());
        cluster = options.createEntry(1);
        connect();
        plan = createPlan();

        if (plan.isBlocked()) {
            throw new AssertionError("The plan is blocked: " + plan.findings());
        }
    }

    ChangePlan createPlan() {
        Planner planner = (Planner) StandIns.call(
                beans.get(beans.findType("TwoClusterPlanners")),
                estate.options.isMirrored() ? "mirrorMakerPlanner" : "drainOutPlanner");
        return planner.createPlan("simulation", cluster);
    }

    private void connect() {
        beans.putPerProcess(
                KafkaConnections.class,
                () -> new RoutedConnections(
                        servers -> route(servers).openAdmin(),
                        servers -> route(servers).openConsumer(),
                        servers -> route(servers).openProducer(),
                        host -> link.isOpen() && machines.hasBrokerAt(host)));
        beans.put(ProvisionerSelector.class, new ProvisionerSelector(() -> machines));
        beans.put(
                PortProbe.class,
                (address, port) -> machines.hasBrokerAt(address) && port != MirrorSettings.PORT
                        ? PortProbe.PortState.OPEN
                        : PortProbe.PortState.REFUSED);
        beans.put(
                ApplicationCatalog.class,
                name -> estate.declared.stream().map(Client::toDeclaration).toList());
        beans.put(AssignmentDecisions.class, new KafkaRig.InMemoryDecisions());
        beans.put(ThrottleLedger.class, new InMemoryThrottleLedger());
    }

    /** A client that has the addresses of both clusters connects to the first that answers. */
    private ClusterLink route(String servers) {
        boolean isSource = servers.contains(MoveOptions.SOURCE_SUBNET)
                && (estate.source.isAvailable() || !servers.contains(MoveOptions.DESTINATION_SUBNET));
        return new ClusterLink(isSource ? estate.source : estate.destination, link);
    }

    @Override
    public Beans beans() {
        return beans;
    }

    @Override
    public Cluster cluster() {
        return cluster;
    }

    @Override
    public ChangePlan plan() {
        return plan;
    }

    @Override
    public List<List<Fault>> listFaults(SimulatedConvoy convoy) {
        server = convoy;
        owners = new Owners(estate, workload, convoy, ownersRandom);
        return List.of(
                new ServerFaults(estate, machines).list(),
                new ClientFaults(estate, workload, owners).list(),
                Stream.concat(new TopicFaults(estate, protection).list().stream(), staying.listFaults().stream())
                        .toList());
    }

    @Override
    public List<Fault> listIndependentFaults() {
        return new ClientFaults(estate, workload, requireNonNull(owners)).listIndependent();
    }

    @Override
    public List<Fault> listScriptedFaults() {
        return Stream.of(
                        new ClientFaults(estate, workload, requireNonNull(owners)).listScripted(link),
                        new WorkerChanges(estate.options, beans).list())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public void begin(SimulatedConvoy convoy) {
        workload.begin();
        beans.get(SimulatedWebhook.class).serveApplications(requireNonNull(owners)::followOpenQuestion);
        Stream.of(estate.source, estate.destination).forEach(side -> side.beforeCall = workload::interleave);
        staying.begin(link);
        destinationOwner.begin(link);
        link.observeChanges(change -> protection.compareAccess());
        VirtualTime.every(CLEANUP_INTERVAL, () -> records.checkOwnership(TopicOwnership.load(openNotes())));
        VirtualTime.every(CLEANUP_INTERVAL, () -> Stream.of(estate.source, estate.destination)
                .filter(RecordCluster::isAvailable)
                .forEach(side -> {
                    if (side.equals(estate.destination) && convoy.state().isFinal() && warnsOfOffsetsRetention()) {
                        records.excuseLaterExpiry();
                    }
                    records.checkRetention(side);
                    side.cleanUp();
                }));
    }

    private RunNotes openNotes() {
        return requireNonNull(server).get(NoteStore.class).open(server.id());
    }

    private boolean warnsOfOffsetsRetention() {
        return plan.findings().stream().anyMatch(finding -> finding.subject().equals(OffsetsRetention.KEY));
    }

    @Override
    public int weigh(Step step) {
        return step instanceof TwoClusterStep.MoveApplications ? 20 : step.waitsForOperator() ? 6 : 1;
    }

    @Override
    public int weigh(Step step, Fault fault) {
        return ClientFaults.needsBoard(fault) && !(step instanceof TwoClusterStep.MoveApplications) ? 0 : weigh(step);
    }

    @Override
    public void act(Position position) {
        Step step = position.findCurrentStep().orElse(null);
        if (step instanceof GeneralStep.Gate gate) {
            requireNonNull(owners).followGate(position, gate.question());
        } else if (step instanceof GeneralStep.Webhook call) {
            requireNonNull(owners).followGate(position, call.purpose());
        }
    }

    @Override
    public boolean isLeftToOwners(Step step, OperatorRequest request) {
        return step instanceof TwoClusterStep.MoveApplications && request.need() != OperatorRequest.Need.CONFIRMATION;
    }

    @Override
    public void assertSafe(Position position) {
        requireNonNull(owners).readRequests(position);
        if (position.currentSteps(TwoClusterStep.CopyAccess.class)
                .anyMatch(step -> step.export().isPresent())) {
            destinationOwner.applyExport(openNotes());
        }
        if (!requireNonNull(server).state().isFinal()
                && server.position()
                        .completedSteps(TwoClusterStep.LeaveSource.class)
                        .findAny()
                        .isPresent()) {
            leaveSource();
        }
        if (position.direction() == RunState.Direction.FORWARD
                && position.findCurrentStep().orElse(null) instanceof TwoClusterStep.MoveApplications) {
            owners.readBoard().forEach(records::checkProof);
        }
        hasUndoneStep = position.direction() == RunState.Direction.BACK
                && (hasUndoneStep || position.findCurrentStep().isPresent());
    }

    /** The moved topics must be as dispensable as if the source were deleted. */
    private void leaveSource() {
        if (!estate.hasLeftSource && estate.options.setup().keepsSource()) {
            estate.hasLeftSource = true;
            estate.listMovedTopics().forEach(estate.source.beforeDestruction);
            staying.checkDeparture();
        }
    }

    @Override
    public void returnClients() {
        for (Client client : estate.clients) {
            client.readOnly(List.of(estate.source));
            client.startProducers(estate.source, topic -> true);
            workload.read(client);
        }
    }

    @Override
    public boolean followRemedy(String message, SimulatedConvoy convoy) {
        boolean hasActed = new Remedies(estate, workload, convoy).follow(message);
        protection.compareAccess();
        return hasActed;
    }

    @Override
    public void checkInvariants(boolean isConvoyUp) {
        destinationOwner.copyUnlistedRights();
        destinationOwner.throwIfOverruled();
        staying.throwIfTouched();
        records.throwIfBroken();
        protection.throwIfBroken();
    }

    /** The simulated worker copies nothing during its lag, so a long lag is a stall. */
    @Override
    public boolean hasBuiltInFault() {
        return estate.options.isMirrored() && estate.options.mirrorLag().toMinutes() > 0;
    }

    @Override
    public List<String> listUnmovedClients() {
        return estate.clients.stream()
                .filter(client -> client.hasGroup()
                        && client.writes.isEmpty()
                        && client.readsFrom.contains(estate.source)
                        && !client.readsFrom.contains(estate.destination))
                .map(client -> client.name)
                .toList();
    }

    @Override
    public Stream<Harm> listHarms() {
        return estate.clients.stream().flatMap(client -> new ClientHarms(estate, client).list());
    }

    @Override
    public void checkEnd(RunState end) {
        if (end instanceof RunState.Succeeded) {
            leaveSource();
        }
        if (end instanceof RunState.RolledBack && !hasUndoneStep) {
            protection.requireUntouchedDestination();
        }
        if (end instanceof RunState.Abandoned) {
            Stream.of(estate.source, estate.destination).forEach(RecordCluster::endTransactions);
            records.checkAbandoned();
            records.throwIfBroken();
            protection.requireOtherTenant();
        } else {
            RecordCluster home = end instanceof RunState.Succeeded ? estate.destination : estate.source;
            home.endTransactions();
            estate.clients.forEach(workload::read);
            records.checkEnd(home);
            records.throwIfBroken();
            protection.checkEnd(end instanceof RunState.Succeeded);
            protection.throwIfBroken();
        }
    }

    @Override
    public Duration longestSkip() {
        return Duration.ofHours(1);
    }

    @Override
    public Duration backOff(Duration waited) {
        return waited.multipliedBy(8);
    }

    @Override
    public Map<String, NodeHealth> listRunningNodes() {
        return Stream.of(estate.source, estate.destination)
                .flatMap(side -> side.brokers.values().stream())
                .filter(Machine::isRunning)
                .collect(Collectors.toMap(broker -> broker.address, broker -> NodeHealth.HEALTHY));
    }
}
