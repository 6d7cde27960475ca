package io.convoy.engine.kafka.zookeeper;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.zookeeper.EnsembleFork.ForkAction;
import io.convoy.engine.kafka.zookeeper.EnsembleFork.ForkServer;
import io.convoy.engine.kafka.zookeeper.EnsembleFork.ForkState;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.KafkaStep.ForkMetadata;
import io.convoy.migration.plan.model.PlannedServer;
import io.convoy.migration.provision.PortProbe;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.ProvisionerSelector;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Splits the new ZooKeeper servers, which observe the old ensemble, off into a separate ensemble. It begins once no
 * broker needs the old ensemble, and each poll stops or starts one server as {@link EnsembleFork} decides.
 *
 * <p>The split is called a fork. The anchor is the one new server that keeps serving the brokers while the others
 * restart with the new configuration; it is restarted last, to complete their quorum. An order ({@code ForkOrders})
 * specifies one server to the {@code Provisioner}, which either stops and starts it or returns an instruction for the
 * operator.
 */
@Singleton
class ForkMetadataHandler implements StepHandler<ForkMetadata, ForkMetadataHandler.ForkProgress> {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(5);

    /**
     * How long the servers may be without a leader before the operator is alerted. An election takes about a second,
     * but loading a large snapshot takes longer.
     */
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(30);

    /**
     * The state that is stored between polls while the new ZooKeeper servers are restarted as a separate ensemble.
     *
     * @param servers the ids of the servers whose start with the new configuration has been requested
     * @param restarting the id of the last server that still serves the brokers, set when the operator is asked to
     *     restart it. It is stored because the whole restart may happen unobserved between two polls.
     * @param electingSince the time since which the running servers have had no leader
     * @param isAnchorEmpty whether the anchor was absent, and has not served requests since
     */
    record ForkProgress(
            Set<Integer> servers,
            Optional<Integer> restarting,
            Optional<Instant> electingSince,
            Optional<Boolean> isAnchorEmpty) {

        private static final ForkProgress NONE =
                new ForkProgress(Set.of(), Optional.empty(), Optional.empty(), Optional.empty());

        private ForkProgress withRestarted(PlannedServer server) {
            Set<Integer> restartedIds = new TreeSet<>(servers);
            restartedIds.add(server.id());
            return new ForkProgress(restartedIds, restarting, electingSince, isAnchorEmpty);
        }

        private ForkProgress withElectingSince(Optional<Instant> electionStart) {
            return new ForkProgress(servers, restarting, electionStart, isAnchorEmpty);
        }

        private ForkProgress withAnchor(ProvisionState provisioned, ForkState running) {
            boolean isFilled = running == ForkState.OBSERVES || running == ForkState.VOTES;
            return new ForkProgress(
                    servers,
                    restarting,
                    electingSince,
                    provisioned instanceof ProvisionState.Absent
                            ? Optional.of(true)
                            : isAnchorEmpty.filter(empty -> !isFilled));
        }
    }

    private final Function<Cluster, Provisioner> provisioners;
    private final KafkaConnections connections;
    private final PortProbe ports;

    @Inject
    ForkMetadataHandler(ProvisionerSelector provisioners, KafkaConnections connections, PortProbe ports) {
        this(provisioners::provisionerFor, connections, ports);
    }

    ForkMetadataHandler(Function<Cluster, Provisioner> provisioners, KafkaConnections connections, PortProbe ports) {
        this.provisioners = provisioners;
        this.connections = connections;
        this.ports = ports;
    }

    @Override
    public Outcome advance(ForkMetadata step, StepContext context, StepMemory<ForkProgress> memory) {
        Provisioner provisioner = provisioners.apply(context.cluster());
        ForkProgress progress = memory.get().orElse(ForkProgress.NONE);
        FourLetterCommands commands = ZooKeeperAccess.of(context.cluster()).commands();
        List<ForkServer> members = new ArrayList<>();
        for (PlannedServer server : step.servers()) {
            ProvisionState state = provisioner.readState(ForkOrders.buildOrder(context.cluster(), step, server));
            ForkServer member = new ForkServer(
                    server,
                    readForkState(
                            commands, step, server, state, progress.servers().contains(server.id())));
            if (members.isEmpty()) {
                progress = progress.withAnchor(state, member.state());
                member = progress.isAnchorEmpty().orElse(false) ? new ForkServer(server, ForkState.EMPTY) : member;
            }
            members.add(member);
            if (progress.restarting().equals(Optional.of(server.id())) && !member.hasState(ForkState.OBSERVES)) {
                progress = progress.withRestarted(server);
            }
        }
        EnsembleFork fork = new EnsembleFork(members, progress.servers());
        if (fork.isAnchorObserving()) {
            Optional<String> blocker = new BrokersOnNewEnsemble(step.brokers(), step.connect())
                    .findBlocker(connections.getCluster(context.cluster()));
            if (blocker.isPresent()) {
                return new Outcome.Blocked(KafkaCode.ENSEMBLE_CHANGE_BLOCKED, blocker.get(), BLOCKED_POLL_INTERVAL);
            }
        }
        ForkAction nextAction = fork.nextAction();
        memory.set(progress.withElectingSince(
                nextAction instanceof ForkAction.AwaitLeader
                        ? progress.electingSince().or(() -> Optional.of(context.now()))
                        : Optional.empty()));
        Optional<Outcome> doubt =
                provisioner.probesOnlyPorts() ? checkStops(fork, nextAction, context) : Optional.empty();
        if (doubt.isPresent()) {
            return doubt.get();
        }
        try {
            return executeAction(nextAction, step, context, provisioner, memory);
        } catch (UnreachableKafkaException e) {
            // Brokers can be unresponsive until the new ZooKeeper ensemble has a leader, so wait instead of failing.
            return Outcome.waiting(String.valueOf(e.getMessage()), POLL_INTERVAL);
        }
    }

    /**
     * Once the anchor has stopped on request, waiting would leave the brokers without ZooKeeper. Without a request, it may only be cut off
     * from Convoy, and still serve them.
     */
    private Optional<Outcome> checkStops(EnsembleFork fork, ForkAction nextAction, StepContext context) {
        StoppedServerCheck stops = new StoppedServerCheck(ports, context);
        PlannedServer anchor = fork.anchor().server();
        boolean hasAnchorVanished = fork.listStoppedObservers().contains(anchor) && !stops.isStopRequested(anchor);
        Optional<Outcome> doubt = fork.isAnchorObserving() || hasAnchorVanished
                ? stops.check(fork.listStoppedObservers())
                : Optional.empty();
        if (nextAction instanceof ForkAction.Stop stop) {
            stops.recordStopRequest(stop.server());
            return Optional.empty();
        }
        if (nextAction instanceof ForkAction.StopAnchor && doubt.isEmpty()) {
            stops.recordStopRequest(anchor);
        }
        return nextAction instanceof ForkAction.Refuse && hasAnchorVanished ? Optional.empty() : doubt;
    }

    private Outcome executeAction(
            ForkAction nextAction,
            ForkMetadata step,
            StepContext context,
            Provisioner provisioner,
            StepMemory<ForkProgress> memory) {
        ForkInstructions instructions = new ForkInstructions(step, context);
        ForkProgress progress = memory.get().orElseThrow();
        if (nextAction instanceof ForkAction.Stop stop) {
            ProvisionState state = provisioner.stop(ForkOrders.buildOrder(context.cluster(), step, stop.server()));
            return state instanceof ProvisionState.ActionRequired action
                    ? instructions.askToStop(stop.server(), action.instruction())
                    : toOutcome("Stopping", stop.server(), state);
        }
        if (nextAction instanceof ForkAction.StopAnchor stop) {
            ZnodeClient.catchUp(
                    ZooKeeperAccess.of(context.cluster()), stop.server().parsedEndpoint());
            ProvisionState state = provisioner.stop(ForkOrders.buildOrder(context.cluster(), step, stop.server()));
            if (state instanceof ProvisionState.ActionRequired) {
                memory.set(new ForkProgress(
                        progress.servers(), Optional.of(stop.server().id()), Optional.empty(), Optional.empty()));
                return instructions.askToRestartAnchor(stop.server());
            }
            return toOutcome("Stopping", stop.server(), state);
        }
        if (nextAction instanceof ForkAction.Start start) {
            ProvisionState state =
                    provisioner.reconfigure(ForkOrders.buildOrder(context.cluster(), step, start.server()));
            memory.set(progress.withRestarted(start.server()));
            return state instanceof ProvisionState.ActionRequired action
                    ? instructions.askToStart(start.server(), action.instruction())
                    : toOutcome("Starting", start.server(), state);
        }
        if (nextAction instanceof ForkAction.Correct correct) {
            return instructions.askToFixConfiguration(correct.servers());
        }
        if (nextAction instanceof ForkAction.AwaitLeader election) {
            Duration electionTime = Duration.between(progress.electingSince().orElseThrow(), context.now());
            return electionTime.compareTo(ELECTION_TIMEOUT) < 0
                    ? Outcome.waiting("Waiting for the new servers to find their leader", POLL_INTERVAL)
                    : instructions.reportNoLeader(election.servers(), ELECTION_TIMEOUT);
        }
        return nextAction instanceof ForkAction.Refuse refuse
                ? new Outcome.Blocked(KafkaCode.ENSEMBLE_CHANGE_BLOCKED, refuse.reason(), BLOCKED_POLL_INTERVAL)
                : awaitBrokers(step, connections.getCluster(context.cluster()));
    }

    private static Outcome toOutcome(String action, PlannedServer server, ProvisionState state) {
        String description = action + " ZooKeeper server " + server.endpoint();
        return state instanceof ProvisionState.Failed failed
                ? new Outcome.Blocked(
                        KafkaCode.ENSEMBLE_CHANGE_BLOCKED,
                        description + " failed: " + failed.reason(),
                        BLOCKED_POLL_INTERVAL)
                : Outcome.waiting(description, POLL_INTERVAL);
    }

    private static Outcome awaitBrokers(ForkMetadata step, LiveCluster liveCluster) {
        List<Integer> liveBrokerIds = liveCluster.readLiveBrokers().ids();
        List<Integer> missingBrokers = step.brokers().stream()
                .filter(id -> !liveBrokerIds.contains(id))
                .toList();
        return missingBrokers.isEmpty()
                ? Outcome.done(
                        "The ZooKeeper servers "
                                + step.servers().stream()
                                        .map(PlannedServer::endpoint)
                                        .toList()
                                + " are a separate ensemble",
                        "All brokers " + step.brokers() + " are registered there")
                : Outcome.waiting("Brokers " + missingBrokers + " have not come back yet", POLL_INTERVAL);
    }

    /**
     * Determines a new ZooKeeper server's state. A server whose start was requested counts as stopped until it answers.
     * Otherwise, the last server that still serves the brokers could be restarted before enough others are up to form a
     * quorum with it.
     */
    private static ForkState readForkState(
            FourLetterCommands commands,
            ForkMetadata step,
            PlannedServer server,
            ProvisionState state,
            boolean isRestarted) {
        if (state instanceof ProvisionState.Stopped || state instanceof ProvisionState.Absent) {
            return ForkState.STOPPED;
        }
        return switch (commands.readState(server.parsedEndpoint()).mode()) {
            case OBSERVER -> ForkState.OBSERVES;
            case LEADER, FOLLOWER ->
                hasOtherMembers(commands, step, server) ? ForkState.MISCONFIGURED : ForkState.VOTES;
            case STANDALONE -> ForkState.MISCONFIGURED;
            case SILENT -> isRestarted ? ForkState.STOPPED : ForkState.LOOKS;
            case LOOKING -> ForkState.LOOKS;
        };
    }

    /**
     * Returns whether the server reports an ensemble whose members are not exactly the new servers. The result is false
     * if the server does not report its members. Missing a wrong membership here is safe, because {@link CleanMetadataHandler} proves the separation before it deletes any znodes.
     */
    private static boolean hasOtherMembers(FourLetterCommands commands, ForkMetadata step, PlannedServer server) {
        Set<Integer> members =
                commands.readMembership(server.parsedEndpoint()).servers().keySet();
        return !members.isEmpty()
                && !members.equals(
                        step.servers().stream().map(PlannedServer::id).collect(Collectors.toSet()));
    }
}
