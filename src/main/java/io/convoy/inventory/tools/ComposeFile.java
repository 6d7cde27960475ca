package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.ConfluentVersions;
import io.convoy.inventory.foreign.Part;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.Gathering;
import io.convoy.inventory.gathering.Kinds;
import io.convoy.inventory.gathering.VersionWords;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the Cassandra and Kafka services of a Docker Compose file, which it recognises by their images. */
final class ComposeFile implements DocumentTool {

    private static final Pattern IMAGE = Pattern.compile("(?:.*/)?([^/:@]+)(?::([^@]+))?(?:@.*)?");
    private static final Pattern NUMBER = Pattern.compile("[-_]?\\d+$");
    private static final Pattern DEFAULTED = Pattern.compile("\\$\\{[^}:]*:?-?([^}]*)}");

    @Override
    public ImportFormat format() {
        return ImportFormat.COMPOSE;
    }

    @Override
    public boolean knows(Part document) {
        return document.at("services").entries().values().stream().anyMatch(service -> service.has("image", "build"));
    }

    @Override
    public void read(Part document, Gathering gathering) {
        Set<String> clusters = document.at("services").entries().values().stream()
                .map(service -> environment(service.at("environment")).getOrDefault("CLUSTER_ID", ""))
                .filter(id -> !id.isEmpty())
                .collect(Collectors.toSet());
        document.at("services").entries().forEach((name, service) -> {
            Matcher image =
                    IMAGE.matcher(DEFAULTED.matcher(service.at("image").text()).replaceAll("$1"));
            Optional<String> kind = image.matches() ? kind(image.group(1)) : Optional.empty();
            Map<String, String> environment = environment(service.at("environment"));
            if (kind.isEmpty()
                    || Kinds.isOther(name)
                    || environment.getOrDefault("KAFKA_PROCESS_ROLES", "").equals("controller")) {
                gathering.problems().notes().left(service.place(), "service '" + name + "' is not a node");
            } else {
                FactRow row = node(name, service, environment)
                        .with(Column.KIND, kind.get())
                        .with(Column.VERSION, version(image));
                String project = document.at("name").text();
                String called = project.isEmpty() ? kind.get() : project;
                gathering.guess(
                        row,
                        Column.CLUSTER,
                        clusters.size() > 1 ? NUMBER.matcher(name).replaceFirst("") : called,
                        "no setting names a cluster");
                gathering.add(row);
            }
        });
    }

    private static Optional<String> kind(String image) {
        return image.equals("cp-server") ? Optional.of("kafka") : Kinds.in(image);
    }

    private static String version(Matcher image) {
        String tag = VersionWords.number(Optional.ofNullable(image.group(2)).orElse(""))
                .replaceFirst("-.*", "");
        String version = image.group(1).startsWith("cp-") ? ConfluentVersions.kafka(tag) : tag;
        return version.matches("\\d+(\\.\\d+){1,3}") ? version : "";
    }

    private static FactRow node(String name, Part service, Map<String, String> environment) {
        FactRow row = FactRow.ofTool(service.place());
        environment.forEach((key, value) -> {
            switch (key) {
                case "CASSANDRA_CLUSTER_NAME" -> row.with(Column.CLUSTER, value);
                case "CASSANDRA_DC" -> row.with(Column.DATACENTER, value);
                case "CASSANDRA_RACK", "KAFKA_BROKER_RACK", "KAFKA_CFG_BROKER_RACK" -> row.with(Column.RACK, value);
                case "KAFKA_ZOOKEEPER_CONNECT", "KAFKA_CFG_ZOOKEEPER_CONNECT" -> ServerProperties.zookeeper(value, row);
                case "KAFKA_PROCESS_ROLES", "KAFKA_CFG_PROCESS_ROLES" -> row.with(Column.METADATA, "kraft");
                default -> {}
            }
        });
        int replicas = service.in("deploy", "replicas").number();
        if (replicas > 1) {
            return row.with(Column.NODES, String.valueOf(replicas));
        }
        service.at("networks").entries().values().stream()
                .map(network -> network.at("ipv4_address").text())
                .forEach(address -> row.with(Column.ADDRESS, address));
        return row.with(Column.HOST, service.at("hostname").text()).with(Column.HOST, name);
    }

    /** Reads a service's environment variables, written either as a mapping or as a list of {@code NAME=value}. */
    private static Map<String, String> environment(Part environment) {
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
