package io.convoy.kafka.zookeeper;

import io.convoy.base.ClusterName;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.kafka.model.EnsembleView;
import io.convoy.plan.model.PlannedNode;
import io.convoy.plan.model.PlannedServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The ZooKeeper servers between which a cluster's metadata moves.
 *
 * @param targets the servers that come, by the inventory
 * @param seen the ensemble in which the metadata is
 * @param promotion whether it hands its votes over
 * @param guarded znodes of others that Convoy may not delete, and so not their copies either
 * @param chosen the keys of {@code zoo.cfg} that {@code target.settings} sets
 */
public record MetadataServers(
        ClusterName cluster,
        KafkaMetadata source,
        List<Endpoint> targets,
        EnsembleView seen,
        Promotion promotion,
        List<String> guarded,
        Map<String, String> chosen) {

    public static final String SOFTWARE = "zookeeper";

    /** So many numbers are kept for each cluster that shares the ensemble: all may move at the same time. */
    static final int NUMBERS_A_CLUSTER = 10;

    public MetadataServers {
        targets = List.copyOf(targets);
        guarded = List.copyOf(guarded);
        chosen = Map.copyOf(chosen);
    }

    public MetadataServers(
            ClusterName cluster, KafkaMetadata source, List<Endpoint> targets, EnsembleView seen, Promotion promotion) {
        this(cluster, source, targets, seen, promotion, List.of(), Map.of());
    }

    public List<Endpoint> sources() {
        return source.servers();
    }

    public List<String> sourceNames() {
        return sources().stream().map(Endpoint::toString).toList();
    }

    public String version() {
        return seen.version().orElse("unknown");
    }

    public String chroot() {
        return source.chroot().orElse("/");
    }

    public List<PlannedServer> servers() {
        List<PlannedServer> servers = new ArrayList<>();
        int id = firstId();
        for (Endpoint target : targets) {
            servers.add(new PlannedServer(id, SOFTWARE + "-" + id, target.toString()));
            id++;
        }
        return servers;
    }

    private int firstId() {
        TreeSet<ClusterName> sharing = new TreeSet<>(source.sharedWith());
        sharing.add(cluster);
        return seen.config().highestId()
                + 1
                + NUMBERS_A_CLUSTER * sharing.headSet(cluster).size();
    }

    /** The servers as nodes to be provisioned. */
    public List<PlannedNode> nodes(String rack) {
        return servers().stream()
                .map(server -> new PlannedNode(
                        server.node(),
                        rack,
                        Optional.of(server.at().host()),
                        Optional.empty(),
                        Optional.of(server.id())))
                .toList();
    }

    /** What the new servers' settings are made of, apart from the members. */
    public ServerSettings settings() {
        return new ServerSettings(seen.settings(), chosen, promotion.isPossible());
    }

    /** The whole {@code zoo.cfg} of the servers while they observe. */
    public Map<String, String> observing() {
        Map<String, String> settings = settings().common();
        settings.putAll(seen.config().settings());
        settings.putAll(lines("observer"));
        settings.put("peerType", "observer");
        return settings;
    }

    /** The whole {@code zoo.cfg} of the servers once they are an ensemble of their own. */
    public Map<String, String> alone() {
        Map<String, String> settings = settings().common();
        settings.putAll(voters());
        return settings;
    }

    /** The {@code server.N} lines of the new servers as voters. */
    public Map<String, String> voters() {
        return lines("participant");
    }

    private Map<String, String> lines(String role) {
        Map<String, String> lines = new TreeMap<>();
        for (PlannedServer server : servers()) {
            Map.Entry<String, String> line = seen.config().line(server.id(), server.at(), role);
            lines.put(line.getKey(), line.getValue());
        }
        return lines;
    }

    /** What the new brokers are given as {@code zookeeper.connect}: the new servers only. */
    public String connect() {
        return targets.stream().map(Endpoint::toString).collect(Collectors.joining(","))
                + source.chroot().orElse("");
    }
}
