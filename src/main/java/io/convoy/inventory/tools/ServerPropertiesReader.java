package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.file.SourceLocation;
import io.convoy.inventory.foreign.Regions;
import io.convoy.inventory.gathering.ClusterIdentity;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactCollector;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.NameMeaning;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads Kafka's {@code server.properties} of one broker or controller, or of several concatenated. */
final class ServerPropertiesReader implements TextFormatReader {

    private static final Pattern BROKER_PROPERTY = Pattern.compile(
            "(?m)^[ \\t]*(broker\\.id|node\\.id|log\\.dirs?|zookeeper\\.connect|advertised\\.listeners|process\\.roles)\\s*=");
    private static final Pattern LISTENER = Pattern.compile("([\\w-]{1,64})://([^:,/\\s]+|\\[[^]]+]):(\\d+)");
    private static final Pattern VERSION = Pattern.compile("(\\d+\\.\\d+)(\\.\\d+)?(-IV\\d+)?");

    @Override
    public ImportFormat format() {
        return ImportFormat.KAFKA_PROPERTIES;
    }

    @Override
    public boolean canRead(String text) {
        return BROKER_PROPERTY.matcher(text).find();
    }

    @Override
    public void read(String text, FactCollector collector) {
        ServerBlocks.split(PropertyLine.parseAll(text, collector.problems()), collector.problems()).stream()
                .filter(block -> !block.isEmpty())
                .forEach(block -> addServer(block, collector));
    }

    private static void addServer(List<PropertyLine> block, FactCollector collector) {
        ServerBlocks.listOverridden(block)
                .forEach(line ->
                        collector.leaveOut(line.location(), "a later line replaces this value of " + line.key()));
        Map<String, String> properties = ServerBlocks.toMap(block);
        SourceLocation location = block.get(0).location();
        boolean isController =
                NameMeaning.of(properties.getOrDefault("process.roles", "")).isController();
        String id = properties.getOrDefault("node.id", properties.getOrDefault("broker.id", ""));
        FactRow row = FactRow.fromTool(location)
                .with(Column.KIND, "kafka")
                .with(Column.HOST, id.matches("\\d+") ? (isController ? "controller-" : "broker-") + id : "")
                .with(Column.RACK, properties.getOrDefault("broker.rack", ""))
                .with(
                        Column.METADATA,
                        properties.getOrDefault("process.roles", "").isEmpty() ? "" : "kraft")
                .withIdentity(ClusterIdentity.of("cluster id", properties.getOrDefault("cluster.id", "")))
                .withIdentity(identifyQuorum(properties.getOrDefault("controller.quorum.voters", "")));
        parseZooKeeperConnect(properties.getOrDefault("zookeeper.connect", ""), row);
        parseListeners(properties, isController ? row.asController() : row, isController);
        if (row.getText(Column.HOST).isEmpty() && row.getText(Column.ADDRESS).isEmpty()) {
            collector.leaveOut(location, "this server has neither an id nor an address");
        }
        Regions.inferProviderAndRegion(row.getText(Column.RACK), row);
        Matcher version = VERSION.matcher(properties.getOrDefault("inter.broker.protocol.version", ""));
        collector.guessValue(
                row,
                Column.VERSION,
                version.matches() ? version.group(1) : "",
                "inferred from inter.broker.protocol.version");
        String chroot = row.getText(Column.CHROOT);
        collector.guessValue(
                row,
                Column.CLUSTER,
                chroot.substring(chroot.lastIndexOf('/') + 1),
                "inferred from the ZooKeeper chroot");
        collector.add(row);
    }

    static ClusterIdentity identifyQuorum(String voters) {
        return ClusterIdentity.of("controller quorum", List.of(voters.split(",")));
    }

    /** Splits {@code zookeeper.connect} into the servers and the chroot, and sets both on the row. */
    static void parseZooKeeperConnect(String connect, FactRow row) {
        int slash = connect.indexOf('/');
        row.with(Column.ZOOKEEPER, slash < 0 ? connect : connect.substring(0, slash))
                .with(Column.CHROOT, slash < 0 || slash == connect.length() - 1 ? "" : connect.substring(slash));
    }

    /** Takes the node's address from the first usable listener, and the contact point from the first plaintext one. */
    private static void parseListeners(Map<String, String> properties, FactRow row, boolean isController) {
        List<String> protocols = List.of(properties
                .getOrDefault("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT")
                .split("\\s*,\\s*"));
        List<String> controllerListeners = List.of(properties
                .getOrDefault("controller.listener.names", "CONTROLLER")
                .split("\\s*,\\s*"));
        Matcher listener = LISTENER.matcher(
                properties.getOrDefault("advertised.listeners", properties.getOrDefault("listeners", "")));
        while (listener.find()) {
            String host = listener.group(2);
            if (!host.equals("0.0.0.0") && (isController || !controllerListeners.contains(listener.group(1)))) {
                boolean isPlaintext = !isController && protocols.contains(listener.group(1) + ":PLAINTEXT");
                row.with(Column.ADDRESS, host.replaceAll("[\\[\\]]", ""));
                row.with(Column.CONTACT_POINTS, isPlaintext ? host + ":" + listener.group(3) : "");
            }
        }
        row.with(Column.ADDRESS, properties.getOrDefault("advertised.host.name", ""));
    }
}
