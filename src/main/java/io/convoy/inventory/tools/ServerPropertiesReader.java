package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.file.SourceLocation;
import io.convoy.inventory.foreign.Regions;
import io.convoy.inventory.foreign.TextLine;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactCollector;
import io.convoy.inventory.gathering.FactRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads Kafka's {@code server.properties} of one broker, or of several brokers concatenated.
 *
 * <p>A repeated {@code broker.id} or {@code node.id} starts the next broker. Each broker becomes one row for the import
 * into Convoy's inventory. A row keeps the first non-blank value that is set for a column.
 */
final class ServerPropertiesReader implements TextFormatReader {

    private static final Pattern PROPERTY = Pattern.compile("\\s*([A-Za-z][\\w.-]*)\\s*[=:]\\s*(.*?)\\s*");
    private static final Pattern BROKER_PROPERTY = Pattern.compile(
            "(?m)^\\s*(broker\\.id|node\\.id|log\\.dirs?|zookeeper\\.connect|advertised\\.listeners|process\\.roles)\\s*=");
    private static final Pattern LISTENER = Pattern.compile("(\\w+)://([^:,/\\s]+|\\[[^]]+]):(\\d+)");
    private static final Pattern VERSION = Pattern.compile("(\\d+\\.\\d+)(\\.\\d+)?(-IV\\d+)?");
    private static final List<String> ID_KEYS = List.of("broker.id", "node.id");
    private static final int MAX_LINE_LENGTH = 8192;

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
        Map<String, String> properties = new HashMap<>();
        SourceLocation location = collector.problems().rootLocation(1, 1);
        for (TextLine line : TextLine.splitLines(text, collector.problems())) {
            Matcher property = PROPERTY.matcher(line.text());
            if (line.text().length() > MAX_LINE_LENGTH || line.text().startsWith("#") || !property.matches()) {
                continue;
            }
            if (ID_KEYS.contains(property.group(1)) && properties.containsKey(property.group(1))) {
                addBroker(properties, location, collector);
                properties.clear();
                location = line.location();
            }
            properties.put(property.group(1), property.group(2));
        }
        addBroker(properties, location, collector);
    }

    private static void addBroker(Map<String, String> properties, SourceLocation location, FactCollector collector) {
        if (properties.getOrDefault("process.roles", "").equals("controller")) {
            collector.problems().notes().addIgnored(location, "this server is a controller, not a broker");
            return;
        }
        String id = properties.getOrDefault("node.id", properties.getOrDefault("broker.id", ""));
        FactRow row = FactRow.fromTool(location)
                .with(Column.KIND, "kafka")
                .with(Column.HOST, id.matches("\\d+") ? "broker-" + id : "")
                .with(Column.RACK, properties.getOrDefault("broker.rack", ""))
                .with(Column.METADATA, properties.containsKey("process.roles") ? "kraft" : "");
        parseZooKeeperConnect(properties.getOrDefault("zookeeper.connect", ""), row);
        parseListeners(properties, row);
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

    /** Splits {@code zookeeper.connect} into the servers and the chroot, and sets both on the row. */
    static void parseZooKeeperConnect(String connect, FactRow row) {
        int slash = connect.indexOf('/');
        row.with(Column.ZOOKEEPER, slash < 0 ? connect : connect.substring(0, slash))
                .with(Column.CHROOT, slash < 0 || slash == connect.length() - 1 ? "" : connect.substring(slash));
    }

    /** Takes the node's address from the first usable listener, and the contact point from the first plaintext one. */
    private static void parseListeners(Map<String, String> properties, FactRow row) {
        List<String> protocols = List.of(properties
                .getOrDefault("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT")
                .split("\\s*,\\s*"));
        String controllerListeners = properties.getOrDefault("controller.listener.names", "CONTROLLER");
        Matcher listener = LISTENER.matcher(
                properties.getOrDefault("advertised.listeners", properties.getOrDefault("listeners", "")));
        while (listener.find()) {
            String host = listener.group(2);
            if (!host.equals("0.0.0.0") && !controllerListeners.contains(listener.group(1))) {
                boolean isPlaintext = protocols.contains(listener.group(1) + ":PLAINTEXT");
                row.with(Column.ADDRESS, host.replaceAll("[\\[\\]]", ""));
                row.with(Column.CONTACT_POINTS, isPlaintext ? host + ":" + listener.group(3) : "");
            }
        }
    }
}
