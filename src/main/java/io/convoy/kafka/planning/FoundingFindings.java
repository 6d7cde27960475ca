package io.convoy.kafka.planning;

import io.convoy.inventory.model.MigrationTarget;
import io.convoy.kafka.config.BrokerTemplate;
import io.convoy.kafka.config.InheritedSettings;
import io.convoy.kafka.config.OrderFindings;
import io.convoy.kafka.config.VersionChange;
import io.convoy.kafka.model.BrokerFile;
import io.convoy.kafka.model.Listener;
import io.convoy.kafka.twoclusters.TwoClusterMigration;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Produces plan findings about the version and the settings of the new cluster in a two-cluster migration. */
final class FoundingFindings {

    private FoundingFindings() {}

    static List<Finding> of(TwoClusterMigration move) {
        BrokerTemplate template = Founding.template(move);
        BrokerFile ordered = template.broker();
        List<Finding> findings = new ArrayList<>(OrderFindings.of(template, move.nodes()));
        ofVersion(VersionChange.of(move.nodes().cluster())).ifPresent(findings::add);
        ofControllerSecurity(template, ordered).ifPresent(findings::add);
        ofPort(move, template, ordered).ifPresent(findings::add);
        if (Founding.service(move).isPresent()) {
            findings.add(ofManagedSource(move, template, ordered));
        }
        if (ordered.settings().entrySet().stream()
                .anyMatch(setting -> setting.getKey().endsWith("sasl.enabled.mechanisms")
                        && setting.getValue().contains("SCRAM"))) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "SCRAM",
                    "The new cluster starts without SCRAM users, so neither its brokers nor Convoy can log in with SCRAM.",
                    "Add these users when you format the controllers' storage: kafka-storage.sh format --add-scram."));
        }
        if (!template.chosen().containsKey(Founding.AUTO_CREATE)) {
            findings.add(
                    new Finding(
                            Severity.NOTE,
                            "topic creation",
                            "The new brokers have " + Founding.AUTO_CREATE
                                    + "=false, so that no early client creates a topic with the"
                                    + " wrong number of partitions. This stays so after the move.",
                            "If clients rely on automatic creation, enable it after the move and restart the brokers one by one."));
        }
        return findings;
    }

    private static Finding ofManagedSource(TwoClusterMigration move, BrokerTemplate template, BrokerFile ordered) {
        String inherited =
                "The source's listeners and plugins belong to its managed service, so the new brokers inherit only"
                        + " the settings about data. They get the listeners " + ordered.listeners();
        List<String> undecided = InheritedSettings.droppedAccessKeys(move.sourceBroker()).stream()
                .filter(key -> !template.chosen().containsKey(key))
                .toList();
        return undecided.isEmpty()
                ? new Finding(
                        Severity.WARNING,
                        "settings",
                        inherited + ".",
                        "Put listeners, authentication and authorizer into target.settings unless every client may connect.")
                : new Finding(
                        Severity.BLOCKER,
                        "settings",
                        inherited + ", and would lack " + String.join(", ", undecided) + ".",
                        "Give each of these keys a value in target.settings; an empty authorizer.class.name means no authorizer.");
    }

    private static Optional<Finding> ofVersion(VersionChange versions) {
        return versions.isTargetBefore(3, 9)
                ? Optional.of(new Finding(
                        Severity.BLOCKER,
                        "target.version",
                        "The second cluster has a dynamic KRaft quorum, which needs Kafka 3.9 or later, but it would run "
                                + versions.target() + ".",
                        "Set target.version to 3.9 or later, and check that your clients work with that version."))
                : Optional.empty();
    }

    /**
     * Blocks a plain-text controller listener next to secured brokers, because it would bypass their authentication. A
     * ZooKeeper cluster has no controller listener to copy.
     */
    private static Optional<Finding> ofControllerSecurity(BrokerTemplate template, BrokerFile ordered) {
        String name = template.quorumListeners().get(0).name();
        String betweenBrokers = ordered.listeners().getOrDefault(ordered.interBroker(), BrokerFile.PLAINTEXT);
        boolean isDecided = template.source().controllerListenerNames().contains(name)
                || new BrokerFile(template.chosen(), Set.of()).protocols().containsKey(name);
        return isDecided
                        || betweenBrokers.equals(BrokerFile.PLAINTEXT)
                        || !BrokerFile.PLAINTEXT.equals(ordered.protocols().get(name))
                ? Optional.empty()
                : Optional.of(
                        new Finding(
                                Severity.BLOCKER,
                                "target.settings",
                                "The brokers use " + betweenBrokers
                                        + " between each other, but the source has no controller listener"
                                        + " whose security the new cluster could copy.",
                                "Set " + BrokerFile.PROTOCOL_MAP + " in target.settings to " + name
                                        + ":PROTOCOL. For SASL, also set"
                                        + " sasl.mechanism.controller.protocol and that listener's mechanisms and JAAS configuration."));
    }

    private static Optional<Finding> ofPort(TwoClusterMigration move, BrokerTemplate template, BrokerFile ordered) {
        boolean hasOwnContactPoints = move.nodes()
                .cluster()
                .target()
                .flatMap(MigrationTarget::access)
                .filter(access -> !access.contactPoints().isEmpty())
                .isPresent();
        int port = move.nodes().port();
        boolean isOffered = ordered.advertised().stream().anyMatch(listener -> listener.port() == port);
        return hasOwnContactPoints || isOffered
                ? Optional.empty()
                : Optional.of(new Finding(
                        template.chosen().containsKey(BrokerFile.LISTENERS) ? Severity.BLOCKER : Severity.WARNING,
                        "target.access",
                        "Convoy would look for the new brokers on port " + port + ", but they advertise "
                                + Listener.join(ordered.advertised()) + ".",
                        "Name the new cluster's addresses in target.access.contactPoints."));
    }
}
