package io.convoy.kafka.planning;

import io.convoy.inventory.model.Plurals;
import io.convoy.kafka.managed.ServiceFindings;
import io.convoy.kafka.managed.ServiceTraces;
import io.convoy.kafka.model.InternalTopics;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.model.TopicShape;
import io.convoy.kafka.sharedcluster.AccessFindings;
import io.convoy.kafka.twoclusters.TwoClusterMigration;
import io.convoy.kafka.twoclusters.TwoClusterMigration.Seen;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Produces the plan findings of a migration in which clients switch to a separate cluster. */
final class TwoClusterFindings {

    private final TwoClusterMigration move;
    private final List<Finding> findings = new ArrayList<>();

    private TwoClusterFindings(TwoClusterMigration move) {
        this.move = move;
    }

    /** Returns the findings that apply whether or not records are copied. */
    static List<Finding> common(TwoClusterMigration move) {
        TwoClusterFindings findings = new TwoClusterFindings(move);
        Founding.objection(move)
                .ifPresent(objection -> findings.add(
                        Severity.BLOCKER, "target nodes", objection.reason() + ".", objection.remedy() + "."));
        findings.findings.addAll(AccessFindings.of(move.nodes()));
        findings.findings.addAll(ServiceFindings.ofLeaving(
                new ServiceTraces(move.nodes().cluster().labels(), move.seen().map(Seen::view), List.of())));
        move.seen().ifPresentOrElse(findings::ofSource, findings::ofNothing);
        return findings.findings;
    }

    /** Returns the findings about the data that stays behind when no records are copied. */
    static List<Finding> ofWhatStays(TwoClusterMigration move) {
        TwoClusterFindings findings = new TwoClusterFindings(move);
        findings.compacted();
        findings.streams();
        move.seen().ifPresent(findings::unclaimed);
        return findings.findings;
    }

    private void ofNothing() {
        findings.add(AccessFindings.unseen(move.nodes(), move.shutOut()));
    }

    private void ofSource(Seen seen) {
        List<PartitionId> offline = seen.view().partitions().stream()
                .filter(partition -> partition.replicas().leader().isEmpty())
                .map(PartitionState::id)
                .toList();
        if (!offline.isEmpty()) {
            add(
                    Severity.BLOCKER,
                    "partitions",
                    "Partitions without a leader, which no client can read: " + Objection.names(offline) + ".",
                    "Start their brokers again first.");
        }
        findings.addAll(FoundingFindings.of(move));
        replicas(seen);
        staying(seen.view());
        stateOfTools();
        add(
                Severity.NOTE,
                "security",
                "ACLs and quotas are copied. Passwords of SCRAM users and delegation tokens are not.",
                "Set them up in " + move.destination() + " before the consumers move.");
    }

    private void staying(KafkaView view) {
        List<String> staying = view.partitions().stream()
                .map(partition -> partition.id().topic())
                .distinct()
                .filter(InternalTopics::isDoubtful)
                .toList();
        if (!staying.isEmpty()) {
            add(
                    Severity.WARNING,
                    "topics that stay",
                    "These topics are not moved, because their names are those of Kafka's and MirrorMaker's own: "
                            + Objection.names(staying) + ".",
                    "If an application uses one of them, have it use a topic with another name first."
                            + " The source is deleted only after an override has named each that holds records as"
                            + " lost.");
        }
    }

    private void stateOfTools() {
        List<String> tools = move.topics().stream()
                .filter(TopicShape::isOfTools)
                .map(TopicShape::name)
                .toList();
        if (!tools.isEmpty()) {
            add(
                    Severity.WARNING,
                    "Kafka Connect and schemas",
                    "Kafka Connect and schema registries keep their own state in these topics: "
                            + Objection.names(tools) + ".",
                    "Stop them with the consumers, and start them in " + move.destination()
                            + " when the consumers start there.");
        }
    }

    private void replicas(Seen seen) {
        int brokers = move.nodes().target().size();
        List<String> fewer = seen.topics().stream()
                .filter(topic -> topic.replicationFactor() > brokers)
                .map(topic -> topic.name() + " (" + topic.replicationFactor() + ")")
                .toList();
        if (!fewer.isEmpty()) {
            add(
                    Severity.WARNING,
                    "replication",
                    move.destination() + " has " + Plurals.format(brokers, "broker") + "; topics with more replicas get "
                            + Plurals.format(brokers, "replica") + ", and min.insync.replicas is at most that number: "
                            + Objection.names(fewer)
                            + ".",
                    "Add brokers to the target if that is too few.");
        }
        int racks = racks(move.brokers().stream()
                .flatMap(broker -> broker.rack().stream())
                .toList());
        int before = racks(seen.view().brokers().stream()
                .flatMap(broker -> broker.rack().stream())
                .toList());
        if (racks < before) {
            add(
                    Severity.WARNING,
                    "racks",
                    "The source is in " + Plurals.format(before, "rack") + " and " + move.destination() + " in " + racks
                            + ".",
                    "Spread the target nodes over as many racks if the cluster must survive the loss of one.");
        }
    }

    private static int racks(List<String> racks) {
        Set<String> different = new HashSet<>(racks);
        return different.size();
    }

    private void compacted() {
        List<String> compacted = move.topics().stream()
                .filter(TopicShape::isCompacted)
                .map(TopicShape::name)
                .toList();
        if (!compacted.isEmpty()) {
            add(
                    Severity.WARNING,
                    "compacted topics",
                    "These topics are compacted. Their data stays behind and is deleted with the source: "
                            + Objection.names(compacted) + ".",
                    "Ask their owners to write the data again in " + move.destination()
                            + ", or use kafka-mirror-maker.");
        }
    }

    private void streams() {
        List<String> streams = move.topics().stream()
                .filter(TopicShape::isOfStreams)
                .map(TopicShape::name)
                .toList();
        if (!streams.isEmpty()) {
            add(
                    Severity.WARNING,
                    "Kafka Streams",
                    "Kafka Streams applications keep their state in topics of the source and start without state in"
                            + " the other cluster: " + Objection.names(streams) + ".",
                    "Ask their owners whether they can start without state.");
        }
    }

    private void unclaimed(Seen seen) {
        List<String> topics = seen.reading().unclaimed().stream()
                .map(PartitionId::topic)
                .distinct()
                .toList();
        if (!topics.isEmpty()) {
            add(
                    Severity.WARNING,
                    "readers",
                    "No consumer group has committed offsets for these topics, so Convoy cannot see who reads them or"
                            + " how far: "
                            + Objection.names(topics) + ".",
                    "Ask their owners. The source is deleted only after an override has named each such"
                            + " topic as lost.");
        }
    }

    private void add(Severity severity, String subject, String message, String remedy) {
        findings.add(new Finding(severity, subject, message, remedy));
    }
}
