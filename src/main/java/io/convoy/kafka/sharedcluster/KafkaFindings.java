package io.convoy.kafka.sharedcluster;

import io.convoy.base.ByteSize;
import io.convoy.kafka.managed.ServiceFindings;
import io.convoy.kafka.managed.ServiceTraces;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.partitions.MovePace;
import io.convoy.kafka.reassignment.ReassignmentPreview;
import io.convoy.plan.model.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects all plan findings of the shared-cluster strategy. */
final class KafkaFindings {

    private KafkaFindings() {}

    static List<Finding> of(SharedClusterMigration move, Optional<ReassignmentPreview> preview) {
        List<Finding> findings = new ArrayList<>(ServiceFindings.ofJoining(traces(move)));
        if (move.observed().isEmpty()) {
            findings.add(AccessFindings.unseen(move.nodes(), move.shutOut()));
        }
        // If new brokers cannot join or the cluster cannot be read, the other findings are irrelevant.
        return findings.isEmpty() ? ofOwnBrokers(move, move.observed().orElseThrow(), preview) : findings;
    }

    private static ServiceTraces traces(SharedClusterMigration move) {
        return new ServiceTraces(
                move.nodes().cluster().labels(),
                move.observed(),
                move.inherited().listeners().keySet());
    }

    private static List<Finding> ofOwnBrokers(
            SharedClusterMigration move, KafkaView view, Optional<ReassignmentPreview> preview) {
        List<Finding> findings = new ArrayList<>();
        findings.addAll(AccessFindings.of(move.nodes()));
        preview.ifPresent(seen -> findings.addAll(PlacementFindings.of(move, seen)));
        preview.flatMap(ReassignmentPreview::copies)
                .flatMap(new LinkSpeed(move)::finding)
                .ifPresent(findings::add);
        findings.addAll(MetadataFindings.of(move));
        findings.addAll(ofSource(move));
        findings.addAll(JoiningFindings.of(move));
        findings.addAll(ofThrottle(move));
        ofCanary(move, view).ifPresent(findings::add);
        findings.addAll(LeaderFindings.of(move));
        ProducerWaits.of(move).finding().ifPresent(findings::add);
        findings.add(ofAcks());
        findings.add(ofClients(move));
        return findings;
    }

    private static Finding ofAcks() {
        return new Finding(
                Finding.Severity.WARNING,
                "acks",
                "Every partition changes its leader, and producers with acks=1 or acks=0 can lose records at each change"
                        + " without an error. acks=1 is the default of Java clients before 3.0. Brokers do not report a"
                        + " producer's acks, and the loss does not show in offsets.",
                "Have every producer that must not lose records use acks=all before partitions move.");
    }

    private static Finding ofClients(SharedClusterMigration move) {
        boolean isSeen = CutoverDrafts.hasJmx(move);
        return new Finding(
                Finding.Severity.NOTE,
                "clients",
                "A running client keeps working with an old bootstrap list after the old brokers have stopped, but"
                        + " fails at its next restart. Convoy finds group members and idempotent producers that were not restarted"
                        + (isSeen ? ", and clients that send requests to old brokers," : ",")
                        + " but not clients that are switched off during the move.",
                isSeen
                        ? "When the cutover step has started, change bootstrap.servers of every client and restart it."
                        : "Set access.jmx of the brokers in the inventory. Without it Convoy cannot see which clients"
                                + " were restarted with the old list, and a person must confirm that none was.");
    }

    private static List<Finding> ofSource(SharedClusterMigration move) {
        return move.strangers().isEmpty()
                ? List.of()
                : List.of(new Finding(
                        Finding.Severity.BLOCKER,
                        "brokers",
                        "Brokers that the inventory does not name, neither as source nor as target: "
                                + Objection.names(move.strangers()),
                        "Name every broker's address in the inventory."));
    }

    private static Optional<Finding> ofCanary(SharedClusterMigration move, KafkaView view) {
        return move.canaryTopic()
                .map(topic -> view.hasTopic(topic)
                        ? ofCanary(topic, view.dataOf(topic))
                        : new Finding(
                                Finding.Severity.BLOCKER,
                                "canary",
                                "Topic " + topic + ", named in target.canaryTopic, does not exist.",
                                "Create it with as many replicas as the other topics, or remove target.canaryTopic."));
    }

    private static Finding ofCanary(String topic, ByteSize data) {
        return new Finding(
                Finding.Severity.WARNING,
                "canary",
                "While partitions move, Convoy writes empty records to topic " + topic + ", which holds " + data
                        + " now and moves first. If the acknowledgement of a record takes longer than "
                        + MovePace.BEARABLE.toMillis() + " ms, brokers copy half as many partitions at a time.",
                "Make sure that no client reads it, that it is not compacted, and that it has several partitions.");
    }

    /**
     * Blocks a throttle that is not above a partition's write rate, because the copy would never finish and the
     * reassignment would never end.
     */
    private static List<Finding> ofThrottle(SharedClusterMigration move) {
        List<PartitionId> outrunning =
                move.throttle().map(rate -> move.traffic().outrunning(rate)).orElse(List.of());
        return outrunning.isEmpty()
                ? List.of()
                : List.of(new Finding(
                        Finding.Severity.BLOCKER,
                        "throttle",
                        "Clients write at least as fast as target.throttle lets a broker copy, so the copy would never"
                                + " end: " + Objection.names(outrunning),
                        "Raise target.throttle well above the write rate of each partition, or remove it."));
    }
}
