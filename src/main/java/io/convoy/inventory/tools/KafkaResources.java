package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.Part;
import io.convoy.inventory.foreign.RackSpread;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.Gathering;
import io.convoy.inventory.model.KafkaCluster;
import java.util.List;
import java.util.Locale;

/** Reads Strimzi's {@code Kafka} and {@code KafkaNodePool} resources. */
final class KafkaResources implements DocumentTool {

    private static final String CLUSTER = "strimzi.io/cluster";
    private static final String POOLS = "strimzi.io/node-pools";

    @Override
    public ImportFormat format() {
        return ImportFormat.STRIMZI;
    }

    @Override
    public boolean knows(Part document) {
        return document.at("apiVersion").text().startsWith("kafka.strimzi.io/")
                && List.of("Kafka", "KafkaNodePool")
                        .contains(document.at("kind").text());
    }

    @Override
    public void read(Part document, Gathering gathering) {
        if (document.at("kind").text().equals("KafkaNodePool")) {
            pool(document, gathering);
        } else {
            cluster(document, gathering);
        }
    }

    private static void cluster(Part document, Gathering gathering) {
        Part kafka = document.in("spec", "kafka");
        String name = document.in("metadata", "name").text();
        Part version = kafka.has("version") ? kafka.at("version") : document.in("status", "kafkaVersion");
        boolean hasZooKeeper = document.at("spec").has("zookeeper") && !isMigrated(document);
        FactRow row = FactRow.ofTool(document.place())
                .with(Column.CLUSTER, name)
                .with(Column.KIND, "kafka")
                .with(Column.VERSION, version.place(), version.text())
                .with(Column.CONTACT_POINTS, bootstrap(document))
                .with(Column.METADATA, hasZooKeeper ? "" : "kraft")
                .label(KafkaCluster.RUN_BY, document.place(), "strimzi");
        listeners(document).forEach(listener -> label(listener, row));
        gathering.add(row);
        // With node pools, which KRaft always uses, spec.kafka.replicas is ignored but may still be present.
        boolean hasPools = !hasZooKeeper
                || document.in("metadata", "annotations", POOLS).text().equals("enabled");
        if (!hasPools && kafka.at("replicas").number() > 0) {
            new RackSpread(kafka.at("replicas").number(), List.of("unknown"))
                    .addTo(gathering, kafka.place(), brokers -> brokers.with(Column.CLUSTER, name));
        }
    }

    /**
     * Returns whether the cluster has been migrated to KRaft, in which case a leftover {@code zookeeper} section means
     * nothing.
     */
    private static boolean isMigrated(Part document) {
        return document.in("metadata", "annotations", "strimzi.io/kraft").text().equals("enabled")
                || document.in("status", "kafkaMetadataState").text().equals("KRaft");
    }

    private static List<Part> listeners(Part document) {
        return document.in("spec", "kafka", "listeners").all().stream()
                .filter(listener -> listener.has("name") && listener.has("port"))
                .toList();
    }

    /** Adds a label with the listener's name, as the running brokers spell it, and its security protocol. */
    private static void label(Part listener, FactRow row) {
        String name = listener.at("name").text().toUpperCase(Locale.ROOT) + "-"
                + listener.at("port").text();
        boolean isEncrypted = listener.at("tls").text().equals("true");
        String login = listener.in("authentication", "type").text();
        boolean asksForPassword = !login.isEmpty() && !login.equals("tls");
        row.label(
                "listener-" + name,
                listener.place(),
                (asksForPassword ? "SASL_" : "") + (isEncrypted ? "SSL" : "PLAINTEXT"));
    }

    /**
     * Returns the bootstrap servers of a listener without TLS or authentication. Other listeners need credentials that
     * the resource does not contain.
     */
    private static String bootstrap(Part document) {
        List<String> open = listeners(document).stream()
                .filter(listener -> listener.at("tls").text().equals("false") && !listener.has("authentication"))
                .map(listener -> listener.at("name").text())
                .toList();
        return document.in("status", "listeners").all().stream()
                .filter(listener -> open.contains(listener.at("name", "type").text()))
                .map(listener -> listener.at("bootstrapServers").text())
                .findFirst()
                .orElse("");
    }

    private static void pool(Part document, Gathering gathering) {
        Part spec = document.at("spec");
        String name = document.in("metadata", "name").text();
        if (!spec.at("roles").texts().contains("broker")) {
            gathering.problems().notes().left(document.place(), "node pool '" + name + "' has no brokers");
            return;
        }
        gathering.problems().notes().guessed(document.place(), "node pool '" + name + "' is taken for a rack");
        new RackSpread(spec.at("replicas").number(), List.of(name)).addTo(gathering, spec.place(), row -> row.with(
                        Column.KIND, "kafka")
                .with(Column.CLUSTER, document.in("metadata", "labels", CLUSTER).text()));
    }
}
