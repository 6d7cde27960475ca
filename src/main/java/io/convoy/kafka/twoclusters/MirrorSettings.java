package io.convoy.kafka.twoclusters;

import io.convoy.inventory.model.Target;
import io.convoy.kafka.client.KafkaConnection;
import io.convoy.kafka.model.InternalTopics;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.PlannedNode;
import io.convoy.provision.NodeOrder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** What a MirrorMaker is told, in the keys of its properties; clusters are called like the datacenters they stand in. Pure. */
public record MirrorSettings(TwoClusterMigration move) {

    public static final String SOFTWARE = "mirror-maker";
    public static final String VERSION = "4.3.1";
    public static final int PORT = 8083;
    public static final Duration OFFSETS_EVERY = Duration.ofSeconds(3);

    /** With a limit, the destination would refuse the copies of old records. */
    public static final Map<String, String> NO_TIMESTAMP_LIMITS = Map.of(
            "message.timestamp.before.max.ms",
            String.valueOf(Long.MAX_VALUE),
            "message.timestamp.after.max.ms",
            String.valueOf(Long.MAX_VALUE));

    /** MirrorMaker's default exclusions, and every timestamp setting: it would otherwise restore the limits while it copies. */
    private static final String UNSYNCED_SETTINGS =
            ".*replication.throttled.replicas, message.timestamp.*, unclean.leader.election.enable,"
                    + " min.insync.replicas";

    private static final String POLICIES = "org.apache.kafka.connect.mirror.";
    private static final int REPLICAS = 3;
    private static final int TASKS_A_WORKER = 4;
    private static final int MEBIBYTE = 1 << 20;
    private static final String TEN_MINUTES_MILLIS = "600000";

    /** A pattern that no group's name matches. */
    private static final String NOTHING = "^$";

    /** Each beside a broker of the destination: they read from far and write near. */
    public List<PlannedNode> workers() {
        int workers =
                Math.min(move.mirrorWorkers().orElse(1), move.nodes().target().size());
        return IntStream.range(0, workers).mapToObj(this::worker).toList();
    }

    private PlannedNode worker(int index) {
        PlannedNode broker = move.nodes().target().get(index);
        String name = move.destination() + "-mirror" + (index == 0 ? "" : "-" + (index + 1));
        return new PlannedNode(name, broker.rack(), broker.address(), Optional.empty(), Optional.empty());
    }

    /** Has it run; a later call with the same settings finds it running. */
    public ProvisionNodes start() {
        return new ProvisionNodes(move.destination(), SOFTWARE, VERSION, workers(), properties());
    }

    public RetireNodes stop() {
        return new RetireNodes(move.destination(), SOFTWARE, VERSION, workers());
    }

    /** What stands before the names of copied topics. */
    public String prefix() {
        return hasPrefix() ? move.source() + "." : "";
    }

    private boolean hasPrefix() {
        return move.nodes()
                .cluster()
                .target()
                .map(Target::clients)
                .flatMap(Target.Clients::prefixedTopics)
                .orElse(false);
    }

    private KafkaConnection way(String datacenter) {
        return KafkaConnection.side(move.nodes(), datacenter);
    }

    /** What has to be where it runs, so that it is let into both clusters. */
    public TreeSet<String> needed() {
        TreeSet<String> needed = new MirrorLogin(way(move.source())).needed();
        needed.addAll(new MirrorLogin(way(move.destination())).needed());
        return needed;
    }

    private Map<String, String> properties() {
        String from = move.source();
        String to = move.destination();
        String flow = from + "->" + to + ".";
        Map<String, String> properties = new TreeMap<>();
        properties.put("clusters", from + ", " + to);
        properties.put(from + ".bootstrap.servers", way(from).bootstrap());
        properties.put(to + ".bootstrap.servers", way(to).bootstrap());
        properties.putAll(new MirrorLogin(way(from)).properties(from));
        properties.putAll(new MirrorLogin(way(to)).properties(to));
        properties.putAll(MirrorLogin.providers(properties));
        properties.put(flow + "enabled", "true");
        everything(properties, flow);
        properties.put(to + "->" + from + ".enabled", "false");
        properties.put(to + "->" + from + ".emit.heartbeats.enabled", "false");
        properties.put(
                "replication.policy.class",
                POLICIES + (hasPrefix() ? "DefaultReplicationPolicy" : "IdentityReplicationPolicy"));
        // At the top level it would be read over, and offsets be written once a minute.
        properties.put(to + ".offset.flush.interval.ms", "2000");
        sharing(properties);
        compacted(properties);
        following(properties);
        copying(properties, flow);
        replicas(properties);
        return properties;
    }

    /** Workers find each other through the destination, and pass work on by HTTP. */
    private void sharing(Map<String, String> properties) {
        properties.put("listeners", "http://" + NodeOrder.ADDRESS + ":" + PORT);
        properties.put("dedicated.mode.enable.internal.rest", "true");
        properties.put("tasks.max", String.valueOf(TASKS_A_WORKER * workers().size()));
        // The tasks of one that has died would rest for five minutes.
        properties.put(move.destination() + ".scheduled.rebalance.max.delay.ms", "0");
    }

    /**
     * Every two seconds it writes down how far it has copied, and Convoy reads all of that at each look: Kafka would keep it for a
     * week.
     */
    private static void compacted(Map<String, String> properties) {
        properties.put("offset.storage.segment.ms", TEN_MINUTES_MILLIS);
        properties.put("offset.storage.delete.retention.ms", TEN_MINUTES_MILLIS);
    }

    /** Its own exclusions would leave out topics like {@code orders.replica}, and the groups of Kafka Connect's sinks. */
    private static void everything(Map<String, String> properties, String flow) {
        properties.put(flow + "topics", ".*");
        properties.put(flow + "topics.exclude", InternalTopics.PATTERN);
        properties.put(flow + "config.properties.exclude", UNSYNCED_SETTINGS);
        properties.put(flow + "groups", ".*");
        properties.put(flow + "groups.exclude", NOTHING);
    }

    /** Its consumers read from far, its producers write near. */
    private void copying(Map<String, String> properties, String flow) {
        String from = move.source() + ".consumer.";
        String to = move.destination() + ".producer.";
        // Withdrawn records would come to life as copies.
        properties.put(from + "isolation.level", "read_committed");
        // As the system finds best: the usual 64 KiB are 1.3 MB/s for a connection whose answers take 50 ms.
        properties.put(from + "receive.buffer.bytes", "-1");
        properties.put(to + "compression.type", compression());
        // Brokers take requests of 100 MiB; topics say themselves how large their records may be.
        properties.put(to + "max.request.size", MEBIBYTE * 96 + "");
        properties.put(to + "buffer.memory", MEBIBYTE * 128 + "");
        // Records are copied in one transaction with the note that they were: one that dies commits nothing twice.
        // With one transaction for each fetch the notes would soon be more than the records.
        properties.put(move.destination() + ".exactly.once.source.support", "enabled");
        properties.put(flow + "transaction.boundary", "interval");
        properties.put(flow + "transaction.boundary.interval.ms", "2000");
    }

    /** Uncompressed copies would outgrow retention.bytes. Clients that cannot read zstd are too old for Kafka 4 as well. */
    private String compression() {
        return move.nodes().cluster().version().matches("[0-3]\\..*") ? "lz4" : "zstd";
    }

    private void following(Map<String, String> properties) {
        String seconds = String.valueOf(OFFSETS_EVERY.toSeconds());
        properties.put("sync.group.offsets.enabled", "true");
        properties.put("sync.group.offsets.interval.seconds", seconds);
        properties.put("emit.checkpoints.interval.seconds", seconds);
        properties.put("refresh.groups.interval.seconds", seconds);
        properties.put("refresh.topics.interval.seconds", "10");
        // A group is put at the last record that is known on both sides:
        // with the usual 100 it would read up to so many twice.
        properties.put("offset.lag.max", "10");
        // Nothing is written to the source.
        properties.put("offset-syncs.topic.location", "target");
        properties.put("emit.heartbeats.enabled", "false");
        properties.put("sync.topic.acls.enabled", "false");
    }

    private void replicas(Map<String, String> properties) {
        String replicas =
                String.valueOf(Math.min(REPLICAS, move.nodes().target().size()));
        for (String topic : new String[] {
            "replication.factor",
            "checkpoints.topic.replication.factor",
            "heartbeats.topic.replication.factor",
            "offset-syncs.topic.replication.factor",
            "offset.storage.replication.factor",
            "status.storage.replication.factor",
            "config.storage.replication.factor"
        }) {
            properties.put(topic, replicas);
        }
    }
}
