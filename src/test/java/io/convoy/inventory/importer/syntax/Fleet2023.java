package io.convoy.inventory.importer.syntax;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Generates {@code inventory/fleet-2023.yaml}: a fleet with invented names, in the shape of the largest one known to
 * have been migrated. The text is the same on every run, and {@link #main} writes it.
 */
public final class Fleet2023 {

    public static final Path FILE = Path.of("inventory", "fleet-2023.yaml");

    private static final String HEADING = """
            # A fleet in the shape of one that was moved in 2023: 58 Cassandra clusters with 1,079 nodes of 17 sizes and
            # 154 Kafka clusters with 1,050 nodes of 21 sizes, in six regions of two providers. Names are invented.
            # Written by src/test/java/io/convoy/inventory/importer/syntax/Fleet2023.java: change it there.
            """;

    private Fleet2023() {}

    public static void main(String[] arguments) throws IOException {
        Files.writeString(FILE, yaml());
    }

    public static String yaml() {
        return yaml("fleet-2023", 1);
    }

    /**
     * Returns the fleet repeated the given number of times, for benchmarks. From the second copy on, cluster names end
     * in the copy's number.
     */
    public static String yaml(String fleet, int copies) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("apiVersion", "convoy/v1");
        tree.put("kind", "Inventory");
        tree.put("fleet", fleet);
        tree.put("defaults", defaults());
        List<Object> clusters = new ArrayList<>();
        for (int copy = 1; copy <= copies; copy++) {
            String suffix = copy == 1 ? "" : "-" + copy;
            clusters.addAll(CassandraClusters2023.buildClusters(suffix));
            clusters.addAll(KafkaClusters2023.buildClusters(suffix));
        }
        tree.put(
                "clusters",
                IntStream.range(0, clusters.size())
                        .mapToObj(index -> withCustomer(withWaivers(clusters.get(index)), index))
                        .toList());
        return HEADING + YamlWriter.write(tree);
    }

    private static Map<String, Object> defaults() {
        Map<String, Object> defaults = new LinkedHashMap<>();
        defaults.put("environment", "production");
        defaults.put("tier", "silver");
        defaults.put("version", Map.of("cassandra", "4.1.10"));
        defaults.put("labels", Map.of("program", "move-2023"));
        return defaults;
    }

    /** Gives two of every 20 clusters a customer. The others belong to the company's own teams. */
    private static Object withCustomer(Object cluster, int index) {
        if (index % 20 != 3 && index % 20 != 14) {
            return cluster;
        }
        Map<Object, Object> labelled = new LinkedHashMap<>((Map<?, ?>) cluster);
        Map<Object, Object> labels = new LinkedHashMap<>((Map<?, ?>) labelled.getOrDefault("labels", Map.of()));
        labels.put("customer", index % 20 == 3 ? "acme" : "globex");
        labelled.put("labels", labels);
        return labelled;
    }

    /** Lets the approval confirm the gates of the clusters below the gold tier. Those move first, and so test the gold tier's networks too. */
    private static Object withWaivers(Object cluster) {
        Map<Object, Object> entry = new LinkedHashMap<>((Map<?, ?>) cluster);
        List<Object> waivers = new ArrayList<>();
        if ("kafka".equals(entry.get("kind"))) {
            waivers.add(new TreeMap<>(
                    Map.of("name", "gate:confirm-new-brokers", "reason", "the client networks are tested")));
        }

        Map<Object, Object> target = new LinkedHashMap<>((Map<?, ?>) entry.getOrDefault("target", Map.of()));
        if (!"gold".equals(entry.get("tier"))) {
            waivers.add(new TreeMap<>(Map.of("name", "gate:point-of-no-return", "reason", "below the gold tier")));
            target.put("clientsQuiet", "25h");
            target.put("keepOldData", "7d");
        }
        if (!waivers.isEmpty()) {
            target.put("waivers", waivers);
        }
        entry.put("target", target);
        return entry;
    }
}
