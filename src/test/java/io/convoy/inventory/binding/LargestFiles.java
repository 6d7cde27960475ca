package io.convoy.inventory.binding;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.convoy.base.ByteSize;
import io.convoy.base.Refusal;
import io.convoy.inventory.document.InventoryExport;
import io.convoy.inventory.file.Fleet2023;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A program that parses inventory files of the maximum size with as many elements as possible, one after another. It
 * prints the result for each, and dies at the first file that exhausts its heap.
 */
final class LargestFiles {

    /** The name of the one file that must be accepted despite its size. */
    static final String FLEET = "ten thousand clusters";

    private static final int LONGEST = 16 << 20;
    private static final Pattern SHARED = Pattern.compile("(?<=sharedWith: \\[)[^]]+");
    private static final String HEAD = "apiVersion: convoy/v1\nkind: Inventory\nfleet: x\n";

    private LargestFiles() {}

    /**
     * Returns a generator for each file, keyed by its name. Most files consist of a prefix, a repeated part and a
     * suffix.
     */
    private static Map<String, Supplier<String>> files() {
        Map<String, Supplier<String>> files = new LinkedHashMap<>();
        files.put(FLEET, LargestFiles::fleet);
        files.put("a list of letters", () -> filled(HEAD + "clusters: [", "x,", "x]"));
        files.put("lists in lists", () -> filled(HEAD + "clusters: [", "[],", "x]"));
        files.put("mappings", () -> filled(HEAD + "clusters: [", "{},", "x]"));
        files.put("JSON", () -> filled("{\"apiVersion\": \"convoy/v1\", \"clusters\": [", "1,", "1]}"));
        files.put("JSON of another tool", () -> filled("[", "{\"a\":1},", "1]"));
        files.put("documents", () -> filled("", "---\na: b\n", ""));
        files.put("a table of many cells", () -> filled("cluster,kind,version,host\n", "a,b,c,d\n", ""));
        files.put("a row of many cells", () -> filled("cluster,kind,version,host\n", "a,", "b\n"));
        files.put("hosts of Ansible", () -> filled("[kafka]\n", "a\n", ""));
        files.put("what nodetool prints", () -> filled("Datacenter: a\nStatus=Up/Down\n", "UN  a  1 KiB  1  r\n", ""));
        files.put("brokers", () -> filled("", "broker.id=1\n", ""));
        files.put("racks times nodes", () -> filled(HEAD + "clusters:\n", "", "") + racks());
        return files;
    }

    /** Returns the fleet of 2023, repeated 48 times with different cluster names. */
    private static String fleet() {
        String one = Fleet2023.yaml();
        int clusters = one.indexOf("\n  - name: ");
        StringBuilder all = new StringBuilder(one.substring(0, clusters));
        for (int copy = 0; copy < 48; copy++) {
            String prefix = "c" + copy + "-";
            all.append(SHARED.matcher(one.substring(clusters).replace("\n  - name: ", "\n  - name: " + prefix))
                    .replaceAll(names -> prefix + names.group().replace(", ", ", " + prefix)));
        }
        return all.toString();
    }

    private static String filled(String begin, String part, String end) {
        int times = part.isEmpty() ? 0 : (LONGEST - begin.length() - end.length()) / part.length();
        return begin + part.repeat(times) + end;
    }

    private static String racks() {
        StringBuilder clusters = new StringBuilder();
        for (int i = 0; i < 24; i++) {
            clusters.append(
                    "- {name: c" + i + ", kind: kafka, version: 3.9.2, datacenters: [{name: d, provider: p, region: r,"
                            + " racks: [{name: a, nodes: 10000}, {name: b, nodes: 10000}]}]}\n");
        }
        return clusters.toString();
    }

    @SuppressWarnings("SystemOut")
    public static void main(String[] megabytesOfOthers) {
        byte[][] others = new byte[Integer.parseInt(megabytesOfOthers[0])][1 << 20];
        files().forEach((name, file) ->
                System.out.println(name + ": " + outcome(file.get().getBytes(UTF_8))));
        System.out.println("The others still have " + others.length + " MiB");
    }

    private static String outcome(byte[] file) {
        ImportSources sources = new ImportSources(List.of(new SourceFile("", file)), Optional.empty(), Optional.empty());
        try {
            return InventoryExport.toYaml(new InventoryReader(new ByteSize(LONGEST))
                                    .readWithReport(sources, "x")
                                    .fleet())
                            .length()
                    + " letters";
        } catch (Refusal refusal) {
            return refusal.kind().toString();
        }
    }
}
