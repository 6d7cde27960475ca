package io.convoy.engine.cassandra.baseline;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An event after which replicas may lack writes. It makes the ranges of one node unproven, or those of the whole ring.
 *
 * @param hostId the node to which it happened; empty if it concerns its whole datacenter
 * @param at the time of the reading that showed it
 * @param nodes for an outage, how many nodes of the datacenter it may have included
 * @param wasIdle whether the datacenter was seen to coordinate no client's write, before the event and after it
 * @param inOneOfRacks for an outage within one rack, the number of the datacenter's racks
 */
public record PossibleLoss(
        Cause cause,
        String datacenter,
        String hostId,
        Instant at,
        int nodes,
        boolean wasIdle,
        Optional<Integer> inOneOfRacks) {

    /** The kinds of event. A coordinator holds hints for any range, so what it loses affects the whole ring. */
    public enum Cause {
        DROPPED_HINTS(false, "hints were dropped for a node of %s"),
        NEW_STORAGE(false, "a node of %s was added or replaced"),
        UNKNOWN_STORAGE(false, "a node of %s may have been replaced"),
        JOINT_OUTAGE(false, "nodes of %s were down together"),
        UNWATCHED_OUTAGE(false, "nodes of %s were restarted while Convoy could not watch them"),
        UNSEEN_OUTAGE(false, "a quorum of %s may have been down"),
        RESTART(true, "a node of %s was restarted"),
        /** Comes with each restart that is not among the {@link CleanShutdowns}. */
        CRASH(true, "a node of %s may have crashed"),
        LOST_STORAGE(true, "a node of %s was lost with its hints"),
        FEWER_NODES(true, "nodes of %s took over the ranges of a removed one"),
        LOST_COUNTERS(true, "the nodes of %s were restarted together or unobserved"),
        VANISHED_HINTS(true, "hints of %s were written and never delivered"),
        HINT_SETTINGS(true, "hint settings of %s were changed"),
        UNCOUNTED_HINTS(true, "a node of %s drops hints without counting them"),
        UNRECORDED(true, "the cluster changed while the run kept no record for %s");

        private final boolean affectsWholeRing;
        private final String description;

        Cause(boolean affectsWholeRing, String description) {
            this.affectsWholeRing = affectsWholeRing;
            this.description = description;
        }
    }

    /** When a large cluster must compare the ranges. Weekly reboots would never let it finish if each event counted at once. */
    enum Urgency {
        HARMLESS,
        /** Before the deletion, as a precaution. It does not repeat the deletion guard's own comparison. */
        ONCE,
        BEFORE_DELETION,
        BEFORE_CLIENTS
    }

    static PossibleLoss ofDatacenter(Cause cause, String datacenter, Instant at) {
        return ofNode(cause, datacenter, "", at);
    }

    static PossibleLoss ofNode(Cause cause, String datacenter, String hostId, Instant at) {
        return new PossibleLoss(cause, datacenter, hostId, at, 1, false, Optional.empty());
    }

    /** Returns how many replicas of one range the outage can have included. Cassandra repeats a rack only if it has too few. */
    int countFailedReplicas(int replicas) {
        return Math.min(
                nodes,
                inOneOfRacks.map(racks -> Math.max(1, replicas - racks + 1)).orElse(nodes));
    }

    public boolean affectsWholeRing() {
        return cause.affectsWholeRing;
    }

    /** Returns whether the node may lack far more than a few seconds of writes, which quorum reads would hide. */
    public boolean needsRepair() {
        return cause == Cause.NEW_STORAGE || cause == Cause.UNKNOWN_STORAGE || cause == Cause.DROPPED_HINTS;
    }

    /** Returns whether a coordinator may have lost its hints, or several nodes their commit logs, without a count. */
    public boolean canLoseWriteOnSeveralReplicas() {
        return switch (cause) {
            case RESTART, CRASH, LOST_STORAGE -> !wasIdle;
            case JOINT_OUTAGE, UNWATCHED_OUTAGE, LOST_COUNTERS, VANISHED_HINTS -> true;
            default -> false;
        };
    }

    /** Returns whether it can have lost only writes that were made since the previous reading. */
    public boolean affectsOnlyNewWrites() {
        return cause == Cause.DROPPED_HINTS || cause == Cause.UNCOUNTED_HINTS || cause == Cause.HINT_SETTINGS;
    }

    /** Holds the rules by which an event is harmless for a destination with these replication factors, or can wait. */
    Urgency judge(WriteFlow flow, Set<Integer> replicas) {
        if (datacenter.equals(flow.destination())) {
            return judgeInDestination(replicas.stream().anyMatch(factor -> countFailedReplicas(factor) > factor / 2));
        }
        if (datacenter.equals(flow.origin())) {
            return judgeInOrigin();
        }
        return wasIdle ? Urgency.HARMLESS : judgeInThirdDatacenter();
    }

    /** Returns whether a deletion need not wait for yet another pass. A third datacenter keeps the writes that it has coordinated. */
    boolean isCoveredByAnotherCopy(WriteFlow flow, Set<Integer> replicas) {
        return judge(flow, replicas) == Urgency.ONCE
                || !(datacenter.equals(flow.origin()) || datacenter.equals(flow.destination()));
    }

    private Urgency judgeInThirdDatacenter() {
        return switch (cause) {
            case CRASH, LOST_STORAGE -> Urgency.BEFORE_CLIENTS;
            case RESTART -> Urgency.ONCE;
            default -> Urgency.HARMLESS;
        };
    }

    private Urgency judgeInDestination(boolean includesQuorum) {
        return switch (cause) {
            // A quorum of the destination has each write for which its own nodes hold hints.
            case RESTART, CRASH, LOST_COUNTERS, VANISHED_HINTS -> Urgency.HARMLESS;
            // Unsynced commit logs hide a write only if a quorum of its replicas loses them together.
            case JOINT_OUTAGE, UNWATCHED_OUTAGE -> includesQuorum ? Urgency.BEFORE_CLIENTS : Urgency.HARMLESS;
            // The watch would have seen a power failure, so this is a rolling restart.
            case UNSEEN_OUTAGE -> includesQuorum ? Urgency.ONCE : Urgency.HARMLESS;
            case UNKNOWN_STORAGE, LOST_STORAGE -> Urgency.ONCE;
            case UNCOUNTED_HINTS -> Urgency.BEFORE_DELETION;
            default -> Urgency.BEFORE_CLIENTS;
        };
    }

    private Urgency judgeInOrigin() {
        return switch (cause) {
            // These come with a restart or a lost storage, which covers the whole ring.
            case JOINT_OUTAGE, UNWATCHED_OUTAGE, UNSEEN_OUTAGE, UNKNOWN_STORAGE, FEWER_NODES -> Urgency.HARMLESS;
            case RESTART -> wasIdle ? Urgency.ONCE : Urgency.BEFORE_DELETION;
            case CRASH -> wasIdle ? Urgency.HARMLESS : Urgency.BEFORE_CLIENTS;
            case LOST_STORAGE, NEW_STORAGE -> wasIdle ? Urgency.ONCE : Urgency.BEFORE_CLIENTS;
            // A datacenter looks idle after all its counters were reset, whatever it has coordinated.
            case LOST_COUNTERS -> Urgency.BEFORE_CLIENTS;
            case UNCOUNTED_HINTS -> Urgency.BEFORE_DELETION;
            default -> Urgency.BEFORE_CLIENTS;
        };
    }

    boolean isRepeatedBy(PossibleLoss later) {
        return later.equals(new PossibleLoss(cause, datacenter, hostId, later.at, nodes, wasIdle, inOneOfRacks));
    }

    /** Returns a sentence without its full stop. The list must not be empty. */
    public static String describe(List<PossibleLoss> losses) {
        String text = losses.stream()
                .sorted(Comparator.comparing(PossibleLoss::cause))
                .map(loss -> loss.cause.description.replace("%s", loss.datacenter))
                .distinct()
                .collect(Collectors.joining(", and "));
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
