package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.DocumentNode;
import io.convoy.inventory.gathering.ClusterIdentity;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactCollector;
import io.convoy.inventory.gathering.FactRow;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the Cassandra and Kafka services of a Docker Compose file, which it recognises by their images. */
final class ComposeFileReader implements DocumentFormatReader {

    private static final Pattern NUMERIC_SUFFIX = Pattern.compile("[-_]?\\d+$");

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
        List<ComposeService> services = document.get("services").entries().entrySet().stream()
                .map(entry -> ComposeService.of(entry.getKey(), entry.getValue()))
                .toList();
        boolean hasSeveralClusterIds = services.stream()
                        .map(ComposeService::clusterId)
                        .filter(id -> !id.isEmpty())
                        .distinct()
                        .count()
                > 1;
        String project = document.get("name").text();
        for (ComposeService service : services) {
            Optional<String> reason = service.findReasonToLeaveOut(collector.mapping());
            if (reason.isPresent()) {
                collector.leaveOut(
                        service.definition().location(),
                        "service '" + service.name() + "' is not a node: " + reason.get());
                continue;
            }
            String kind = service.findKind().orElseThrow();
            String cluster = hasSeveralClusterIds && kind.equals("kafka")
                    ? NUMERIC_SUFFIX.matcher(service.name()).replaceFirst("")
                    : project.isEmpty() ? kind : project;
            for (String host : listHosts(service, collector)) {
                FactRow row = toRow(service, kind, host);
                row.with(
                        Column.CLUSTER,
                        collector.mapping().clusters().containsKey(service.name()) ? service.name() : "");
                collector.guessValue(row, Column.CLUSTER, cluster, "no setting names a cluster");
                collector.add(row);
            }
        }
    }

    /** Returns the name of each container. Compose numbers the replicas of a service. */
    private static List<String> listHosts(ComposeService service, FactCollector collector) {
        DocumentNode definition = service.definition();
        DocumentNode replicas =
                definition.has("scale") ? definition.get("scale") : definition.getPath("deploy", "replicas");
        if (replicas.intValue() > HostRange.MAX_HOSTS) {
            throw collector
                    .problems()
                    .addAndReject(
                            replicas.location(), "These are more replicas than one cluster has: correct the number");
        }
        if (replicas.text().equals("0")) {
            collector.leaveOut(replicas.location(), "service '" + service.name() + "' has no replicas");
            return List.of();
        }
        return replicas.intValue() > 1
                ? IntStream.rangeClosed(1, replicas.intValue())
                        .mapToObj(number -> service.name() + "-" + number)
                        .toList()
                : List.of(
                        definition.has("hostname") ? definition.get("hostname").text() : service.name());
    }

    private static FactRow toRow(ComposeService service, String kind, String host) {
        FactRow row = FactRow.fromTool(service.definition().location())
                .with(Column.KIND, kind)
                .with(Column.VERSION, service.readVersion())
                .with(Column.HOST, host);
        service.definition()
                .get("networks")
                .entries()
                .values()
                .forEach(network ->
                        row.with(Column.ADDRESS, network.get("ipv4_address").text()));
        return kind.equals("kafka") ? addKafkaSettings(service, row) : addCassandraSettings(service, row);
    }

    private static FactRow addCassandraSettings(ComposeService service, FactRow row) {
        String seeds = service.getVariable("CASSANDRA_SEEDS");
        if (!seeds.isEmpty()) {
            List<String> ownNames = List.of(
                    service.name(),
                    row.getText(Column.HOST),
                    row.getText(Column.ADDRESS),
                    service.definition().get("container_name").text());
            row.withIdentity(ClusterIdentity.of(
                    "ring",
                    Stream.concat(
                                    Stream.of(seeds.split("[,\\s]+")).map(seed -> seed.replaceFirst(":\\d+$", "")),
                                    ownNames.stream())
                            .toList()));
        }
        return row.with(Column.CLUSTER, service.getVariable("CASSANDRA_CLUSTER_NAME"))
                .with(Column.DATACENTER, service.getVariable("CASSANDRA_DC", "CASSANDRA_DATACENTER"))
                .with(Column.RACK, service.getVariable("CASSANDRA_RACK"));
    }

    private static FactRow addKafkaSettings(ComposeService service, FactRow row) {
        ServerPropertiesReader.parseZooKeeperConnect(service.getKafkaSetting("ZOOKEEPER_CONNECT"), row);
        row.with(Column.RACK, service.getKafkaSetting("BROKER_RACK"))
                .with(Column.METADATA, service.getKafkaSetting("PROCESS_ROLES").isEmpty() ? "" : "kraft")
                .withIdentity(ClusterIdentity.of("cluster id", service.clusterId()))
                .withIdentity(
                        ServerPropertiesReader.identifyQuorum(service.getKafkaSetting("CONTROLLER_QUORUM_VOTERS")));
        return service.isController() ? row.asController() : row;
    }
}
