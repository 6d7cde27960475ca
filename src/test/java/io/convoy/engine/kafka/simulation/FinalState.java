package io.convoy.engine.kafka.simulation;

import io.convoy.migration.execution.run.RunState;
import io.convoy.simulation.search.Exemption;
import io.convoy.simulation.search.Invariant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;

/** Checks that a run has left its shared cluster as it reports. */
final class FinalState {

    static final String PROBE_PREFIX = "convoy-probe-";

    /** After these faults, Convoy has forgotten the original assignment, lacks a broker, or finds that others have placed the replicas. */
    private static final Set<String> FAULTS_THAT_CHANGE_THE_PLACEMENT =
            Set.of("restore", "abandon", "lose-node", "replace-node", "reassign", "cancel-reassignments", "skip-step");

    private final VirtualKafka kafka;
    private final TopicOwners owners;
    private final Map<VirtualPartition, List<Integer>> originalReplicas = new LinkedHashMap<>();

    FinalState(VirtualKafka kafka, TopicOwners owners) {
        this.kafka = kafka;
        this.owners = owners;
        kafka.listPartitions().forEach(partition -> originalReplicas.put(partition, partition.replicas));
    }

    void check(RunState end, Set<String> faults) {
        checkSettings();
        if (end instanceof RunState.Abandoned) {
            checkAbandoned();
            return;
        }
        boolean hasMoved = end instanceof RunState.Succeeded;
        checkMachines(hasMoved);
        require(kafka.quotas.isEmpty(), "leftover", "Convoy's quota remains");
        require(kafka.live.stream().noneMatch(kafka::isCordoned), "leftover", "a broker remains cordoned");
        kafka.listPartitions().forEach(partition -> checkReplicas(partition, hasMoved));
        kafka.listPartitions().filter(originalReplicas::containsKey).forEach(partition -> {
            List<Integer> original = originalReplicas.get(partition);
            boolean isInPlace = hasMoved
                    ? countRacks(partition) == (kafka.hasRacks ? partition.factor : 1)
                    : partition.replicas.equals(original);
            require(
                    isInPlace
                            || Exemption.PLACEMENT_AFTER_FAULT.applyIf(
                                    !Collections.disjoint(FAULTS_THAT_CHANGE_THE_PLACEMENT, faults)),
                    "misplaced",
                    partition.id + " was on " + original + " and is on " + partition.replicas);
        });
    }

    /** The cluster may span both sides, but must work without Convoy. */
    private void checkAbandoned() {
        require(kafka.hasController(), "no-controller", "the cluster has no controller");
        kafka.listPartitions()
                .filter(partition -> !partition.id.topic().startsWith(PROBE_PREFIX))
                .forEach(partition -> {
                    require(partition.leader != VirtualPartition.NO_LEADER, "offline", partition.id + " has no leader");
                    require(
                            partition.replicas.size() >= partition.factor,
                            "replicas-missing",
                            partition.id + " is only on " + partition.replicas);
                });
    }

    private long countRacks(VirtualPartition partition) {
        return partition.replicas.stream()
                .filter(kafka.registered::containsKey)
                .map(id -> kafka.getNode(id).rack())
                .distinct()
                .count();
    }

    private void checkSettings() {
        Stream.concat(
                        kafka.topics.keySet().stream()
                                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic)),
                        kafka.live.stream().map(id -> new ConfigResource(ConfigResource.Type.BROKER, id.toString())))
                .forEach(resource -> {
                    Map<String, String> actual = new TreeMap<>(kafka.getSettings(resource.type(), resource.name()));
                    actual.remove(VirtualKafka.CORDON);
                    if (!actual.equals(owners.getSettings(resource))) {
                        throw Invariant.PROTECTION.violated(
                                "lease-left",
                                resource.name() + " has " + actual + " instead of " + owners.getSettings(resource));
                    }
                });
    }

    private void checkMachines(boolean hasMoved) {
        require(kafka.hasController(), "no-controller", "the cluster has no controller");
        boolean keepsOldEnsemble =
                kafka.metadata instanceof VirtualZooKeeper zooKeeper && !zooKeeper.fork.voters.isEmpty();
        for (Machine machine : kafka.network.machines.values()) {
            boolean stays = machine.isNew == hasMoved;
            if (!(keepsOldEnsemble && machine.isZooKeeper() && !machine.isNew)) {
                require(
                        machine.isEnabled == stays,
                        "wrong-machines",
                        machine + (stays ? " is stopped" : " still runs"));
                require(
                        stays
                                ? !machine.isZooKeeper() || kafka.metadata.isVoter(machine)
                                : !kafka.metadata.isVoter(machine),
                        "wrong-voters",
                        machine + (stays ? " does not vote" : " still votes"));
            }
        }
        require(
                kafka.usesZooKeeper() || kafka.quorum.voters.size() >= SharedClusterShape.VOTERS,
                "wrong-voters",
                "the voters are " + kafka.quorum.voters.keySet());
        kafka.registered
                .values()
                .forEach(node -> require(
                        isOnNewSite(node) == hasMoved, "leftover", "broker " + node.id() + " remains registered"));
    }

    /** A lost broker has no machine any more, so its address tells its site. */
    private static boolean isOnNewSite(Node broker) {
        return broker.host().startsWith("127.47.2.");
    }

    private void checkReplicas(VirtualPartition partition, boolean hasMoved) {
        require(!partition.id.topic().startsWith(PROBE_PREFIX), "leftover", "the probe topic remains");
        if (partition.replicas.size() - partition.removing.size() != partition.factor) {
            throw Invariant.PROTECTION.violated(
                    "replication-factor",
                    partition.id + " is on " + partition.replicas + " instead of " + partition.factor + " brokers");
        }
        require(
                partition.replicas.stream()
                        .allMatch(id -> kafka.lostMachines.contains(id)
                                || (kafka.brokers.containsKey(id) && kafka.isNew(id) == hasMoved)),
                "misplaced",
                partition.id + " is on " + partition.replicas);
    }

    private static void require(boolean condition, String symptom, String detail) {
        if (!condition) {
            throw Invariant.LIVENESS.violated(symptom, detail);
        }
    }
}
