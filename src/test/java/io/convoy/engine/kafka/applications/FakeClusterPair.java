package io.convoy.engine.kafka.applications;

import com.google.common.collect.Maps;
import io.convoy.engine.kafka.clients.ProducerTrace;
import io.convoy.engine.kafka.connection.LogReader;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.offsets.GroupMove;
import io.convoy.engine.kafka.offsets.MirrorRoute;
import io.convoy.engine.kafka.services.ServiceCluster;
import io.convoy.engine.kafka.services.ServiceWorld;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Two clusters whose topics have one partition. Records are copied and read only when the test says so. */
final class FakeClusterPair implements ClusterPair {

    static final String OLD = "old";
    static final String NEW = "new";

    /** The offset translations so far, such as {@code mail to new}. */
    final List<String> offsetMoves = new ArrayList<>();

    final Set<String> untranslatableGroups = new HashSet<>();

    final List<ProducerTrace> producers = new ArrayList<>();
    final ServiceWorld.ImitatedKafka oldServices = new ServiceWorld.ImitatedKafka(OLD);
    final ServiceWorld.ImitatedKafka newServices = new ServiceWorld.ImitatedKafka(NEW);
    final Map<PartitionId, Long> openTransactions = new HashMap<>();
    boolean isDestinationDown;

    private final Set<String> movedGroups = new HashSet<>();
    private final List<TopicDefinition> topics = new ArrayList<>();
    private final Map<String, Map<PartitionId, LogSpan>> logs = new HashMap<>();
    private final Map<String, Map<String, GroupState>> groups = new HashMap<>();
    private final Map<PartitionId, Long> copied = new HashMap<>();

    void createTopic(String name, String cleanupPolicy) {
        topics.add(new TopicDefinition(name, 1, 1, Map.of("cleanup.policy", cleanupPolicy)));
        List.of(OLD, NEW).forEach(side -> write(side, name, 0));
    }

    void write(String side, String topic, int records) {
        logsOf(side)
                .merge(
                        new PartitionId(topic, 0),
                        new LogSpan(0, records),
                        (log, added) -> new LogSpan(0, log.end() + added.end()));
    }

    void copyAll() {
        copyAll(OLD);
    }

    void copyAll(String source) {
        logsOf(source).forEach((partition, log) -> copied.put(partition, log.end()));
    }

    /** Gives the group a member that has read the topic to its end. */
    void read(String side, String group, String topic) {
        PartitionId partition = new PartitionId(topic, 0);
        groupsOf(side)
                .put(
                        group,
                        new GroupState(
                                group,
                                1,
                                Set.of(partition),
                                Map.of(
                                        partition,
                                        readConsumption(side)
                                                .logSpanOf(partition)
                                                .end())));
    }

    /** Commits the topic's end for a consumer that assigns its partitions itself. */
    void readStandalone(String side, String group, String topic) {
        read(side, group, topic);
        groupsOf(side)
                .computeIfPresent(group, (name, state) -> new GroupState(name, 0, Set.of(), state.committed(), true));
    }

    void expire(String group) {
        groupsOf(OLD).remove(group);
    }

    void leave(String side, String group) {
        groupsOf(side).computeIfPresent(group, (name, state) -> new GroupState(name, 0, Set.of(), state.committed()));
    }

    private Map<PartitionId, LogSpan> logsOf(String side) {
        return logs.computeIfAbsent(side, name -> new HashMap<>());
    }

    private Map<String, GroupState> groupsOf(String side) {
        return groups.computeIfAbsent(side, name -> new HashMap<>());
    }

    @Override
    public List<TopicDefinition> listTopics(String datacenter) {
        return topics;
    }

    @Override
    public Map<String, String> readTopicIds(String datacenter) {
        return Map.of();
    }

    @Override
    public ConsumptionSnapshot readConsumption(String datacenter) {
        if (isDestinationDown && datacenter.equals(NEW)) {
            throw new UnreachableKafkaException("No broker answers");
        }
        return new ConsumptionSnapshot(
                logsOf(datacenter), List.copyOf(groupsOf(datacenter).values()));
    }

    @Override
    public List<GroupState> readCurrentGroups(String datacenter) {
        return readConsumption(datacenter).groups();
    }

    @Override
    public List<ProducerTrace> listProducers(String datacenter) {
        return producers;
    }

    @Override
    public ServiceCluster.Factory openServices() {
        return (cluster, side) -> side.equals(OLD) ? oldServices : newServices;
    }

    @Override
    public LogReader openLogs(String datacenter) {
        return ranges -> Maps.filterValues(ranges, LogSpan::isEmpty).keySet();
    }

    @Override
    public Map<PartitionId, Long> readStableOffsets(String datacenter) {
        return openTransactions;
    }

    @Override
    public Function<PartitionId, Optional<Long>> readCopiedOffsets(String source, String destination) {
        return partition -> Optional.ofNullable(copied.get(partition));
    }

    @Override
    public void releaseWriteGrants() {}

    @Override
    public Optional<String> keepMirrorRunning() {
        return Optional.empty();
    }

    @Override
    public Map<String, GroupMove> moveOffsets(MirrorRoute route, Set<String> names, boolean isReturning) {
        Map<String, GroupMove> moves = new TreeMap<>();
        for (String name : names) {
            if (untranslatableGroups.contains(name)
                    || readConsumption(isReturning ? NEW : OLD)
                            .findGroup(name)
                            .filter(GroupState::hasMembers)
                            .isPresent()) {
                moves.put(name, new GroupMove(GroupMove.Status.PENDING, "is not translated", 0));
            } else {
                if (isReturning ? movedGroups.remove(name) : movedGroups.add(name)) {
                    offsetMoves.add(name + " to " + (isReturning ? OLD : NEW));
                }
                moves.put(name, new GroupMove(GroupMove.Status.MOVED, "continues at its next record", 0));
            }
        }
        return moves;
    }
}
