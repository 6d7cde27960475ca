package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.DowntimeBound;
import io.convoy.engine.cassandra.baseline.UnprovenRanges;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;

/** Offers the waiver of {@link MissedWritesProof} to an operator whose clients are stopped, or have to return. */
final class MissedWritesWaiver {
    private MissedWritesWaiver() {}

    /** Adds the offer to a long comparison. The outcome stays a wait, which keeps its progress and its waits for permits visible. */
    static Outcome offerDuring(Outcome comparison, ClientCutover cutover, StepContext context) {
        if (!(comparison instanceof Outcome.Waiting waiting)
                || UnprovenRanges.find(context.notes())
                        .filter(unproven -> DowntimeBound.allowsFullPass(context.cluster(), unproven))
                        .isPresent()) {
            return comparison;
        }
        String offer = "The comparison may take long. If the clients cannot wait, run 'convoy waive "
                + context.cluster().name() + " proof:" + MissedWritesProof.NAME + " --reason REASON'. "
                + describeRisk(cutover);
        return waiting.withProgress(
                        waiting.progress().withDetail(waiting.progress().detail() + ". " + offer))
                .addCondition(CassandraCode.RETURN_DELAYED.toCondition(offer));
    }

    static String describeRisk(ClientCutover cutover) {
        return "They can then miss writes and deletions that they made in " + cutover.origin() + ", until the "
                + (cutover.isRollback() ? "rollback" : "run") + " has compared their keyspaces";
    }
}
