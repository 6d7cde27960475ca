package io.convoy.engine.cassandra.baseline;

import io.convoy.common.base.Texts;
import io.convoy.engine.cassandra.model.Keyspace;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Something that can have kept a write from a replica.
 *
 * @param subject a host id or a keyspace; empty if the event concerns its whole datacenter
 * @param at the time of the reading that showed it
 * @param outage the longest time for which the node can have been away
 * @param nodes how many nodes of the datacenter were away during that time
 * @param racks the number of the datacenter's racks if those nodes share one, and otherwise 1
 * @param wasIdle whether the node had neither clients that write nor hints
 * @param firstAt the time of the earliest event that this one has superseded
 */
public record LossEvent(
        Cause cause,
        String datacenter,
        String subject,
        Instant at,
        Duration outage,
        int nodes,
        int racks,
        boolean wasIdle,
        Optional<Instant> firstAt) {

    public LossEvent(
            Cause cause,
            String datacenter,
            String subject,
            Instant at,
            Duration outage,
            int nodes,
            int racks,
            boolean wasIdle) {
        this(cause, datacenter, subject, at, outage, nodes, racks, wasIdle, Optional.empty());
    }

    /** Cassandra's default. A node that is down for longer gets no more hints. */
    static final Duration HINT_WINDOW = Duration.ofHours(3);

    /** The kinds of event. Their texts are formatted with the datacenter and the subject. */
    public enum Cause {
        /** No metric tells a crash from a shutdown afterwards. */
        RESTART("a node of %s was restarted"),
        LOST_STORAGE("a node of %s was lost or replaced"),
        /** The copy makes up for them, unless they have left a write on a minority of the old replicas. */
        EARLY_RESTARTS("nodes of %s were restarted before the copy"),
        NEW_NODE("a node has joined %s"),
        OUTAGE("a node of %s was unreachable for longer than hints last"),
        DROPPED_HINTS("hints were dropped for a node of %s"),
        VANISHED_HINTS("hints of %s were written and never delivered"),
        UNCOUNTED_HINTS("a node of %s can drop hints without counting them"),
        UNRECORDED("the run has no record of some of its time"),
        STANDARD_REBUILD("the copy to %s has read only one replica of each range"),
        SAMPLE_DIFFERS("sampled rows of %2$s did not prove equal in %1$s"),
        INCOMPLETE_COPY("the copy of %2$s in %1$s may be incomplete");

        private final String text;

        Cause(String text) {
            this.text = text;
        }
    }

    public static LossEvent of(Cause cause, String datacenter, String subject, Instant at) {
        return new LossEvent(cause, datacenter, subject, at, Duration.ZERO, 1, 1, false);
    }

    /** Returns whether a quorum read of the keyspace in the flow's destination can miss a write because of this event. */
    public boolean canLoseWrite(WriteFlow flow, Keyspace keyspace) {
        boolean isDestination = datacenter.equals(flow.destination());
        boolean hasQuorumFailed = includesQuorum(keyspace.replication().replicasIn(datacenter));
        return switch (cause) {
            // A coordinator loses its newest hints, and a replica its unsynced commit log.
            case RESTART -> isDestination ? hasQuorumFailed : !wasIdle || (hasQuorumFailed && nodes > 1);
            case LOST_STORAGE -> isDestination || !wasIdle;
            case NEW_NODE, DROPPED_HINTS -> isDestination;
            case OUTAGE ->
                isDestination
                        && (outage.compareTo(HINT_WINDOW) > 0
                                || keyspace.tables().stream().anyMatch(this::outlasts));
            case VANISHED_HINTS, UNCOUNTED_HINTS -> !isDestination;
            case STANDARD_REBUILD, SAMPLE_DIFFERS, INCOMPLETE_COPY -> isDestination && subject.equals(keyspace.name());
            case UNRECORDED -> true;
            case EARLY_RESTARTS -> false;
        };
    }

    /** Returns whether the loss was observed, and is not only possible. */
    public boolean isCounted() {
        return cause == Cause.DROPPED_HINTS || cause == Cause.SAMPLE_DIFFERS;
    }

    /** Returns whether a node that still has its data may have missed a deletion whose tombstones can be purged by now. */
    public boolean outlasts(Keyspace.Table table) {
        return (cause == Cause.OUTAGE || cause == Cause.DROPPED_HINTS) && outage.toSeconds() > table.gcGraceSeconds();
    }

    /** Returns whether nodes of the datacenter may have failed together, and left an acknowledged write on a minority. */
    public boolean canBreakQuorum(String ofDatacenter, int replicas) {
        return datacenter.equals(ofDatacenter)
                && replicas > 2
                && (cause == Cause.EARLY_RESTARTS || 2 * countFailedReplicas(replicas) >= replicas);
    }

    boolean includesQuorum(int replicas) {
        return countFailedReplicas(replicas) > replicas / 2;
    }

    /** Cassandra puts several replicas into one rack only if it has too few racks. */
    private int countFailedReplicas(int replicas) {
        return Math.min(nodes, Math.max(1, replicas - racks + 1));
    }

    /** Returns the earliest time at which a replica can have missed a write because of this event, or one that it has superseded. */
    public Instant findEarliestLoss() {
        return firstAt.orElse(at).minus(outage);
    }

    LossEvent superseding(List<LossEvent> earlier) {
        return new LossEvent(
                cause,
                datacenter,
                subject,
                at,
                outage,
                nodes,
                racks,
                wasIdle,
                earlier.stream()
                        .filter(event -> event.isSupersededBy(this))
                        .map(event -> event.firstAt.orElse(event.at))
                        .min(Comparator.naturalOrder()));
    }

    boolean isSupersededBy(LossEvent later) {
        return cause == later.cause
                && subject.equals(later.subject)
                && datacenter.equals(later.datacenter)
                && outage.compareTo(later.outage) <= 0
                && nodes <= later.nodes
                && racks >= later.racks
                && (wasIdle || !later.wasIdle);
    }

    /** Returns clauses that begin in lower case. */
    public static String describe(Collection<LossEvent> events) {
        return Texts.abbreviateList(
                events.stream()
                        .sorted(Comparator.comparing(LossEvent::cause))
                        .map(event -> event.cause == Cause.RESTART && event.nodes > 1
                                ? "nodes of " + event.datacenter + " may have been down together"
                                : event.cause.text.formatted(event.datacenter, event.subject))
                        .distinct()
                        .toList(),
                Cause.values().length);
    }
}
