package io.convoy.program.scheduling.today;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Reason;
import io.convoy.common.base.RunId;
import io.convoy.program.rules.admission.HoldScope;
import io.convoy.program.rules.model.ProgramMember;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Something that needs an operator's action.
 *
 * @param clusters the clusters that wait for it, earliest first; may be empty
 * @param wave the wave that it concerns; empty if it concerns individual clusters
 * @param run the run that it concerns, if any
 * @param hold the scope of the hold that it concerns, if any
 * @param action what to do, as an imperative
 * @param reason the reason in one sentence
 * @param instructions the full manual instructions; usually empty
 * @param command the command that resolves it, or that shows what to check first
 * @param since when the wait for the operator began; empty if unknown
 */
public record ActionItem(
        Remedy remedy,
        List<ClusterName> clusters,
        Optional<String> wave,
        Optional<RunId> run,
        Optional<HoldScope> hold,
        String action,
        Reason reason,
        List<String> instructions,
        String command,
        Optional<Instant> since,
        BlockedWork blockedWork) {

    /** The kind of action that is needed. */
    public enum Kind {
        /** A run waits for an operator to answer a step's question. */
        ANSWER,
        /** A run waits for the operator to start, stop, reconfigure or delete nodes, or aftercare is overdue. */
        ACT,
        /** A run has failed, is blocked, or has ended without moving its cluster; or aftercare has failed. */
        REPAIR,
        /** An operator has paused a run. */
        RESUME,
        /** A plan waits for its approval. */
        REVIEW,
        /** A cluster has no plan, or a blocked one. */
        PLAN,
        /** A wave needs to be started or resumed. */
        WAVE,
        /** A hold (a pause of migrations) has no end time, so it lasts until an operator releases it. */
        HOLD,
        /**
         * Some clusters can never start unless an operator changes the migration program, for example by raising a
         * limit.
         */
        PROGRAM,
        /** Events, notices or exports cannot be delivered. */
        WEBHOOK
    }

    public ActionItem {
        clusters = List.copyOf(clusters);
        instructions = List.copyOf(instructions);
    }

    /** Creates an action item that concerns no cluster. {@code command} holds the arguments of {@code convoy}. */
    public static ActionItem ofServer(
            Remedy remedy, String action, String reason, String command, Optional<Instant> since) {
        return new ActionItem(
                remedy,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                action,
                Reason.of(reason),
                List.of(),
                "convoy " + command,
                since,
                BlockedWork.NONE);
    }

    /** Creates an action item for scheduled clusters that have no active run. */
    static ActionItem ofMembers(
            Remedy remedy,
            List<ProgramMember> members,
            Optional<String> wave,
            String action,
            Reason reason,
            String command,
            ClusterDependencyGraph graph) {
        return new ActionItem(
                remedy,
                members.stream().map(ProgramMember::cluster).toList(),
                wave,
                Optional.empty(),
                Optional.empty(),
                action,
                reason,
                List.of(),
                "convoy " + command,
                Optional.empty(),
                graph.computeBlockedWork(members));
    }

    public Kind kind() {
        return remedy.kind();
    }

    /** Returns whether this is the question of one of these runs, which wait for the start of their stopped clients. */
    boolean startsClientsOf(Set<RunId> runs) {
        return (remedy == Remedy.ANSWER_GATE || remedy == Remedy.WORK_ON_NODES)
                && run.filter(runs::contains).isPresent();
    }
}
