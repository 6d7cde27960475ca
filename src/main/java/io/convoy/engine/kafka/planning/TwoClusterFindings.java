package io.convoy.engine.kafka.planning;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.managed.ManagedServiceFindings;
import io.convoy.engine.kafka.managed.ServiceIndicators;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.services.ServiceFinder;
import io.convoy.engine.kafka.sharedcluster.AccessFindings;
import io.convoy.engine.kafka.sharedcluster.StrategyInputs.KafkaVersion;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration.SourceState;
import io.convoy.inventory.model.KafkaService;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.TopicSelection;
import io.convoy.migration.plan.model.TwoClusterStep;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks a Kafka migration in which clients switch to a separate cluster. The results are findings: notes, warnings and
 * blocking errors that the migration plan shows to its reviewer. An "override" in their texts is an operator's explicit
 * acceptance of a data loss.
 */
final class TwoClusterFindings {

    private final TwoClusterMigration migration;
    private final List<Finding> findings = new ArrayList<>();

    private TwoClusterFindings(TwoClusterMigration migration) {
        this.migration = migration;
    }

    /**
     * Returns the findings that apply to every migration to a separate cluster, whether or not MirrorMaker copies the
     * records.
     */
    static List<Finding> forAllStrategies(TwoClusterMigration migration) {
        TwoClusterFindings collector = new TwoClusterFindings(migration);
        migration
                .nodes()
                .existingTarget()
                .map(ExistingTargetFindings::describeOptions)
                .ifPresent(collector.findings::addAll);
        NewClusterConfiguration.findBlocker(migration)
                .filter(blocker -> !migration.isIntoExisting())
                .ifPresent(blocker -> collector.addFinding(
                        Severity.BLOCKER, "target nodes", blocker.reason() + ".", blocker.remedy() + "."));
        collector.findings.addAll(AccessFindings.of(migration.nodes()));
        if (migration.part().isEmpty()) {
            collector.findings.addAll(ManagedServiceFindings.forTwoClusters(new ServiceIndicators(
                    migration.nodes().cluster().labels(),
                    migration.sourceState().map(SourceState::view),
                    List.of())));
        }
        collector.findings.addAll(SourceFindings.of(migration));
        migration.sourceState().ifPresentOrElse(collector::checkSource, collector::reportUnobservedSource);
        return collector.findings;
    }

    /**
     * Returns warnings about the data that stays in the old cluster under the drain-out strategy, which copies no
     * records and only lets consumers read the old cluster to its end.
     */
    static List<Finding> forDrainOut(TwoClusterMigration migration) {
        TwoClusterFindings collector = new TwoClusterFindings(migration);
        collector.checkCompactedTopics();
        collector.checkStreamsTopics(
                "Kafka Streams applications keep their state in topics of the source and start without state in"
                        + " the other cluster",
                "Ask their owners whether they can start without state.");
        migration.sourceState().ifPresent(collector::checkTopicsWithoutGroup);
        return collector.findings;
    }

    /** Returns the warnings about topics that MirrorMaker cannot move safely, or that Convoy cannot watch. */
    static List<Finding> forMirrorMaker(TwoClusterMigration migration) {
        TwoClusterFindings collector = new TwoClusterFindings(migration);
        boolean hasPrefix = migration
                .nodes()
                .cluster()
                .target()
                .flatMap(target -> target.clients().prefixedTopics())
                .orElse(false);
        if (!hasPrefix) {
            collector.checkRenamedTopics();
        }
        collector.checkMarkers();
        collector.checkStreamsTopics(
                hasPrefix
                        ? "Kafka Streams applications start without their state, because target.prefixedTopics renames the copies of these topics"
                        : "A Kafka Streams application writes to " + migration.destination()
                                + " as soon as it starts there, and cannot go back from then on. In a cluster without applications, that is before the point of no return",
                "Declare each as an application. Delete its local state directories before it starts in "
                        + migration.destination() + ".");
        if (KafkaVersion.parse(migration.nodes().cluster().version()).isBefore(2, 8)) {
            collector.addFinding(
                    Severity.WARNING,
                    "topic ids",
                    "Topics have no ids before Kafka 2.8. MirrorMaker can skip records of a topic that is deleted and"
                            + " created again, and Convoy sees that only if the topic is missing or shorter at a poll.",
                    "Do not recreate topics during the move.");
        }
        return collector.findings;
    }

    private void checkMarkers() {
        List<String> loaded = Stream.concat(
                        new ServiceFinder(migration)
                                .listServices(KafkaService.Kind.SCHEMA_REGISTRY).stream()
                                        .map(registry -> "the " + registry.describe()),
                        migration.topics().stream()
                                .filter(topic -> topic.isIn(TopicSelection.COMPACTED))
                                .map(topic -> "the readers of " + topic.name()))
                .toList();
        if (!loaded.isEmpty()) {
            addFinding(
                    Severity.WARNING,
                    "transaction markers",
                    "Each copy ends with a transaction marker, which consumers never receive. A client that loads a topic until it gets the record at the last offset never becomes ready. This may affect "
                            + MigrationBlocker.abbreviateList(loaded) + ".",
                    "Try them on the copy while the run waits at the point of no return. Start a registry there read-only, at its newUrl, and Convoy compares its schemas.");
        }
    }

    /** IdentityReplicationPolicy takes these topics for MirrorMaker's heartbeats, and prefixes them with the source's alias. */
    private void checkRenamedTopics() {
        List<String> renamed = migration.topics().stream()
                .map(TopicDefinition::name)
                .filter(name -> name.endsWith("heartbeats"))
                .toList();
        if (!renamed.isEmpty()) {
            addFinding(
                    Severity.BLOCKER,
                    "topic names",
                    "MirrorMaker renames each topic whose name ends in 'heartbeats', so the planned copies would stay empty: "
                            + MigrationBlocker.abbreviateList(renamed) + ".",
                    "Replace them with topics of other names, set target.prefixedTopics, or choose another strategy.");
        }
    }

    private void reportUnobservedSource() {
        findings.add(AccessFindings.unobservedCluster(migration.nodes(), migration.accessFailure()));
    }

    private void checkStandaloneGroups(SourceState sourceState) {
        List<String> groups = sourceState.consumption().groups().stream()
                .filter(GroupState::isStandalone)
                .map(GroupState::name)
                .toList();
        if (!groups.isEmpty()) {
            addFinding(
                    Severity.WARNING,
                    "own checkpoints",
                    "These groups commit without members, as Flink and Spark do: "
                            + MigrationBlocker.abbreviateList(groups)
                            + ". If they resume from their own checkpoints, they skip records in "
                            + migration.destination() + ", and Convoy cannot see that.",
                    "Have their owners prepare to discard the stored offsets, and to start at those that Convoy commits for the group.");
        }
    }

    private void checkSource(SourceState sourceState) {
        List<PartitionId> offlinePartitions = sourceState.view().partitions().stream()
                .filter(partition -> partition.replicas().leader().isEmpty())
                .map(PartitionState::id)
                .toList();
        if (!offlinePartitions.isEmpty()) {
            addFinding(
                    Severity.BLOCKER,
                    "partitions",
                    "Partitions without a leader, which no client can read: "
                            + MigrationBlocker.abbreviateList(offlinePartitions) + ".",
                    "Start their brokers again first.");
        }
        if (!migration.isIntoExisting()) {
            findings.addAll(NewClusterFindings.of(migration));
        }
        checkReplication(sourceState);
        checkUnmigratedTopics(sourceState.view());
        checkServices();
        checkStandaloneGroups(sourceState);
        migration
                .destinationState()
                .flatMap(TwoClusterMigration.DestinationState::export)
                .ifPresentOrElse(this::describeExport, this::describeCopiedAccess);
    }

    private void describeExport(TwoClusterStep.CopyAccess.Export export) {
        addFinding(
                Severity.WARNING,
                "security",
                "Convoy creates no ACLs in " + migration.destination()
                        + switch (export) {
                            case ACLS ->
                                ", because its owner manages them or the login lacks ALTER on the cluster. It lists the rules, and waits until they exist.";
                            case POLICIES ->
                                ", because they do not apply to IAM roles. It lists the rules, but cannot verify the policies.";
                        }
                        + " Nothing keeps a producer from writing there too early.",
                "Give the list of the step copy-access to the destination's owner, and have the clients' logins set up.");
    }

    private void describeCopiedAccess() {
        addFinding(
                Severity.NOTE,
                "security",
                (migration.isIntoExisting() ? "ACLs" : "ACLs and quotas")
                        + " are copied, and compared again at each client gate and before the deletion. Passwords of"
                        + " SCRAM users and delegation tokens are neither copied nor compared.",
                "Set them up in " + migration.destination() + " before the consumers move.");
    }

    private void checkUnmigratedTopics(KafkaView view) {
        if (!migration.keepsSource()
                && view.partitions().stream()
                        .anyMatch(partition -> partition.id().topic().equals(InternalTopics.AUDIT_LOG))) {
            addFinding(
                    Severity.WARNING,
                    "audit log",
                    InternalTopics.AUDIT_LOG + " is not moved, and is deleted with the source.",
                    "Export its records first if you must keep them.");
        }
        List<String> unmigratedTopics = view.partitions().stream()
                .map(partition -> partition.id().topic())
                .distinct()
                .filter(InternalTopics::isPossiblyUserTopic)
                .toList();
        if (!unmigratedTopics.isEmpty()) {
            addFinding(
                    Severity.WARNING,
                    "topics that stay",
                    "These topics are not moved, because their names are those of Kafka's and MirrorMaker's own: "
                            + MigrationBlocker.abbreviateList(unmigratedTopics) + ".",
                    "If an application uses one of them, have it use a topic with another name first."
                            + (migration.keepsSource()
                                    ? ""
                                    : " The source is deleted only after an override has named each that holds records as"
                                            + " lost."));
        }
    }

    /** Reports the services that move, and topics that suggest a Kafka Connect cluster although none was found. */
    private void checkServices() {
        ServiceFinder services = new ServiceFinder(migration);
        findings.addAll(services.listFindings());
        List<String> toolTopics = migration.topics().stream()
                .filter(TopicDefinition::isConnectStateTopic)
                .map(TopicDefinition::name)
                .toList();
        if (!toolTopics.isEmpty()
                && services.listServices(KafkaService.Kind.CONNECT).isEmpty()) {
            addFinding(
                    Severity.WARNING,
                    KafkaService.Kind.CONNECT.displayName(),
                    "No Kafka Connect worker runs, but workers seem to keep their own state in these topics: "
                            + MigrationBlocker.abbreviateList(toolTopics) + ".",
                    "If that Connect cluster is still in use, start it or list it in target.services, and plan again.");
        }
    }

    private void checkReplication(SourceState sourceState) {
        if (migration.isIntoExisting() && migration.existingBrokers().isEmpty()) {
            return;
        }
        List<Optional<String>> targetRacks = migration
                .existingBrokers()
                .map(live -> live.brokers().stream().map(KafkaView.LiveBroker::rack))
                .orElseGet(() -> migration.newBrokers().stream().map(broker -> broker.rack()))
                .toList();
        int brokerCount = targetRacks.size();
        List<String> reducedTopics = sourceState.topics().stream()
                .filter(topic -> topic.replicationFactor() > brokerCount)
                .map(topic -> topic.name() + " (" + topic.replicationFactor() + ")")
                .toList();
        if (!reducedTopics.isEmpty()) {
            addFinding(
                    Severity.WARNING,
                    "replication",
                    migration.destination() + " has " + Plurals.format(brokerCount, "broker")
                            + "; topics with more replicas get "
                            + Plurals.format(brokerCount, "replica")
                            + ", and min.insync.replicas is at most that number: "
                            + MigrationBlocker.abbreviateList(reducedTopics)
                            + ".",
                    "Add brokers to the target if that is too few.");
        }
        int targetRackCount = countDistinctRacks(
                targetRacks.stream().flatMap(Optional::stream).toList());
        int sourceRackCount = countDistinctRacks(sourceState.view().brokers().stream()
                .flatMap(broker -> broker.rack().stream())
                .toList());
        if (targetRackCount < sourceRackCount) {
            addFinding(
                    Severity.WARNING,
                    "racks",
                    "The source is in " + Plurals.format(sourceRackCount, "rack") + " and " + migration.destination()
                            + " in " + targetRackCount + ".",
                    "Spread the target nodes over as many racks if the cluster must survive the loss of one.");
        }
    }

    private static int countDistinctRacks(List<String> racks) {
        Set<String> distinctRacks = new HashSet<>(racks);
        return distinctRacks.size();
    }

    private void checkCompactedTopics() {
        List<String> compacted = migration.topics().stream()
                .filter(TopicDefinition::isCompacted)
                .map(TopicDefinition::name)
                .toList();
        if (!compacted.isEmpty()) {
            addFinding(
                    Severity.WARNING,
                    "compacted topics",
                    "These topics are compacted. Their data stays behind"
                            + (migration.keepsSource() ? ": " : " and is deleted with the source: ")
                            + MigrationBlocker.abbreviateList(compacted) + ".",
                    "Ask their owners to write the data again in " + migration.destination()
                            + ", or use kafka-mirror-maker.");
        }
    }

    private void checkStreamsTopics(String consequence, String remedy) {
        List<String> streams = migration.topics().stream()
                .filter(TopicDefinition::isStreamsTopic)
                .map(TopicDefinition::name)
                .toList();
        if (!streams.isEmpty()) {
            addFinding(
                    Severity.WARNING,
                    "Kafka Streams",
                    consequence + ": " + MigrationBlocker.abbreviateList(streams) + ".",
                    remedy);
        }
    }

    private void checkTopicsWithoutGroup(SourceState sourceState) {
        List<String> topics = sourceState.consumption().findPartitionsWithoutGroup().stream()
                .map(PartitionId::topic)
                .distinct()
                .toList();
        if (!topics.isEmpty()) {
            addFinding(
                    Severity.WARNING,
                    "readers",
                    "No consumer group has committed offsets for these topics, so Convoy cannot see who reads them or"
                            + " how far: "
                            + MigrationBlocker.abbreviateList(topics) + ".",
                    "Ask their owners. " + (migration.keepsSource() ? "The move ends" : "The source is deleted")
                            + " only after an override has named each such" + " topic as lost.");
        }
    }

    private void addFinding(Severity severity, String subject, String message, String remedy) {
        findings.add(new Finding(severity, subject, message, remedy));
    }
}
