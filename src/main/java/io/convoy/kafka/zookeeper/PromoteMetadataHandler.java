package io.convoy.kafka.zookeeper;

import io.convoy.base.SecretReference;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.NotLetInException;
import io.convoy.kafka.client.UnreachableKafkaException;
import io.convoy.kafka.zookeeper.VotePromotion.Member;
import io.convoy.kafka.zookeeper.VotePromotion.Next;
import io.convoy.plan.model.KafkaStep.PromoteMetadata;
import io.convoy.plan.model.PlannedServer;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Executes the {@link VotePromotion}, one reconfiguration per poll, once no broker needs the old servers any more. */
@Singleton
class PromoteMetadataHandler implements StatelessHandler<PromoteMetadata> {

    private static final Duration SOON = Duration.ofMillis(300);
    private static final Duration LATER = Duration.ofSeconds(5);

    private final KafkaConnections links;
    private final Reconfiguring reconfiguring;

    /** Submits one membership change to these servers as the superuser. */
    interface Reconfiguring {
        void carryOut(Next.Change change, List<Endpoint> servers, SecretReference credentials);
    }

    @Inject
    PromoteMetadataHandler(KafkaConnections links) {
        this(links, PromoteMetadataHandler::reconfigure);
    }

    PromoteMetadataHandler(KafkaConnections links, Reconfiguring reconfiguring) {
        this.links = links;
        this.reconfiguring = reconfiguring;
    }

    static void reconfigure(Next.Change change, List<Endpoint> servers, SecretReference credentials) {
        try (EnsembleAdmin admin = EnsembleAdmin.of(servers, credentials)) {
            admin.carryOut(change);
        }
    }

    @Override
    public Class<PromoteMetadata> stepType() {
        return PromoteMetadata.class;
    }

    @Override
    public Outcome advance(PromoteMetadata step, StepContext context) {
        VotePromotion course = new VotePromotion(members(step.servers()), step.settings(), members(step.leaving()));
        Next next = course.next();
        if (next instanceof Next.Change change) {
            return change(change, course, step, context.cluster());
        }
        if (next instanceof Next.Refuse refuse) {
            return new Outcome.Blocked(refuse.reason(), LATER);
        }
        return next instanceof Next.Wait wait ? Outcome.waiting(wait.reason(), SOON) : whenNobodyIsLeft(step);
    }

    private Outcome change(Next.Change change, VotePromotion course, PromoteMetadata step, Cluster cluster) {
        Optional<String> objection = new BrokersAtHome(step.brokers(), step.connect()).objection(links.to(cluster));
        if (objection.isPresent()) {
            return new Outcome.Blocked(objection.get(), LATER);
        }
        Optional<SecretReference> credentials = credentials(cluster);
        if (credentials.isEmpty()) {
            return new Outcome.Blocked(
                    "metadata.credentials in the inventory no longer names a superuser of ZooKeeper: set it again",
                    LATER);
        }
        try {
            reconfiguring.carryOut(change, doors(course), credentials.get());
        } catch (NotLetInException e) {
            return new Outcome.Blocked(String.valueOf(e.getMessage()), LATER);
        } catch (UnreachableKafkaException e) {
            return Outcome.waiting(String.valueOf(e.getMessage()), SOON);
        }
        return Outcome.waiting(
                change.leaving()
                        .map(id -> "Server " + id + " gives up its vote")
                        .orElseGet(() ->
                                "The ensemble takes over " + change.joining().orElse("")),
                SOON);
    }

    /**
     * Prefers the old servers, because the new ones may not know the superuser. A server that has lost its vote still
     * forwards requests to the leader.
     */
    private static List<Endpoint> doors(VotePromotion course) {
        List<Endpoint> old = serving(course.leaving());
        return old.isEmpty() ? serving(course.coming()) : old;
    }

    private static List<Endpoint> serving(List<Member> members) {
        return members.stream()
                .filter(Member::serves)
                .map(member -> member.server().parsedEndpoint())
                .toList();
    }

    private static Optional<SecretReference> credentials(Cluster cluster) {
        return cluster.match(cassandra -> Optional.<KafkaMetadata>empty(), KafkaCluster::metadata)
                .flatMap(KafkaMetadata::credentials);
    }

    private static List<Member> members(List<PlannedServer> servers) {
        return servers.stream()
                .map(server -> new Member(
                        server,
                        FourLetterCommands.state(server.parsedEndpoint()).condition(),
                        FourLetterCommands.membership(server.parsedEndpoint())))
                .toList();
    }

    private static Outcome whenNobodyIsLeft(PromoteMetadata step) {
        return judgeClients(step, server -> FourLetterCommands.clients(server.parsedEndpoint()));
    }

    /**
     * Blocks the step while an old server reports a client. A server that does not report its clients is named in the
     * evidence as not checked.
     */
    static Outcome judgeClients(PromoteMetadata step, Function<PlannedServer, Optional<Set<String>>> clientsOf) {
        Set<String> clients = new TreeSet<>();
        List<PlannedServer> unchecked = new ArrayList<>();
        step.leaving()
                .forEach(server ->
                        clientsOf.apply(server).ifPresentOrElse(clients::addAll, () -> unchecked.add(server)));
        if (!clients.isEmpty()) {
            return new Outcome.Blocked(
                    "Clients at " + clients + " still use " + names(step.leaving())
                            + ", which will be stopped: give them " + step.connect() + " or stop them",
                    LATER);
        }
        return Outcome.done(
                "The voters of the ensemble are " + names(step.servers())
                        + ", as each of them reports; one of them is the leader",
                names(step.leaving())
                        + (unchecked.isEmpty()
                                ? " have no vote and no client"
                                : " have no vote. Not checked: the clients of " + names(unchecked)
                                        + ", which did not answer the command cons"));
    }

    private static List<String> names(List<PlannedServer> servers) {
        return servers.stream().map(PlannedServer::endpoint).toList();
    }
}
