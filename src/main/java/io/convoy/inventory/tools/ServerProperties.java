package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.foreign.Line;
import io.convoy.inventory.foreign.Regions;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.Gathering;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads Kafka's {@code server.properties} of one broker, or of several brokers concatenated. */
final class ServerProperties implements TextTool {

    private static final Pattern PROPERTY = Pattern.compile("\\s*([A-Za-z][\\w.-]*)\\s*[=:]\\s*(.*?)\\s*");
    private static final Pattern OF_BROKERS = Pattern.compile(
            "(?m)^\\s*(broker\\.id|node\\.id|log\\.dirs?|zookeeper\\.connect|advertised\\.listeners|process\\.roles)\\s*=");
    private static final Pattern LISTENER = Pattern.compile("(\\w+)://([^:,/\\s]+|\\[[^]]+]):(\\d+)");
    private static final Pattern VERSION = Pattern.compile("(\\d+\\.\\d+)(\\.\\d+)?(-IV\\d+)?");
    private static final List<String> IDS = List.of("broker.id", "node.id");
    private static final int LONGEST_LINE = 8192;

    @Override
    public ImportFormat format() {
        return ImportFormat.KAFKA_PROPERTIES;
    }

    @Override
    public boolean knows(String text) {
        return OF_BROKERS.matcher(text).find();
    }

    @Override
    public void read(String text, Gathering gathering) {
        Map<String, String> broker = new HashMap<>();
        Place place = gathering.problems().root(1, 1);
        for (Line line : Line.of(text, gathering.problems())) {
            Matcher property = PROPERTY.matcher(line.text());
            if (line.text().length() > LONGEST_LINE || line.text().startsWith("#") || !property.matches()) {
                continue;
            }
            if (IDS.contains(property.group(1)) && broker.containsKey(property.group(1))) {
                add(broker, place, gathering);
                broker.clear();
                place = line.place();
            }
            broker.put(property.group(1), property.group(2));
        }
        add(broker, place, gathering);
    }

    private static void add(Map<String, String> broker, Place place, Gathering gathering) {
        if (broker.getOrDefault("process.roles", "").equals("controller")) {
            gathering.problems().notes().left(place, "this server is a controller, not a broker");
            return;
        }
        String id = broker.getOrDefault("node.id", broker.getOrDefault("broker.id", ""));
        FactRow row = FactRow.ofTool(place)
                .with(Column.KIND, "kafka")
                .with(Column.HOST, id.matches("\\d+") ? "broker-" + id : "")
                .with(Column.RACK, broker.getOrDefault("broker.rack", ""))
                .with(Column.METADATA, broker.containsKey("process.roles") ? "kraft" : "");
        zookeeper(broker.getOrDefault("zookeeper.connect", ""), row);
        listeners(broker, row);
        Regions.copyFrom(row.text(Column.RACK), row);
        Matcher version = VERSION.matcher(broker.getOrDefault("inter.broker.protocol.version", ""));
        gathering.guess(
                row, Column.VERSION, version.matches() ? version.group(1) : "", "it is inter.broker.protocol.version");
        String path = row.text(Column.CHROOT);
        gathering.guess(row, Column.CLUSTER, path.substring(path.lastIndexOf('/') + 1), "it is its path in ZooKeeper");
        gathering.add(row);
    }

    /** Splits {@code zookeeper.connect} into the servers and the chroot, and sets both on the row. */
    static void zookeeper(String connect, FactRow row) {
        int slash = connect.indexOf('/');
        row.with(Column.ZOOKEEPER, slash < 0 ? connect : connect.substring(0, slash))
                .with(Column.CHROOT, slash < 0 || slash == connect.length() - 1 ? "" : connect.substring(slash));
    }

    /** Takes the node's address from the first usable listener, and the contact point from the first plaintext one. */
    private static void listeners(Map<String, String> broker, FactRow row) {
        List<String> protocols = List.of(broker.getOrDefault("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT")
                .split("\\s*,\\s*"));
        String controllers = broker.getOrDefault("controller.listener.names", "CONTROLLER");
        Matcher listener =
                LISTENER.matcher(broker.getOrDefault("advertised.listeners", broker.getOrDefault("listeners", "")));
        while (listener.find()) {
            String host = listener.group(2);
            if (!host.equals("0.0.0.0") && !controllers.contains(listener.group(1))) {
                boolean isOpen = protocols.contains(listener.group(1) + ":PLAINTEXT");
                row.with(Column.ADDRESS, host.replaceAll("[\\[\\]]", ""));
                row.with(Column.CONTACT_POINTS, isOpen ? host + ":" + listener.group(3) : "");
            }
        }
    }
}
