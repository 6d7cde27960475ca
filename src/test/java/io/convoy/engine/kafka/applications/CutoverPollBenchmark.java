package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.clients.ProducerTrace;
import io.convoy.engine.kafka.connection.LogReader;
import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.offsets.GroupMove;
import io.convoy.engine.kafka.offsets.MirrorRoute;
import io.convoy.engine.kafka.services.ServiceCluster;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Prints the CPU time of the handler's poll for 20,000 partitions, 500 groups and 150 applications, without the network and the database. */
class CutoverPollBenchmark implements ClusterPair {

    private static final int TOPICS = 2_000;
    private static final int PARTITIONS_PER_TOPIC = 10;
    private static final int GROUPS = 500;
    private static final int READERS = 100;
    private static final int WRITERS = 50;
    private static final long END = 1_000_000;

    private final CutoverRig rig = new CutoverRig(Optional.of(""));
    private final List<TopicDefinition> topics = IntStream.range(0, TOPICS)
            .mapToObj(index ->
                    new TopicDefinition("writer" + index % WRITERS + "." + index, PARTITIONS_PER_TOPIC, 3, Map.of()))
            .toList();
    private final Map<String, ConsumptionSnapshot> snapshots = new HashMap<>();
    private long copiedOffset;

    @Test
    void twentyThousandPartitions() {
        rig.clusterFactory = context -> this;
        rig.declare(Stream.concat(
                        IntStream.range(0, READERS)
                                .mapToObj(index -> "reader" + index + ", groups: ['reader" + index + ".*']"),
                        IntStream.range(0, WRITERS)
                                .mapToObj(index -> "writer" + index + ", writes: ['writer" + index + ".*']"))
                .toArray(String[]::new));
        snapshots.put(FakeClusterPair.OLD, createSnapshot(1));
        snapshots.put(FakeClusterPair.NEW, createSnapshot(0));
        measure("readers await the backlog");

        copiedOffset = END;
        measure("readers are asked to stop");

        snapshots.put(FakeClusterPair.OLD, createSnapshot(0));
        answerAll("reader", READERS);
        measure("readers are asked to start");

        snapshots.put(FakeClusterPair.NEW, createSnapshot(1));
        answerAll("reader", READERS);
        measure("readers have started");
    }

    private void answerAll(String prefix, int count) {
        IntStream.range(0, count).forEach(index -> rig.answerWithoutPoll(prefix + index));
    }

    private void measure(String situation) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        List<Long> millis = new ArrayList<>();
        for (int poll = 0; poll < 3; poll++) {
            long before = threads.getCurrentThreadCpuTime();
            rig.poll();
            millis.add((threads.getCurrentThreadCpuTime() - before) / 1_000_000);
        }
        System.out.println("BENCH " + situation + " (" + rig.status("reader0").state() + "): " + millis + " ms");
    }

    private ConsumptionSnapshot createSnapshot(int members) {
        Map<PartitionId, LogSpan> logs = new HashMap<>();
        List<GroupState> groups = new ArrayList<>();
        for (int group = 0; group < GROUPS; group++) {
            Map<PartitionId, Long> offsets = new HashMap<>();
            for (int topic = group; topic < TOPICS; topic += GROUPS) {
                for (int partition = 0; partition < PARTITIONS_PER_TOPIC; partition++) {
                    offsets.put(new PartitionId(topics.get(topic).name(), partition), END);
                }
            }
            offsets.keySet().forEach(partition -> logs.put(partition, new LogSpan(0, END)));
            groups.add(new GroupState(
                    "reader" + group % READERS + "." + group,
                    members,
                    members > 0 ? offsets.keySet() : Set.of(),
                    offsets));
        }
        return new ConsumptionSnapshot(logs, groups);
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
        return Objects.requireNonNull(snapshots.get(datacenter));
    }

    @Override
    public List<GroupState> readCurrentGroups(String datacenter) {
        return readConsumption(datacenter).groups();
    }

    @Override
    public List<ProducerTrace> listProducers(String datacenter) {
        return List.of();
    }

    @Override
    public ServiceCluster.Factory openServices() {
        return new FakeClusterPair().openServices();
    }

    @Override
    public LogReader openLogs(String datacenter) {
        return rig.clusters.openLogs(datacenter);
    }

    @Override
    public Map<PartitionId, Long> readStableOffsets(String datacenter) {
        return Map.of();
    }

    @Override
    public Function<PartitionId, Optional<Long>> readCopiedOffsets(String source, String destination) {
        return partition -> Optional.of(copiedOffset);
    }

    @Override
    public void releaseWriteGrants() {}

    @Override
    public Optional<String> keepMirrorRunning() {
        return Optional.empty();
    }

    @Override
    public Map<String, GroupMove> moveOffsets(MirrorRoute route, Set<String> groups, boolean isReturning) {
        return rig.clusters.moveOffsets(route, groups, isReturning);
    }
}
