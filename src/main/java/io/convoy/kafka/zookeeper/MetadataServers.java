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
 * The old and the new ZooKeeper servers of a Kafka cluster's migration.
 *
 * @param targets the new servers that the inventory names
 * @param ensemble the observed state of the ensemble that holds the metadata
 * @param promotion whether that ensemble's votes can be transferred to the new servers
 * @param protectedPaths the external znodes whose ACLs would keep Convoy from deleting their copies
 * @param targetSettings the keys of {@code zoo.cfg} that {@code target.settings} sets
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

    /**
     * The number of server ids reserved for each cluster that shares the ensemble, so that all of them can migrate at
     * the same time.
     */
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

    /** Returns the new servers as nodes to provision. */
    public List<PlannedNode> nodes(String rack) {
        return servers().stream()
                .map(server -> new PlannedNode(
                        server.node(),
                        rack,
                        Optional.of(server.parsedEndpoint().host()),
                        Optional.empty(),
                        Optional.of(server.id())))
                .toList();
    }

    /** Returns the inputs for the new servers' settings other than the member list. */
    public ServerSettings settings() {
        return new ServerSettings(seen.settings(), chosen, promotion.isPossible());
    }

    /** Returns the complete {@code zoo.cfg} of the new servers while they are observers. */
    public Map<String, String> observing() {
        Map<String, String> settings = settings().common();
        settings.putAll(seen.config().settings());
        settings.putAll(lines("observer"));
        settings.put("peerType", "observer");
        return settings;
    }

    /** Returns the complete {@code zoo.cfg} of the new servers once they form a separate ensemble. */
    public Map<String, String> alone() {
        Map<String, String> settings = settings().common();
        settings.putAll(voters());
        return settings;
    }

    /** Returns the {@code server.N} entries of the new servers as voters. */
    public Map<String, String> voters() {
        return lines("participant");
    }

    private Map<String, String> lines(String role) {
        Map<String, String> lines = new TreeMap<>();
        for (PlannedServer server : servers()) {
            Map.Entry<String, String> line = seen.config().line(server.id(), server.parsedEndpoint(), role);
            lines.put(line.getKey(), line.getValue());
        }
        return lines;
    }

    /** Returns the new brokers' {@code zookeeper.connect}, which lists only the new servers. */
    public String connect() {
        return targets.stream().map(Endpoint::toString).collect(Collectors.joining(","))
                + source.chroot().orElse("");
    }
}
