package io.convoy.engine.kafka.zookeeper;

import io.convoy.engine.kafka.connection.KafkaAccessException;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.zookeeper.VotePromotion.ObservedServer;
import io.convoy.engine.kafka.zookeeper.VotePromotion.PromotionAction;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.PromoteMetadata;
import io.convoy.migration.plan.model.PlannedServer;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Moves the votes of a ZooKeeper ensemble from the old servers to the new ones. It begins once no broker needs the old
 * servers, and each poll makes one dynamic reconfiguration as {@link VotePromotion} decides.
 *
 * <p>{@code step.servers()} are the new servers, {@code step.leaving()} are the old ones, and {@code step.connect()} is
 * the {@code zookeeper.connect} that every broker must use by now.
 */
@Singleton
class PromoteMetadataHandler implements StatelessHandler<PromoteMetadata> {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(300);
    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(5);

    private final KafkaConnections connections;
    private final Reconfigurer reconfigurer;

    /** Submits one membership change to these servers as the superuser. */
    interface Reconfigurer {
        void applyChange(PromotionAction.Change change, List<Endpoint> servers, ZooKeeperAccess access);
    }

    @Inject
    PromoteMetadataHandler(KafkaConnections connections) {
        this(connections, PromoteMetadataHandler::reconfigureAsSuperuser);
    }

    PromoteMetadataHandler(KafkaConnections connections, Reconfigurer reconfigurer) {
        this.connections = connections;
        this.reconfigurer = reconfigurer;
    }

    static void reconfigureAsSuperuser(PromotionAction.Change change, List<Endpoint> servers, ZooKeeperAccess access) {
        try (EnsembleAdmin admin = EnsembleAdmin.connect(access, servers)) {
            admin.reconfigure(change);
        }
    }

    @Override
    public Outcome advance(PromoteMetadata step, StepContext context) {
        FourLetterCommands commands = ZooKeeperAccess.of(context.cluster()).commands();
        VotePromotion promotion = new VotePromotion(
                readMembers(commands, step.servers()), step.settings(), readMembers(commands, step.leaving()));
        PromotionAction action = promotion.nextAction();
        if (action instanceof PromotionAction.Change change) {
            return applyChangeIfSafe(change, promotion, step, context.cluster());
        }
        if (action instanceof PromotionAction.Refuse refuse) {
            return new Outcome.Blocked(KafkaCode.ENSEMBLE_CHANGE_BLOCKED, refuse.reason(), BLOCKED_POLL_INTERVAL);
        }
        return action instanceof PromotionAction.Wait wait
                ? Outcome.waiting(wait.reason(), POLL_INTERVAL)
                : checkRemainingClients(step, server -> commands.readClientAddresses(server.parsedEndpoint()));
    }

    private Outcome applyChangeIfSafe(
            PromotionAction.Change change, VotePromotion promotion, PromoteMetadata step, Cluster cluster) {
        Optional<String> blocker =
                new BrokersOnNewEnsemble(step.brokers(), step.connect()).findBlocker(connections.getCluster(cluster));
        if (blocker.isPresent()) {
            return new Outcome.Blocked(KafkaCode.ENSEMBLE_CHANGE_BLOCKED, blocker.get(), BLOCKED_POLL_INTERVAL);
        }
        ZooKeeperAccess access = ZooKeeperAccess.of(cluster);
        if (access.credentials().isEmpty()) {
            return new Outcome.Blocked(
                    KafkaCode.RIGHTS_MISSING,
                    "metadata.credentials in the inventory no longer names a superuser of ZooKeeper: set it again",
                    BLOCKED_POLL_INTERVAL);
        }
        try {
            reconfigurer.applyChange(change, chooseContactServers(promotion), access);
        } catch (KafkaAccessException e) {
            return new Outcome.Blocked(
                    KafkaCode.ENSEMBLE_CHANGE_BLOCKED, String.valueOf(e.getMessage()), BLOCKED_POLL_INTERVAL);
        } catch (UnreachableKafkaException e) {
            return Outcome.waiting(String.valueOf(e.getMessage()), POLL_INTERVAL);
        }
        return Outcome.waiting(
                change.leaving()
                        .map(id -> "Server " + id + " gives up its vote")
                        .orElseGet(() ->
                                "The ensemble takes over " + change.joining().orElse("")),
                POLL_INTERVAL);
    }

    /**
     * Returns the ZooKeeper servers to which the reconfiguration request is sent. The old servers are preferred,
     * because the new ones may not have the superuser configured. An old server that has lost its vote still forwards
     * requests to the leader.
     */
    private static List<Endpoint> chooseContactServers(VotePromotion promotion) {
        List<Endpoint> oldEndpoints = listServingEndpoints(promotion.oldServers());
        return oldEndpoints.isEmpty() ? listServingEndpoints(promotion.newServers()) : oldEndpoints;
    }

    private static List<Endpoint> listServingEndpoints(List<ObservedServer> members) {
        return members.stream()
                .filter(ObservedServer::isServing)
                .map(member -> member.server().parsedEndpoint())
                .toList();
    }

    private static List<ObservedServer> readMembers(FourLetterCommands commands, List<PlannedServer> servers) {
        return servers.stream()
                .map(server -> new ObservedServer(
                        server,
                        commands.readState(server.parsedEndpoint()).mode(),
                        commands.readMembership(server.parsedEndpoint())))
                .toList();
    }

    /**
     * Blocks the step while clients are connected to an old ZooKeeper server, and otherwise completes it. A server
     * whose clients cannot be listed does not block the step; the run's report names it as not checked.
     */
    static Outcome checkRemainingClients(
            PromoteMetadata step, Function<PlannedServer, Optional<Set<String>>> clientsOf) {
        Set<String> clients = new TreeSet<>();
        List<PlannedServer> uncheckedServers = new ArrayList<>();
        step.leaving()
                .forEach(server ->
                        clientsOf.apply(server).ifPresentOrElse(clients::addAll, () -> uncheckedServers.add(server)));
        if (!clients.isEmpty()) {
            return new Outcome.Blocked(
                    RunCode.CLIENTS_REMAIN,
                    "Clients at " + clients + " still use " + listEndpoints(step.leaving())
                            + ", which will be stopped: give them " + step.connect() + " or stop them",
                    BLOCKED_POLL_INTERVAL);
        }
        return Outcome.done(
                "The voters of the ensemble are " + listEndpoints(step.servers())
                        + ", as each of them reports; one of them is the leader",
                listEndpoints(step.leaving())
                        + (uncheckedServers.isEmpty()
                                ? " have no vote and no client"
                                : " have no vote. Not checked: the clients of " + listEndpoints(uncheckedServers)
                                        + ", which did not answer the command cons"));
    }

    private static List<String> listEndpoints(List<PlannedServer> servers) {
        return servers.stream().map(PlannedServer::endpoint).toList();
    }
}
