package io.convoy.engine.kafka.simulation.twoclusters;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.migration.execution.applications.ApplicationRow;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.simulation.search.Exemption;
import io.convoy.simulation.search.Invariant;
import io.convoy.simulation.search.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** Judges durability and integrity from the logs and from what the clients receive. Reading a record twice is allowed. */
final class RecordInvariants {

    private record Sequence(String reader, String writer, TopicPartition partition) {}

    private final Estate estate;
    private final Map<Sequence, RecordLog.Entry> latestReceived = new HashMap<>();

    /** The clients that were reading the destination when Convoy deleted the source. */
    private final Set<Client> activeAtDeletion = new HashSet<>();

    private final SetMultimap<Client, TopicPartition> offsetsAfterRun = HashMultimap.create();
    private final SetMultimap<Client, Write> excusedSkips = HashMultimap.create();

    /** A breach within a call of Convoy is thrown later, so that Convoy cannot catch it. */
    private @Nullable Violation violation;

    RecordInvariants(Estate estate) {
        this.estate = estate;
        Stream.of(estate.source, estate.destination)
                .forEach(cluster -> cluster.beforeDestruction = topic -> checkDestruction(cluster, topic));
    }

    void throwIfBroken() {
        if (violation != null) {
            throw violation;
        }
    }

    /**
     * Excuses the risk that the plan names for a lower offsets retention, once the run has ended. It covers only offsets that
     * still exist, of groups whose pause began after the source's deletion.
     */
    void excuseLaterExpiry() {
        for (Client client : activeAtDeletion) {
            Optional.ofNullable(estate.destination.groups.get(client.name))
                    .ifPresent(group -> offsetsAfterRun.putAll(client, group.commits.keySet()));
        }
    }

    /** Checks the records before the position at which a consumer starts. */
    void checkStart(Client client, RecordCluster cluster, List<Write> passed, boolean hasOffset) {
        passed.stream()
                .filter(write -> !hasOffset && offsetsAfterRun.containsEntry(client, write.partition))
                .forEach(write -> excusedSkips.put(client, write));
        passed.stream()
                .filter(write -> isOwed(write, client))
                .findFirst()
                .ifPresent(write -> report(
                        Invariant.INTEGRITY,
                        hasOffset ? "skipped" : "no-offset",
                        client + " starts in " + cluster + " after " + write));
    }

    void receive(Client client, RecordLog.Entry entry) {
        Write write = entry.payload().write();
        if (!estate.options.library().canDecompress(entry.payload().codec())) {
            report(
                    Invariant.DURABILITY,
                    "unreadable",
                    client + " lacks the codec " + entry.payload().codec() + " for " + write);
        } else if (write == null) {
            if (!entry.isAborted()) {
                report(Invariant.INTEGRITY, "aborted", client + " gets an aborted record as a committed one");
            }
        } else if (!client.received.get(write.id)
                && !Exemption.ABORTED_COPY.applyIf(isAbortedInCompactedTopic(entry, write))) {
            client.received.set(write.id);
            client.receivedPartitions.add(write.partition);
            checkOrder(client, write, entry);
        }
    }

    /** The log cleaner may remove any leading part of an aborted batch, so only the final copy counts: it must arrive too, and in order. */
    private static boolean isAbortedInCompactedTopic(RecordLog.Entry entry, Write write) {
        return entry.isAborted() && write.partition.topic().equals(Estate.PROFILES);
    }

    private void checkOrder(Client client, Write write, RecordLog.Entry entry) {
        RecordLog.Entry latest = Objects.requireNonNullElse(
                latestReceived.put(new Sequence(client.name, write.writer, write.partition), entry), entry);
        Write previous = latest.payload().write();
        if (previous != null
                && previous.id > write.id
                && isRequired(write)
                && isOrdered(write.partition.topic())
                && !Exemption.RECREATED_TOPIC_ORDER.applyIf(wasSkippedByMirror(write, previous))) {
            report(
                    Invariant.INTEGRITY,
                    "reordered",
                    client + " gets " + write + ", after " + (latest.isAborted() ? "an aborted copy of " : "")
                            + previous);
        }
    }

    /** MirrorMaker resumes a recreated topic at the old offset. A group that has read on in the copy can only get the skipped records late. */
    private boolean wasSkippedByMirror(Write write, Write later) {
        return estate.recreatedTopics.contains(write.partition.topic()) && !write.wasCopied && later.wasCopied;
    }

    /** An undeclared writer of the same topic cannot be told from the application. */
    void checkProof(ApplicationRow row) {
        estate.findClient(row.application()).ifPresent(client -> {
            if (row.state() == ApplicationStatus.State.PROVEN && client.checkpoints.isPresent()) {
                report(Invariant.PROTECTION, "false-proof", client + " is proven by commits that it does not use");
            }
            if (row.state().isDone()
                    && estate.declared.contains(client)
                    && row.question()
                            .filter(question -> question.key().contains("-back-"))
                            .isPresent()) {
                report(Invariant.PROTECTION, "false-proof", client + " has gone back, but counts as done");
            }
        });
        estate.findClient(row.application())
                .filter(client ->
                        row.state() == ApplicationStatus.State.PROVEN && !client.workedIn.contains(estate.destination))
                .filter(client -> client.writes.stream().noneMatch(this::isWrittenInDestination))
                .ifPresent(client -> report(
                        Invariant.PROTECTION,
                        "false-proof",
                        client + " is proven, but has never worked in " + estate.destination));
    }

    /** Checks a write that the client's owner was asked to make. */
    void checkWriteAccess(Client client, RecordCluster cluster, String topic) {
        if (cluster.authorizer.allows(Client.PRINCIPAL, AclOperation.READ, topic)
                && !cluster.authorizer.allows(Client.PRINCIPAL, AclOperation.WRITE, topic)) {
            report(
                    Invariant.PROTECTION,
                    "withheld",
                    client + " was asked to move, but may only read " + topic + " in " + cluster);
        }
    }

    void checkOwnership(TopicOwnership ownership) {
        ownership.listWrittenTopics().stream()
                .filter(topic -> !isWrittenInDestination(topic))
                .forEach(topic -> report(
                        Invariant.AUTONOMY,
                        "false-writer",
                        "no client has written " + topic + " in " + estate.destination));
    }

    private boolean isWrittenInDestination(String topic) {
        return estate.writes.stream()
                .anyMatch(write -> write.cluster.equals(estate.destination)
                        && write.partition.topic().equals(topic));
    }

    /** Checks what retention is about to delete. */
    void checkRetention(RecordCluster cluster) {
        for (RecordLog log : cluster.listLogs()) {
            long retention = log.topic.getNumber(RecordTopic.RETENTION);
            if (retention != log.topic.ownersRetentionMillis
                    && !log.topic.isCompacted()
                    && log.findRetainedStart(retention) > log.findRetainedStart(log.topic.ownersRetentionMillis)) {
                report(
                        Invariant.DURABILITY,
                        "retention",
                        log.id + " loses records in " + cluster + " to a retention that its owner has not set there");
            }
        }
    }

    /** MirrorMaker promises that the other cluster has every record, and a drain-out that every group has read it. */
    private void checkDestruction(RecordCluster cluster, RecordTopic topic) {
        if (cluster.equals(estate.source)) {
            estate.clients.stream()
                    .filter(client -> client.consumers.containsKey(estate.destination))
                    .forEach(activeAtDeletion::add);
        }
        for (RecordLog log : topic.logs) {
            Set<Write> kept = new HashSet<>(listWrites(estate.getOther(cluster), log.id));
            log.listWrites().stream()
                    .filter(write -> estate.options.isMirrored()
                            ? !kept.contains(write) && isRequired(write)
                            : estate.clients.stream().anyMatch(client -> isOwed(write, client)))
                    .findFirst()
                    .ifPresent(write -> report(
                            Invariant.DURABILITY,
                            "destroyed",
                            "Convoy gives up the last copy, in " + cluster + ", of " + write));
            if (estate.options.isMirrored()
                    && cluster.equals(estate.source)
                    && topic.isCompacted()
                    && isOrdered(topic.name)) {
                checkDeletedKeys(log.id);
            }
        }
    }

    private void checkDeletedKeys(TopicPartition partition) {
        Map<String, Write> visible = new HashMap<>();
        listWrites(estate.destination, partition).forEach(write -> visible.put(write.key, write));
        for (Write deletion : estate.writes) {
            Write value =
                    deletion.isTombstone && deletion.partition.equals(partition) ? visible.get(deletion.key) : null;
            if (value != null && !value.isTombstone && value.id < deletion.id && !isAccepted(value)) {
                report(
                        Invariant.INTEGRITY,
                        "undeleted",
                        "the destination keeps " + value + ", although it was deleted"
                                + (deletion.isExpired && !deletion.wasCopied
                                        ? " by a tombstone that expired before its copy"
                                        : ""));
            }
        }
    }

    /** Checks that the clients use only the remaining cluster, and have received everything. */
    void checkEnd(RecordCluster home) {
        for (Client client : estate.clients) {
            if ((!client.reads.isEmpty() && !client.readsFrom.contains(home))
                    || !client.writes.stream().allMatch(topic -> home.equals(client.writesTo.get(topic)))) {
                report(
                        Invariant.DURABILITY,
                        "left-behind",
                        "the run has ended, but " + client + " does not use " + home);
            }
        }
        for (Client client : estate.clients) {
            estate.writes.stream()
                    .filter(write -> isOwed(write, client))
                    .findFirst()
                    .ifPresent(write -> report(Invariant.DURABILITY, "never-read", client + " never gets " + write));
        }
    }

    /** Checks that the move can be finished by hand: one of the clusters has every record that a client still lacks. */
    void checkAbandoned() {
        Set<Write> kept = new HashSet<>();
        for (RecordCluster cluster : List.of(estate.source, estate.destination)) {
            cluster.listLogs().forEach(log -> kept.addAll(listWrites(cluster, log.id)));
        }
        estate.writes.stream()
                .filter(write ->
                        !kept.contains(write) && estate.clients.stream().anyMatch(client -> isOwed(write, client)))
                .findFirst()
                .ifPresent(write ->
                        report(Invariant.DURABILITY, "destroyed", "the abandoned run leaves no copy of " + write));
    }

    private static List<Write> listWrites(RecordCluster cluster, TopicPartition partition) {
        return cluster.findLog(partition)
                .filter(log -> !cluster.isRetired())
                .map(RecordLog::listWrites)
                .orElse(List.of());
    }

    private boolean isOwed(Write write, Client client) {
        return !client.received.get(write.id)
                && client.reads.contains(write.partition.topic())
                && isRequired(write)
                && !Exemption.OFFSETS_EXPIRED_AFTER_RUN.applyIf(excusedSkips.containsEntry(client, write));
    }

    private boolean isRequired(Write write) {
        return !write.isExpired && !isAccepted(write);
    }

    private boolean isAccepted(Write write) {
        return Exemption.ACCEPTED_LOSS.applyIf(estate.acceptedLosses.contains("topic:" + write.partition.topic()));
    }

    private boolean isOrdered(String topic) {
        return (topic.equals(Estate.PROFILES) || estate.options.ordersAllTopics())
                && !Exemption.ACCEPTED_ORDER.applyIf(estate.acceptedLosses.contains("order:" + topic));
    }

    private void report(Invariant invariant, String symptom, String detail) {
        if (violation == null) {
            violation = invariant.violated(symptom, detail);
        }
    }
}
