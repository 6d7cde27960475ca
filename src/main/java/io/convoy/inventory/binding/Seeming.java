package io.convoy.inventory.binding;

import io.convoy.inventory.file.SourceText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Guesses the type of a file that cannot be imported, and advises the operator what to import instead. */
final class Seeming {

    private static final Map<String, String> BYTES = bytes();
    private static final Map<Pattern, String> TEXTS = texts();
    private static final int LOOKED_AT = 4096;

    private Seeming() {}

    private static Map<String, String> bytes() {
        Map<String, String> bytes = new LinkedHashMap<>();
        bytes.put("\u001F\u008B", "a file that is packed with gzip: unpack it first");
        bytes.put("%PDF", "a PDF: export the table that it shows as CSV or XLSX");
        bytes.put(
                "\u00D0\u00CF\u0011\u00E0",
                "a workbook of Excel 97, or one with a password: save it as XLSX without a password");
        bytes.put("BZh", "a file that is packed with bzip2: unpack it first");
        bytes.put("\u00FD7zXZ", "a file that is packed with xz: unpack it first");
        bytes.put("\u0089PNG", "a picture: a table has to be text");
        bytes.put("SQLite format 3", "an SQLite database: export the table as CSV");
        bytes.put("PK\u0003\u0004", "a ZIP archive and no XLSX workbook: unpack it, or save the sheet as XLSX or CSV");
        return bytes;
    }

    private static Map<Pattern, String> texts() {
        Map<Pattern, String> texts = new LinkedHashMap<>();
        texts.put(
                Pattern.compile("(?i)^\\s*<(!doctype html|html)"),
                "a web page, perhaps one that asks for a login: download the file again");
        texts.put(Pattern.compile("^\\s*<"), "an XML file: export it as CSV or JSON");
        texts.put(Pattern.compile("\\bkind\"?: *\"?Program\\b"), "a program of Convoy: ./convoy program FILE takes it");
        texts.put(
                Pattern.compile("\\bkind\"?: *\"?ChangePlan\\b"), "a change plan of Convoy: an inventory comes first");
        texts.put(
                Pattern.compile("\\bkind\"?: *\"?Mapping\\b"),
                "a mapping: import it together with the file that it explains (--mapping FILE)");
        texts.put(
                Pattern.compile("\\b(resource|provider|module) +\"[\\w-]+\"[^{]*\\{"),
                "Terraform's configuration: import its state instead, as 'terraform show -json' prints it");
        texts.put(
                Pattern.compile("\\b(cluster_name|endpoint_snitch): "),
                "a cassandra.yaml: it knows one node only; import what 'nodetool status' prints");
        texts.put(
                Pattern.compile("(?m)^Address\\s+(DC\\s+)?Rack\\s+Status\\s+State"),
                "what 'nodetool ring' prints: import what 'nodetool status' prints");
        texts.put(Pattern.compile("nodetool: Failed to connect"), "an error of nodetool: run it on a node that is up");
        texts.put(
                Pattern.compile("(?m)^\\s*(tickTime|clientPort)\\s*="),
                "ZooKeeper's configuration: import the brokers' server.properties");
        texts.put(
                Pattern.compile("(?m)^\\s*bootstrap\\.servers\\s*="),
                "the settings of a client of Kafka: import the brokers' server.properties, or --discover"
                        + " kafka://HOST:PORT");
        texts.put(
                Pattern.compile("(?m)^\\s*GROUP\\s+TOPIC\\s+PARTITION"),
                "what kafka-consumer-groups prints: import what 'kafka-topics --describe' prints");
        texts.put(
                Pattern.compile("\"NodeInfoList\""),
                "what 'aws kafka list-nodes' prints: import what 'aws kafka describe-cluster-v2' prints");
        texts.put(Pattern.compile("\\b(INSERT INTO|CREATE TABLE)\\b"), "a dump of a database: export the table as CSV");
        return texts;
    }

    /** Returns a hint for a binary file; empty if the file appears to be text. */
    static Optional<String> ofBytes(byte[] file) {
        String head = SourceText.head(file);
        return BYTES.entrySet().stream()
                .filter(known -> head.startsWith(known.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> isBinary(head)
                        ? Optional.of("no text: export what it holds as CSV or JSON")
                        : Optional.empty());
    }

    private static boolean isBinary(String head) {
        long controls = head.chars().filter(letter -> letter < '\t').count();
        return controls * 100 > head.length();
    }

    /** Returns a hint for a text file; empty if it matches no known pattern. */
    static Optional<String> ofText(String text) {
        String head = text.substring(0, Math.min(text.length(), LOOKED_AT));
        return TEXTS.entrySet().stream()
                .filter(known -> known.getKey().matcher(head).find())
                .map(known -> "This seems to be " + known.getValue())
                .findFirst();
    }
}
