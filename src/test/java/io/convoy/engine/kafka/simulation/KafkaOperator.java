package io.convoy.engine.kafka.simulation;

import static io.convoy.simulation.SimulatedConvoy.OPERATOR;

import io.convoy.engine.kafka.zookeeper.ForkOrders;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.runner.RunOverrides;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.AbandonedMoves;
import io.convoy.migration.network.LostNodeService;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.ProvisionerSelector;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.Trace;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.ResetRequest;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;

/** What people do on a shared cluster: the remedies that Convoy names, and their response to lost machines and failing clients. */
record KafkaOperator(VirtualKafka kafka, RandomClients clients, TopicOwners owners, SimulatedConvoy convoy) {

    private static final Pattern CLIENT_OBJECTION = Pattern.compile("client:[\\w=()-]+");
    private static final Duration TIME_TO_NOTICE = Duration.ofMinutes(30);
    private static final Duration TIME_TO_REPLACE = Duration.ofHours(2);
    private static final int REPLACEMENT_ID_OFFSET = 100;

    void restartClients(boolean withNewBootstrapServers) {
        restartClients(clients.all, withNewBootstrapServers);
    }

    void restartClients(List<RandomClient> restarted, boolean withNewBootstrapServers) {
        kafka.advance();
        for (RandomClient client : restarted) {
            client.hasNewBootstrapServers = withNewBootstrapServers;
            clients.restart(client);
            // A client that cannot start is corrected at once.
            client.reachesNewBrokers |= withNewBootstrapServers;
        }
    }

    void noticeFailingClients() {
        clients.all.stream()
                .filter(client -> client.cutOffSince
                        .filter(since -> VirtualTime.since(since).compareTo(TIME_TO_NOTICE) > 0)
                        .isPresent())
                .forEach(this::openFirewall);
    }

    /** Continues a run that has rightly stopped for a client. A false alarm is left to the person on call. */
    void correctNamedClients() {
        if (convoy.state() instanceof RunState.NeedsAttention stop
                && stop.reason().contains("stopped advancing")) {
            clients.all.stream()
                    .filter(client -> !client.reachesNewBrokers && stop.reason().contains(client.topic))
                    .forEach(client -> {
                        openFirewall(client);
                        VirtualTime.after(
                                Duration.ZERO,
                                () -> convoy.submit(
                                        () -> convoy.get(RunService.class).retry(convoy.id(), OPERATOR)));
                    });
        }
    }

    private void openFirewall(RandomClient client) {
        record("opens the firewall for " + client.name);
        client.reachesNewBrokers = true;
    }

    boolean followRemedy(String message) {
        if (message.contains("grant it the ACLs") && !kafka.hiddenTopics.isEmpty()) {
            record("lets Convoy see " + kafka.hiddenTopics);
            kafka.hiddenTopics.clear();
        } else if (message.contains("no original in the old ensemble")
                && kafka.metadata instanceof VirtualZooKeeper zooKeeper) {
            record("deletes the stray znode");
            zooKeeper.removeStrayClient();
        } else if (message.contains("Check their bootstrap.servers, then waive them")) {
            Set<String> names = waiveClients(message);
            clients.all.stream()
                    .filter(client -> (names.contains("client:" + client.name)
                                    || names.contains("client:producer-id=" + clients.getProducerId(client)))
                            && !client.hasNewBootstrapServers)
                    .forEach(client -> {
                        client.hasNewBootstrapServers = true;
                        clients.restart(client);
                    });

        } else if (message.contains("replace a lost one under the same node.id")) {
            return restoreVoterId();
        } else if (message.contains("remove them from the quorum")) {
            return removeLostVoters();
        } else {
            return resetThrottles(new ResetRequest(message));
        }
        return true;
    }

    Set<String> waiveClients(String message) {
        Set<String> names = CLIENT_OBJECTION
                .matcher(message)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
        record("waives " + names);
        convoy.submit(() -> convoy.get(RunOverrides.class).waiveObjections(convoy.id(), names, "checked", OPERATOR));
        return names;
    }

    private void startAnchor() {
        Provisioner provisioner = convoy.get(ProvisionerSelector.class).provisionerFor(convoy.entry());
        convoy.get(AbandonedMoves.class)
                .find(convoy.entry().name())
                .orElseThrow()
                .findSteps(KafkaStep.ForkMetadata.class)
                .map(fork -> ForkOrders.buildOrder(
                        convoy.entry(), fork, fork.servers().get(0)))
                .filter(order -> provisioner.readState(order) instanceof ProvisionState.Stopped)
                .forEach(order -> convoy.submit(() -> provisioner.reconfigure(order)));
    }

    /** Follows a finding of the plan after an abandoned run. */
    void followFinding(Finding finding) {
        if (finding.remedy().contains("to the side of its leader")) {
            kafka.listPartitions()
                    .filter(partition -> finding.message().contains(partition.id.toString())
                            && !partition.isBeingReassigned()
                            && kafka.live.contains(partition.leader))
                    .forEach(this::gatherAtLeader);
        } else if (finding.remedy().contains("with its data and the same list of servers")) {
            startAnchor();
        } else if (finding.remedy().contains("Give every client the new bootstrap.servers")) {
            restartClients(true);
        } else if (finding.severity() == Finding.Severity.BLOCKER
                && !followRemedy(finding.remedy())
                && finding.remedy().startsWith("Start them again")) {
            kafka.change(() -> kafka.network.machines.values().forEach(machine -> machine.isEnabled = true));
        }
    }

    private void gatherAtLeader(VirtualPartition partition) {
        List<Integer> replicas = Stream.of(List.of(partition.leader), partition.replicas, kafka.live)
                .flatMap(Collection::stream)
                .distinct()
                .filter(id -> kafka.live.contains(id) && kafka.isNew(id) == kafka.isNew(partition.leader))
                .limit(partition.factor)
                .toList();
        if (replicas.size() == partition.factor) {
            owners.request(() -> kafka.reassign(partition, replicas, true));
        }
    }

    /** Replaces a voter's successor that has another id, if the cluster can spare its replicas. */
    private boolean restoreVoterId() {
        for (int id : kafka.quorum.voters.keySet()) {
            Machine successor = kafka.brokers.get(id + REPLACEMENT_ID_OFFSET);
            if (successor != null
                    && kafka.listPartitionsOn(successor.id)
                            .noneMatch(partition -> partition.inSync.equals(Set.of(successor.id)))) {
                kafka.deleteMachine(successor);
                // Convoy unregisters only the brokers that an approved plan names.
                if (convoy.position().allSteps(KafkaStep.MovePartitions.class).noneMatch(move -> move.source()
                                .contains(successor.id))
                        && kafka.listPartitionsOn(successor.id).findAny().isEmpty()) {
                    kafka.registered.remove(successor.id);
                }
                startSuccessor(successor, id);
                return true;
            }
        }
        return false;
    }

    /** Removes the voters that have a successor with another id, which gets the vote instead. */
    private boolean removeLostVoters() {
        List<Integer> replaced = kafka.quorum.lostVoters.stream()
                .filter(id -> kafka.isResponding(id + REPLACEMENT_ID_OFFSET))
                .toList();
        replaced.forEach(id -> owners.request(() -> kafka.change(() -> {
            kafka.quorum.addVoter(id + REPLACEMENT_ID_OFFSET);
            kafka.quorum.removeVoter(id);
            record("removes controller " + id + " from the quorum");
        })));
        return !replaced.isEmpty();
    }

    private boolean resetThrottles(ResetRequest request) {
        boolean hasReset = false;
        for (Map.Entry<ConfigResource, Map<String, String>> settings : kafka.dynamicSettings.entrySet()) {
            String place = settings.getKey().type().name().toLowerCase(Locale.ROOT) + " "
                    + settings.getKey().name();
            hasReset |= request.covers("replication throttles", place)
                    && settings.getValue().keySet().removeIf(key -> key.contains(".replication.throttled."));
        }
        if (hasReset) {
            record("resets throttles");
        }
        return hasReset;
    }

    /** Marks the join of the brokers or the move of the partitions as done, although it is not. No loss is accepted. */
    void skipStep() {
        Position position = convoy.position();
        if (position.findCurrentStep()
                .filter(step -> step instanceof KafkaStep.MovePartitions || step instanceof KafkaStep.JoinBrokers)
                .isPresent()) {
            convoy.submit(() -> convoy.get(RunOverrides.class)
                    .overrideStep(
                            convoy.id(),
                            position.plan().steps().get(position.step()).id(),
                            Set.of(),
                            "impatient",
                            OPERATOR));
        }
    }

    /** A lost broker is replaced later, unless the run has made it unnecessary by then. */
    void declareLost(Machine dead) {
        record("declares " + dead + " lost");
        convoy.submit(() -> convoy.get(LostNodeService.class).recordLoss(convoy.id(), dead.address, "gone", OPERATOR));
        VirtualTime.after(TIME_TO_REPLACE, () -> replace(dead, false));
    }

    void replace(Machine dead, boolean keepsId) {
        if ((convoy.state().isFinal() && !(convoy.state() instanceof RunState.Abandoned))
                || kafka.network.machines.containsKey(dead.address)
                || kafka.network.pendingOrders.containsKey(dead.address)) {
            return;
        }
        boolean isLeaving = dead.isNew == (convoy.position().direction() == RunState.Direction.BACK);
        boolean isInUse =
                dead.isBroker() ? kafka.listPartitionsOn(dead.id).findAny().isPresent() : kafka.metadata.isVoter(dead);
        if (isLeaving && !isInUse) {
            VirtualTime.after(TIME_TO_REPLACE, () -> replace(dead, keepsId));
            return;
        }
        startSuccessor(dead, keepsId ? dead.id : dead.id + REPLACEMENT_ID_OFFSET);
    }

    private void startSuccessor(Machine dead, int id) {
        Machine successor = new Machine(id, dead.address, dead.isNew, dead.settings);
        Stream.of("node.id", "broker.id").forEach(key -> successor.settings.replace(key, String.valueOf(successor.id)));
        record("replaces " + dead + " with " + successor);
        kafka.addMachine(successor);
        if (id == dead.id) {

            VirtualTime.after(TIME_TO_NOTICE, () -> renewVote(successor));
        } else {
            VirtualTime.every(TIME_TO_REPLACE, () -> handOver(dead, successor));
        }
        convoy.wakeUp();
    }

    /** A controller with a new disk has another directory id, so its vote must be removed and added again. */
    private void renewVote(Machine successor) {
        if (!owners.request(() -> kafka.change(() -> kafka.quorum.lostVoters.remove(successor.id)))) {
            VirtualTime.after(TIME_TO_NOTICE, () -> renewVote(successor));
        }
    }

    /** Gives the successor those replicas of the dead broker that Convoy has not moved. */
    private void handOver(Machine dead, Machine successor) {
        kafka.listPartitionsOn(dead.id)
                .filter(partition -> successor.isResponding()
                        && !partition.isBeingReassigned()
                        && !partition.replicas.contains(successor.id)
                        && partition.replicas.size() == partition.factor)
                .forEach(partition -> owners.request(() -> {
                    record("moves " + partition.id + " to " + successor);
                    kafka.reassign(
                            partition,
                            partition.replicas.stream()
                                    .map(id -> id == dead.id ? successor.id : id)
                                    .toList(),
                            true);
                }));
    }

    private void record(String action) {
        convoy.get(Trace.class).record("the operator " + action);
    }
}
