package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.ConfluentVersions;
import io.convoy.inventory.foreign.DocumentNode;
import io.convoy.inventory.gathering.ClusterKindDetector;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactCollector;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.VersionExtractor;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads the Cassandra and Kafka services of a Docker Compose file, which it recognises by their images.
 *
 * <p>Each such service becomes one row for the import into Convoy's inventory. A row keeps the first non-blank value
 * that is set for a column, so later calls of {@code with} are fallbacks.
 */
final class ComposeFileReader implements DocumentFormatReader {

    /** Matches an image reference. Group 1 is the name without its registry and path, and group 2 is the tag. */
    private static final Pattern IMAGE = Pattern.compile("(?:.*/)?([^/:@]+)(?::([^@]+))?(?:@.*)?");

    private static final Pattern NUMERIC_SUFFIX = Pattern.compile("[-_]?\\d+$");
    private static final Pattern VARIABLE_WITH_DEFAULT = Pattern.compile("\\$\\{[^}:]*:?-?([^}]*)}");

    @Override
    public ImportFormat format() {
        return ImportFormat.COMPOSE;
    }

    @Override
    public boolean canRead(DocumentNode document) {
        return document.get("services").entries().values().stream().anyMatch(service -> service.has("image", "build"));
    }

    @Override
    public void read(DocumentNode document, FactCollector collector) {
        Set<String> clusterIds = document.get("services").entries().values().stream()
                .map(service ->
                        readEnvironmentVariables(service.get("environment")).getOrDefault("CLUSTER_ID", ""))
                .filter(id -> !id.isEmpty())
                .collect(Collectors.toSet());
        document.get("services").entries().forEach((name, service) -> {
            Matcher image = IMAGE.matcher(
                    VARIABLE_WITH_DEFAULT.matcher(service.get("image").text()).replaceAll("$1"));
            Optional<String> kind = image.matches() ? detectKind(image.group(1)) : Optional.empty();
            Map<String, String> environment = readEnvironmentVariables(service.get("environment"));
            if (kind.isEmpty()
                    || ClusterKindDetector.isAuxiliaryService(name)
                    || environment.getOrDefault("KAFKA_PROCESS_ROLES", "").equals("controller")) {
                collector.problems().notes().addIgnored(service.location(), "service '" + name + "' is not a node");
            } else {
                FactRow row = toNodeRow(name, service, environment)
                        .with(Column.KIND, kind.get())
                        .with(Column.VERSION, parseVersion(image));
                String project = document.get("name").text();
                String defaultClusterName = project.isEmpty() ? kind.get() : project;
                collector.guessValue(
                        row,
                        Column.CLUSTER,
                        clusterIds.size() > 1 ? NUMERIC_SUFFIX.matcher(name).replaceFirst("") : defaultClusterName,
                        "no setting names a cluster");
                collector.add(row);
            }
        });
    }

    /**
     * Returns whether an image runs Cassandra or Kafka; empty if neither. {@code cp-server} is Confluent's Kafka broker
     * image.
     */
    private static Optional<String> detectKind(String image) {
        return image.equals("cp-server") ? Optional.of("kafka") : ClusterKindDetector.findInName(image);
    }

    private static String parseVersion(Matcher image) {
        String tag = VersionExtractor.extractNumber(
                        Optional.ofNullable(image.group(2)).orElse(""))
                .replaceFirst("-.*", "");
        String version = image.group(1).startsWith("cp-") ? ConfluentVersions.toKafkaVersion(tag) : tag;
        return version.matches("\\d+(\\.\\d+){1,3}") ? version : "";
    }

    private static FactRow toNodeRow(String name, DocumentNode service, Map<String, String> environment) {
        FactRow row = FactRow.fromTool(service.location());
        environment.forEach((key, value) -> {
            switch (key) {
                case "CASSANDRA_CLUSTER_NAME" -> row.with(Column.CLUSTER, value);
                case "CASSANDRA_DC" -> row.with(Column.DATACENTER, value);
                case "CASSANDRA_RACK", "KAFKA_BROKER_RACK", "KAFKA_CFG_BROKER_RACK" -> row.with(Column.RACK, value);
                case "KAFKA_ZOOKEEPER_CONNECT", "KAFKA_CFG_ZOOKEEPER_CONNECT" ->
                    ServerPropertiesReader.parseZooKeeperConnect(value, row);
                case "KAFKA_PROCESS_ROLES", "KAFKA_CFG_PROCESS_ROLES" -> row.with(Column.METADATA, "kraft");
                default -> {}
            }
        });
        int replicas = service.getPath("deploy", "replicas").intValue();
        if (replicas > 1) {
            return row.with(Column.NODES, String.valueOf(replicas));
        }
        service.get("networks").entries().values().stream()
                .map(network -> network.get("ipv4_address").text())
                .forEach(address -> row.with(Column.ADDRESS, address));
        return row.with(Column.HOST, service.get("hostname").text()).with(Column.HOST, name);
    }

    /** Reads a service's environment variables, written either as a mapping or as a list of {@code NAME=value}. */
    private static Map<String, String> readEnvironmentVariables(DocumentNode environment) {
        Map<String, String> values = new LinkedHashMap<>();
        environment.entries().forEach((key, value) -> values.put(key, value.text()));
        List<String> pairs = environment.texts();
        pairs.stream()
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> values.put(pair[0], pair[1]));
        return values;
    }
}
