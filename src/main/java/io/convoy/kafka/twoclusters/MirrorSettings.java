package io.convoy.kafka.twoclusters;

import io.convoy.inventory.model.MigrationTarget;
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

/**
 * Builds MirrorMaker's properties and the steps that start and stop it. Each cluster's alias is the name of its
 * datacenter.
 */
public record MirrorSettings(TwoClusterMigration move) {

    public static final String SOFTWARE = "mirror-maker";
    public static final String VERSION = "4.3.1";
    public static final int PORT = 8083;
    public static final Duration OFFSETS_EVERY = Duration.ofSeconds(3);

    /**
     * Topic settings that lift the timestamp limits. With a limit, the destination would reject the copies of old
     * records.
     */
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

    /**
     * Returns the workers, each on the machine of a destination broker, so that they consume remotely and produce
     * locally.
     */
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

    /** Returns the step that starts the workers. Repeating it with the same settings leaves running workers alone. */
    public ProvisionNodes start() {
        return new ProvisionNodes(move.destination(), SOFTWARE, VERSION, workers(), properties());
    }

    public RetireNodes stop() {
        return new RetireNodes(move.destination(), SOFTWARE, VERSION, workers());
    }

    /** Returns the prefix of the copied topics' names, or an empty string. */
    public String prefix() {
        return hasPrefix() ? move.source() + "." : "";
    }

    private boolean hasPrefix() {
        return move.nodes()
                .cluster()
                .target()
                .map(MigrationTarget::clients)
                .flatMap(MigrationTarget.ClientConstraints::prefixedTopics)
                .orElse(false);
    }

    private KafkaConnection way(String datacenter) {
        return KafkaConnection.side(move.nodes(), datacenter);
    }

    /** Describes the files and environment variables that a worker needs to log in to both clusters. */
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
        // This key needs the cluster prefix. At the top level it would be ignored, and offsets would be written only
        // once a minute.
        properties.put(to + ".offset.flush.interval.ms", "2000");
        sharing(properties);
        compacted(properties);
        following(properties);
        copying(properties, flow);
        replicas(properties);
        return properties;
    }

    /** Lets the workers share tasks. They find each other through the destination and forward work over HTTP. */
    private void sharing(Map<String, String> properties) {
        properties.put("listeners", "http://" + NodeOrder.ADDRESS_PLACEHOLDER + ":" + PORT);
        properties.put("dedicated.mode.enable.internal.rest", "true");
        properties.put("tasks.max", String.valueOf(TASKS_A_WORKER * workers().size()));
        // By default, the tasks of a dead worker would stay unassigned for five minutes.
        properties.put(move.destination() + ".scheduled.rebalance.max.delay.ms", "0");
    }

    /**
     * Makes the offsets topic compact quickly. MirrorMaker writes to it every two seconds and Convoy reads all of it at
     * each poll; by default Kafka would keep it uncompacted for a week.
     */
    private static void compacted(Map<String, String> properties) {
        properties.put("offset.storage.segment.ms", TEN_MINUTES_MILLIS);
        properties.put("offset.storage.delete.retention.ms", TEN_MINUTES_MILLIS);
    }

    /**
     * Selects all user topics and all groups. MirrorMaker's default exclusions would skip topics such as {@code
     * orders.replica} and the groups of Kafka Connect's sinks.
     */
    private static void everything(Map<String, String> properties, String flow) {
        properties.put(flow + "topics", ".*");
        properties.put(flow + "topics.exclude", InternalTopics.PATTERN);
        properties.put(flow + "config.properties.exclude", UNSYNCED_SETTINGS);
        properties.put(flow + "groups", ".*");
        properties.put(flow + "groups.exclude", NOTHING);
    }

    /**
     * Configures the consumers, which read from the remote source, and the producers, which write to the local
     * destination.
     */
    private void copying(Map<String, String> properties, String flow) {
        String from = move.source() + ".consumer.";
        String to = move.destination() + ".producer.";
        // Otherwise the records of aborted transactions would become visible as copies.
        properties.put(from + "isolation.level", "read_committed");
        // Let the operating system size the buffer. The default of 64 KiB allows only 1.3 MB/s at a round trip of 50
        // ms.
        properties.put(from + "receive.buffer.bytes", "-1");
        properties.put(to + "compression.type", compression());
        // Brokers accept requests of up to 100 MiB, and each topic enforces its own record size limit.
        properties.put(to + "max.request.size", MEBIBYTE * 96 + "");
        properties.put(to + "buffer.memory", MEBIBYTE * 128 + "");
        // Records and their source offsets are written in one transaction, so a worker that dies commits nothing twice.
        // With one transaction per fetch, the offset records would soon outnumber the data.
        properties.put(move.destination() + ".exactly.once.source.support", "enabled");
        properties.put(flow + "transaction.boundary", "interval");
        properties.put(flow + "transaction.boundary.interval.ms", "2000");
    }

    /**
     * Chooses the compression, because uncompressed copies would outgrow {@code retention.bytes}. zstd is used only
     * from Kafka 4 on, where every supported client can read it.
     */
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
        // A group resumes at the last synchronised offset. With the default of 100, it would read up to that many
        // records twice.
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
