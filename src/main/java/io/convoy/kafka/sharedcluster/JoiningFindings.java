package io.convoy.kafka.sharedcluster;

import io.convoy.kafka.config.BrokerTemplate;
import io.convoy.kafka.config.OrderFindings;
import io.convoy.kafka.config.VersionChange;
import io.convoy.kafka.model.BrokerFile;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Produces plan findings about the versions and settings that would keep new brokers from joining the source cluster.
 */
final class JoiningFindings {

    private static final String VERSION = "target.version";
    private static final String SETTINGS = "target.settings";

    private JoiningFindings() {}

    static List<Finding> of(SharedClusterMigration move) {
        BrokerTemplate template = BrokerSettings.template(move);
        List<Finding> findings = new ArrayList<>(OrderFindings.of(template, move.nodes()));
        ofVersion(move).ifPresent(findings::add);
        ofInventoryVersion(move).ifPresent(findings::add);
        findings.addAll(ofListeners(move, template));
        findings.addAll(ofClusterWideSettings(template));
        if (move.quorum().isEmpty() && "".equals(move.inherited().settings().get("broker.rack"))) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    "racks",
                    "The old brokers have an empty broker.rack. Kafka counts that as a rack, and refuses to create topics"
                            + " as soon as a broker without a rack joins.",
                    "Give all old brokers a rack, or remove the line, and restart them one by one."));
        }
        return findings;
    }

    private static Optional<Finding> ofVersion(SharedClusterMigration move) {
        VersionChange versions = VersionChange.of(move.nodes().cluster());
        if (versions.isDowngrade()) {
            return Optional.of(new Finding(
                    Severity.BLOCKER,
                    VERSION,
                    "Brokers of Kafka " + versions.target() + " cannot join a cluster of the newer Kafka "
                            + versions.source() + ".",
                    "Choose " + versions.source() + " or later, or remove target.version."));
        }
        if (!versions.isChange()) {
            return Optional.empty();
        }
        if (move.quorum().isEmpty() && !versions.isTargetBefore(4, 0)) {
            return Optional.of(new Finding(
                    Severity.BLOCKER,
                    VERSION,
                    "Kafka " + versions.target() + " cannot use ZooKeeper, in which this cluster keeps its metadata.",
                    "Choose 3.9 or earlier, or move to a second cluster with kafka-mirror-maker or kafka-drain-out."));
        }
        String feature = move.quorum().isEmpty() ? "inter.broker.protocol.version" : "metadata.version";
        return Optional.of(new Finding(
                Severity.WARNING,
                VERSION,
                "The move is also an upgrade from Kafka " + versions.source() + " to " + versions.target()
                        + ". The cluster keeps its " + feature + ", so that a rollback stays possible.",
                "Check in Kafka's upgrade notes that your clients work with " + versions.target() + ". Raise " + feature
                        + " after the move."));
    }

    /**
     * Warns if the inventory's version differs from the running one. Earlier releases of Convoy discovered the pinned
     * protocol version instead of the software version.
     */
    private static Optional<Finding> ofInventoryVersion(SharedClusterMigration move) {
        String listed = move.nodes().cluster().version();
        return move.inherited()
                .running()
                .release()
                .filter(release -> new VersionChange(listed, release).isChange())
                .map(release -> new Finding(
                        Severity.WARNING,
                        "version",
                        "The brokers run Kafka " + release + ", but the inventory says " + listed + ".",
                        "Correct the cluster's version in the inventory, so that the right release is ordered."));
    }

    private static List<Finding> ofListeners(SharedClusterMigration move, BrokerTemplate template) {
        List<Finding> findings = new ArrayList<>();
        BrokerFile old = template.source();
        BrokerFile ordered = template.broker();
        old.listeners().forEach((name, protocol) -> {
            if (!protocol.equals(ordered.listeners().get(name))) {
                findings.add(new Finding(
                        Severity.BLOCKER,
                        SETTINGS,
                        "The new brokers would lack the listener " + name + " with " + protocol
                                + ". Its clients could not reach the partitions that have moved.",
                        "Keep every listener of the old brokers, and change listeners after the move."));
            }
        });
        if (!ordered.interBroker().equals(old.interBroker())) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    SETTINGS,
                    "The new brokers would use " + ordered.interBroker() + " between brokers, but the old ones use "
                            + old.interBroker() + ".",
                    "Keep the listener between brokers, and change it after the move."));
        }
        int port = move.nodes().port();
        if (advertises(old, port) && !advertises(ordered, port)) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    SETTINGS,
                    "The new brokers would not listen on port " + port + ", on which Convoy reaches the cluster.",
                    "Keep the port of access.contactPoints."));
        }
        return findings;
    }

    private static boolean advertises(BrokerFile file, int port) {
        return file.advertised().stream().anyMatch(listener -> listener.port() == port);
    }

    private static List<Finding> ofClusterWideSettings(BrokerTemplate template) {
        return template.overriddenChoices().stream()
                .map(
                        key -> new Finding(
                                Severity.BLOCKER,
                                SETTINGS,
                                key
                                        + " would have no effect: a dynamic default of the whole cluster takes precedence over the file.",
                                "Remove it, and change the default with kafka-configs.sh --entity-type brokers --entity-default."))
                .toList();
    }
}
