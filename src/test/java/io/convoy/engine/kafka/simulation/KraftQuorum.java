package io.convoy.engine.kafka.simulation;

import io.convoy.engine.kafka.connection.AdminResults;
import io.convoy.simulation.VirtualTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.DuplicateVoterException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.errors.VoterNotFoundException;

/** The KRaft controllers. An election takes no time. */
final class KraftQuorum implements MetadataService {

    /** The voters' hosts by their ids. */
    final Map<Integer, String> voters = new TreeMap<>();

    /** The voters whose disks are gone. A machine with such an id and a new disk only observes. */
    final Set<Integer> lostVoters = new TreeSet<>();

    boolean isStatic;

    private final Network network;
    private Optional<Machine> leader = Optional.empty();

    KraftQuorum(Network network) {
        this.network = network;
    }

    @Override
    public void elect() {
        List<Machine> electable = network.listElectable(
                network.machines.values().stream().filter(this::canVote).toList(), voters.size());
        leader = leader.filter(electable::contains).or(() -> electable.stream().findFirst());
    }

    @Override
    public boolean isServing(Machine node) {
        return leader.isPresent() && network.areConnected(leader.get(), node);
    }

    @Override
    public boolean isVoter(Machine machine) {
        return voters.containsKey(machine.id);
    }

    private boolean canVote(Machine machine) {
        return isVoter(machine) && !lostVoters.contains(machine.id);
    }

    void addVoter(int id) {
        requireDynamic();
        if (voters.containsKey(id)) {
            throw new DuplicateVoterException(id + " votes already");
        }
        voters.put(
                id,
                listFollowing()
                        .filter(node -> node.id == id
                                && node.settings
                                        .getOrDefault("process.roles", "")
                                        .contains("controller"))
                        .findFirst()
                        .orElseThrow(() -> new TimeoutException("Controller " + id + " does not answer"))
                        .address);
    }

    void removeVoter(int id) {
        requireDynamic();
        lostVoters.remove(id);
        if (voters.remove(id) == null) {
            throw new VoterNotFoundException(id + " does not vote");
        }
    }

    private void requireDynamic() {
        if (isStatic) {
            throw new UnsupportedVersionException("The quorum is static");
        }
    }

    QuorumInfo describe() {
        return AdminResults.create(
                QuorumInfo.class,
                leader.orElseThrow(() -> new TimeoutException("The quorum has no leader")).id,
                1L,
                1L,
                voters.keySet().stream().map(this::describeReplica).toList(),
                listFollowing()
                        .filter(node -> !canVote(node))
                        .map(node -> describeReplica(node.id))
                        .toList(),
                voters.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey,
                                voter -> AdminResults.create(
                                        QuorumInfo.Node.class,
                                        voter.getKey(),
                                        List.of(new RaftVoterEndpoint("CONTROLLER", voter.getValue(), 9093))))));
    }

    private Stream<Machine> listFollowing() {
        return network.machines.values().stream().filter(this::isServing);
    }

    private QuorumInfo.ReplicaState describeReplica(int id) {
        OptionalLong caughtUp = OptionalLong.of(
                listFollowing().anyMatch(node -> node.id == id) && !lostVoters.contains(id)
                        ? VirtualTime.currentTimeMillis()
                        : 0);
        return AdminResults.create(
                QuorumInfo.ReplicaState.class, id, isStatic ? Uuid.ZERO_UUID : new Uuid(1, id), 1L, caughtUp, caughtUp);
    }
}
