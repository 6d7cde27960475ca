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
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.KafkaStep.ForkMetadata;
import io.convoy.plan.model.PlannedNode;
import io.convoy.plan.model.PlannedServer;
import io.convoy.provision.NodeOrder;
import io.convoy.provision.ProvisionState;
import io.convoy.provision.Provisioner;
import io.convoy.provision.Provisioners;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Carries out {@link EnsembleFork}, one stop or start at a time, once no broker needs the other ensemble any more. */
@Singleton
class ForkMetadataHandler implements StepHandler<ForkMetadata, ForkMetadataHandler.Restarted> {

    private static final Duration SOON = Duration.ofMillis(300);
    private static final Duration LATER = Duration.ofSeconds(5);

    /** The servers, by their ids, that have left the old ensemble and were started again. */
    record Restarted(Set<Integer> servers) {}

    private final Function<Cluster, Provisioner> provisioner;
    private final KafkaConnections links;

    @Inject
    ForkMetadataHandler(Provisioners provisioners, KafkaConnections links) {
        this(provisioners::of, links);
    }

    ForkMetadataHandler(Function<Cluster, Provisioner> provisioner, KafkaConnections links) {
        this.provisioner = provisioner;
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
        Provisioner chosen = provisioner.apply(context.cluster());
        EnsembleFork course = new EnsembleFork(
                step.servers().stream()
                        .map(server -> new Member(server, running(server, chosen.look(order(step, server, context)))))
                        .toList(),
                memory.known().map(Restarted::servers).orElse(Set.of()));
        if (course.canStillWait()) {
            Optional<String> objection =
                    new BrokersAtHome(step.brokers(), step.connect()).objection(links.to(context.cluster()));
            if (objection.isPresent()) {
                return new Outcome.Blocked(objection.get(), LATER);
            }
        }
        try {
            return act(course, step, context, chosen, memory);
        } catch (UnreachableKafkaException e) {
            // Until the new ensemble has a leader, brokers answer nobody: that is no failure.
            return Outcome.waiting(String.valueOf(e.getMessage()), SOON);
        }
    }

    private Outcome act(
            EnsembleFork course,
            ForkMetadata step,
            StepContext context,
            Provisioner chosen,
            StepMemory<Restarted> memory) {
        Next next = course.next();
        if (next instanceof Next.Stop stop) {
            if (stop.catchUpFirst()) {
                MetadataTree.catchUp(stop.server().at());
            }
            chosen.stop(order(step, stop.server(), context));
            return Outcome.waiting("Stops server " + stop.server().endpoint(), SOON);
        }
        if (next instanceof Next.Start start) {
            ProvisionState state = chosen.provide(order(step, start.server(), context));
            String detail = state instanceof ProvisionState.Failed failed
                    ? failed.reason()
                    : "Starts server " + start.server().endpoint();
            memory.keep(new Restarted(course.restartedWith(start.server())));
            return Outcome.waiting(detail, SOON);
        }
        if (next instanceof Next.Refuse refuse) {
            return new Outcome.Blocked(refuse.reason(), LATER);
        }
        return next instanceof Next.Wait wait
                ? Outcome.waiting(wait.reason(), SOON)
                : whenBrokersAreBack(step, links.to(context.cluster()));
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

    private static Running running(PlannedServer server, ProvisionState state) {
        if (state instanceof ProvisionState.Stopped || state instanceof ProvisionState.Absent) {
            return Running.STOPPED;
        }
        return switch (FourLetterCommands.state(server.at()).condition()) {
            case OBSERVER -> Running.OBSERVES;
            case LEADER, FOLLOWER -> Running.VOTES;
            case SILENT, LOOKING, STANDALONE -> Running.LOOKS;
        };
    }

    private static NodeOrder order(ForkMetadata step, PlannedServer server, StepContext context) {
        PlannedNode node = new PlannedNode(
                server.node(),
                step.datacenter(),
                Optional.of(server.at().host()),
                Optional.empty(),
                Optional.of(server.id()));
        return NodeOrder.of(
                context.cluster(),
                new ProvisionNodes(
                        step.datacenter(), MetadataServers.SOFTWARE, step.version(), List.of(node), step.settings()),
                node);
    }
}
