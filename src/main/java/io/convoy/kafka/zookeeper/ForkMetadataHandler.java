package io.convoy.kafka.zookeeper;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.inventory.model.Cluster;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.client.UnreachableKafkaException;
import io.convoy.kafka.zookeeper.EnsembleFork.Member;
import io.convoy.kafka.zookeeper.EnsembleFork.Next;
import io.convoy.kafka.zookeeper.EnsembleFork.Running;
import io.convoy.plan.model.KafkaStep.ForkMetadata;
import io.convoy.plan.model.PlannedServer;
import io.convoy.provision.ProvisionState;
import io.convoy.provision.Provisioner;
import io.convoy.provision.ProvisionerSelector;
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

/** Executes the {@link EnsembleFork}, one stop or start per poll, once no broker needs the old ensemble any more. */
@Singleton
class ForkMetadataHandler implements StepHandler<ForkMetadata, ForkMetadataHandler.Restarted> {

    private static final Duration SOON = Duration.ofMillis(300);
    private static final Duration LATER = Duration.ofSeconds(5);

    /** An election takes about a second, and loading a large snapshot takes longer. */
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(30);

    /**
     * The step memory of the fork.
     *
     * @param servers the ids of the servers that have been ordered to start with the new configuration
     * @param restarting the id of the anchor once the operator has been asked to restart it, which may happen entirely
     *     between two polls
     * @param electingSince the time since which the running servers have had no leader
     */
    record Restarted(Set<Integer> servers, Optional<Integer> restarting, Optional<Instant> electingSince) {

        private static final Restarted NONE = new Restarted(Set.of(), Optional.empty(), Optional.empty());

        private Restarted with(PlannedServer server) {
            Set<Integer> all = new TreeSet<>(servers);
            all.add(server.id());
            return new Restarted(all, restarting, electingSince);
        }

        private Restarted withElectingSince(Optional<Instant> since) {
            return new Restarted(servers, restarting, since);
        }
    }

    private final Function<Cluster, Provisioner> provisioners;
    private final KafkaConnections links;

    @Inject
    ForkMetadataHandler(ProvisionerSelector provisioners, KafkaConnections links) {
        this(provisioners::provisionerFor, links);
    }

    ForkMetadataHandler(Function<Cluster, Provisioner> provisioners, KafkaConnections links) {
        this.provisioners = provisioners;
        this.links = links;
    }

    @Override
    public Class<ForkMetadata> stepType() {
        return ForkMetadata.class;
    }

    @Override
    public Class<Restarted> memoryType() {
        return Restarted.class;
    }

    @Override
    public Outcome advance(ForkMetadata step, StepContext context, StepMemory<Restarted> memory) {
        Provisioner provisioner = provisioners.apply(context.cluster());
        Restarted known = memory.get().orElse(Restarted.NONE);
        List<Member> members = new ArrayList<>();
        for (PlannedServer server : step.servers()) {
            ProvisionState state = provisioner.look(ForkOrders.orderOf(context.cluster(), step, server));
            Member member = new Member(
                    server, observe(step, server, state, known.servers().contains(server.id())));
            members.add(member);
            if (known.restarting().equals(Optional.of(server.id())) && !member.is(Running.OBSERVES)) {
                known = known.with(server);
            }
        }
        EnsembleFork fork = new EnsembleFork(members, known.servers());
        if (fork.canStillWait()) {
            Optional<String> objection =
                    new BrokersAtHome(step.brokers(), step.connect()).objection(links.to(context.cluster()));
            if (objection.isPresent()) {
                return new Outcome.Blocked(objection.get(), LATER);
            }
        }
        Next next = fork.next();
        memory.set(known.withElectingSince(
                next instanceof Next.AwaitLeader
                        ? known.electingSince().or(() -> Optional.of(context.now()))
                        : Optional.empty()));
        try {
            return act(next, step, context, provisioner, memory);
        } catch (UnreachableKafkaException e) {
            // Brokers may not answer until the new ensemble has a leader, so this is not a failure.
            return Outcome.waiting(String.valueOf(e.getMessage()), SOON);
        }
    }

    private Outcome act(
            Next next, ForkMetadata step, StepContext context, Provisioner provisioner, StepMemory<Restarted> memory) {
        ForkInstructions instructions = new ForkInstructions(step, context);
        Restarted known = memory.get().orElseThrow();
        if (next instanceof Next.Stop stop) {
            ProvisionState state = provisioner.stop(ForkOrders.orderOf(context.cluster(), step, stop.server()));
            return state instanceof ProvisionState.ActionRequired action
                    ? instructions.stop(stop.server(), action.instruction())
                    : report("Stopping", stop.server(), state);
        }
        if (next instanceof Next.StopAnchor stop) {
            MetadataTree.catchUp(stop.server().parsedEndpoint());
            ProvisionState state = provisioner.stop(ForkOrders.orderOf(context.cluster(), step, stop.server()));
            if (state instanceof ProvisionState.ActionRequired) {
                memory.set(
                        new Restarted(known.servers(), Optional.of(stop.server().id()), Optional.empty()));
                return instructions.restartAnchor(stop.server());
            }
            return report("Stopping", stop.server(), state);
        }
        if (next instanceof Next.Start start) {
            ProvisionState state = provisioner.reconfigure(ForkOrders.orderOf(context.cluster(), step, start.server()));
            memory.set(known.with(start.server()));
            return state instanceof ProvisionState.ActionRequired action
                    ? instructions.start(start.server(), action.instruction())
                    : report("Starting", start.server(), state);
        }
        if (next instanceof Next.Correct correct) {
            return instructions.correct(correct.servers());
        }
        if (next instanceof Next.AwaitLeader election) {
            Duration waited = Duration.between(known.electingSince().orElseThrow(), context.now());
            return waited.compareTo(ELECTION_TIMEOUT) < 0
                    ? Outcome.waiting("Waiting for the new servers to find their leader", SOON)
                    : instructions.noLeader(election.servers(), ELECTION_TIMEOUT);
        }
        return next instanceof Next.Refuse refuse
                ? new Outcome.Blocked(refuse.reason(), LATER)
                : whenBrokersAreBack(step, links.to(context.cluster()));
    }

    private static Outcome report(String action, PlannedServer server, ProvisionState state) {
        String doing = action + " ZooKeeper server " + server.endpoint();
        return state instanceof ProvisionState.Failed failed
                ? new Outcome.Blocked(doing + " failed: " + failed.reason(), LATER)
                : Outcome.waiting(doing, SOON);
    }

    private static Outcome whenBrokersAreBack(ForkMetadata step, LiveCluster live) {
        List<Integer> alive = live.brokers().ids();
        List<Integer> missing =
                step.brokers().stream().filter(id -> !alive.contains(id)).toList();
        return missing.isEmpty()
                ? Outcome.done(
                        "The ZooKeeper servers "
                                + step.servers().stream()
                                        .map(PlannedServer::endpoint)
                                        .toList()
                                + " are a separate ensemble",
                        "All brokers " + step.brokers() + " are registered there")
                : Outcome.waiting("Brokers " + missing + " have not come back yet", SOON);
    }

    /**
     * Determines a server's state. A server whose start was ordered counts as stopped until it answers, so that the
     * anchor is not stopped too early.
     */
    private static Running observe(ForkMetadata step, PlannedServer server, ProvisionState state, boolean isRestarted) {
        if (state instanceof ProvisionState.Stopped || state instanceof ProvisionState.Absent) {
            return Running.STOPPED;
        }
        return switch (FourLetterCommands.state(server.parsedEndpoint()).condition()) {
            case OBSERVER -> Running.OBSERVES;
            case LEADER, FOLLOWER -> hasOtherMembers(step, server) ? Running.MISCONFIGURED : Running.VOTES;
            case STANDALONE -> Running.MISCONFIGURED;
            case SILENT -> isRestarted ? Running.STOPPED : Running.LOOKS;
            case LOOKING -> Running.LOOKS;
        };
    }

    /**
     * Returns whether the server reports members other than the new servers. Returns false if it does not answer {@code
     * conf}; the next step then refuses to delete anything.
     */
    private static boolean hasOtherMembers(ForkMetadata step, PlannedServer server) {
        Set<Integer> members =
                FourLetterCommands.membership(server.parsedEndpoint()).servers().keySet();
        return !members.isEmpty()
                && !members.equals(
                        step.servers().stream().map(PlannedServer::id).collect(Collectors.toSet()));
    }
}
