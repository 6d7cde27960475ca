package io.convoy.engine.kafka.planning;

import io.convoy.engine.kafka.config.BrokerSettingsFindings;
import io.convoy.engine.kafka.config.BrokerTemplate;
import io.convoy.engine.kafka.config.InheritedSettings;
import io.convoy.engine.kafka.config.VersionChange;
import io.convoy.engine.kafka.connection.OptionalCall;
import io.convoy.engine.kafka.model.BrokerConfiguration;
import io.convoy.engine.kafka.model.Listener;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the version and the settings of the new Kafka cluster in a migration to a separate cluster. The results are
 * findings: notes, warnings and blocking errors that the migration plan shows to its reviewer, each with a subject, a
 * message and a remedy.
 */
final class NewClusterFindings {

    private static final String AUTHORIZER = "authorizer.class.name";

    private NewClusterFindings() {}

    static List<Finding> of(TwoClusterMigration migration) {
        BrokerTemplate template = NewClusterConfiguration.buildTemplate(migration);
        BrokerConfiguration newBroker = template.brokerConfiguration();
        List<Finding> findings = new ArrayList<>(BrokerSettingsFindings.of(template, migration.nodes()));
        checkVersion(VersionChange.of(migration.nodes().cluster())).ifPresent(findings::add);
        checkControllerSecurity(template, newBroker).ifPresent(findings::add);
        checkPort(migration, template, newBroker).ifPresent(findings::add);
        if (NewClusterConfiguration.findManagedService(migration).isPresent()) {
            findings.add(checkManagedSource(migration, template, newBroker));
        }
        if (migration.refusedCalls().contains(OptionalCall.BROKER_CONFIGS)
                && !template.targetSettings().containsKey(AUTHORIZER)) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    "target.settings",
                    "Convoy cannot read the settings of the source's brokers, so the new brokers would allow every client everything.",
                    "Grant the login DescribeConfigs on the cluster, or put listeners, authentication and " + AUTHORIZER
                            + " into target.settings. An empty value means no authorizer."));
        }
        if (newBroker.settings().entrySet().stream()
                .anyMatch(setting -> setting.getKey().endsWith("sasl.enabled.mechanisms")
                        && setting.getValue().contains("SCRAM"))) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "SCRAM",
                    "The new cluster starts without SCRAM users, so neither its brokers nor Convoy can log in with SCRAM.",
                    "Add these users when you format the controllers' storage: kafka-storage.sh format --add-scram."));
        }
        if (!template.targetSettings().containsKey(NewClusterConfiguration.AUTO_CREATE)) {
            findings.add(
                    new Finding(
                            Severity.NOTE,
                            "topic creation",
                            "The new brokers have " + NewClusterConfiguration.AUTO_CREATE
                                    + "=false, so that no early client creates a topic with the"
                                    + " wrong number of partitions. This stays so after the move.",
                            "If clients rely on automatic creation, enable it after the move and restart the brokers one by one."));
        }
        return findings;
    }

    private static Finding checkManagedSource(
            TwoClusterMigration migration, BrokerTemplate template, BrokerConfiguration newBroker) {
        String message =
                "The source's listeners and plugins belong to its managed service, so the new brokers inherit only"
                        + " the settings about data. They get the listeners " + newBroker.listeners();
        List<String> missingKeys = InheritedSettings.listDroppedAccessKeys(migration.sourceBroker()).stream()
                .filter(key -> !template.targetSettings().containsKey(key))
                .toList();
        return missingKeys.isEmpty()
                ? new Finding(
                        Severity.WARNING,
                        "settings",
                        message + ".",
                        "Put listeners, authentication and authorizer into target.settings unless every client may connect.")
                : new Finding(
                        Severity.BLOCKER,
                        "settings",
                        message + ", and would lack " + String.join(", ", missingKeys) + ".",
                        "Give each of these keys a value in target.settings; an empty authorizer.class.name means no authorizer.");
    }

    private static Optional<Finding> checkVersion(VersionChange versions) {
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
     * Returns a blocking finding if the brokers secure their inter-broker listener but the new controller listener
     * would default to plain text, which would bypass their authentication. This can happen when the source uses
     * ZooKeeper and so has no controller listener whose security could be copied.
     */
    private static Optional<Finding> checkControllerSecurity(BrokerTemplate template, BrokerConfiguration newBroker) {
        String name = template.quorumListeners().get(0).name();
        String interBrokerProtocol =
                newBroker.listeners().getOrDefault(newBroker.interBrokerListener(), BrokerConfiguration.PLAINTEXT);
        boolean isDecided = template.source().controllerListenerNames().contains(name)
                || new BrokerConfiguration(template.targetSettings(), Set.of())
                        .protocols()
                        .containsKey(name);
        return isDecided
                        || interBrokerProtocol.equals(BrokerConfiguration.PLAINTEXT)
                        || !BrokerConfiguration.PLAINTEXT.equals(
                                newBroker.protocols().get(name))
                ? Optional.empty()
                : Optional.of(
                        new Finding(
                                Severity.BLOCKER,
                                "target.settings",
                                "The brokers use " + interBrokerProtocol
                                        + " between each other, but the source has no controller listener"
                                        + " whose security the new cluster could copy.",
                                "Set " + BrokerConfiguration.PROTOCOL_MAP + " in target.settings to " + name
                                        + ":PROTOCOL. For SASL, also set"
                                        + " sasl.mechanism.controller.protocol and that listener's mechanisms and JAAS configuration."));
    }

    private static Optional<Finding> checkPort(
            TwoClusterMigration migration, BrokerTemplate template, BrokerConfiguration newBroker) {
        boolean hasOwnContactPoints = migration
                .nodes()
                .cluster()
                .target()
                .flatMap(MigrationTarget::access)
                .filter(access -> !access.contactPoints().isEmpty())
                .isPresent();
        int port = migration.nodes().clientPort();
        boolean isAdvertised = newBroker.advertisedListeners().stream().anyMatch(listener -> listener.port() == port);
        return hasOwnContactPoints || isAdvertised
                ? Optional.empty()
                : Optional.of(new Finding(
                        template.targetSettings().containsKey(BrokerConfiguration.LISTENERS)
                                ? Severity.BLOCKER
                                : Severity.WARNING,
                        "target.access",
                        "Convoy would look for the new brokers on port " + port + ", but they advertise "
                                + Listener.join(newBroker.advertisedListeners()) + ".",
                        "Name the new cluster's addresses in target.access.contactPoints."));
    }
}
