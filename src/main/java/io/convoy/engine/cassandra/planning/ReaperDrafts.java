package io.convoy.engine.cassandra.planning;

import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.StepDraft;
import io.convoy.migration.plan.model.StepRole;
import java.time.Duration;

/** Drafts the steps around the time in which Reaper repairs the old and the new datacenters together. */
public final class ReaperDrafts {
    private ReaperDrafts() {}

    public static StepDraft draftResumption(String target) {
        return StepDraft.of(
                        StepRole.AMENDMENT_PHASE,
                        "resume-repairs-early",
                        "Resume Reaper's repairs until the point of no return",
                        new CassandraStep.ResumeRepairs(target),
                        SafetyPhase.CHECK_DURATION)
                .withReason(
                        "The wait for the point of no return may outlast gc_grace_seconds. Before the last pass has ended, a repair would compete with the pulls,"
                                + " and could bring a row whose deletion a new node has missed back to the old nodes.")
                .undoneBy(
                        new CassandraStep.PauseRepairs(),
                        "Repairs would get in the way of the rollback's passes and of nodes that leave.")
                .withTimeLimit(Duration.ofDays(1));
    }

    public static StepDraft draftPause() {
        return StepDraft.of(
                        StepRole.AMENDMENT_PHASE,
                        "pause-repairs-again",
                        "Pause Reaper again",
                        new CassandraStep.PauseRepairs(),
                        SafetyPhase.CHECK_DURATION)
                .withReason("Repairs would get in the way of the next steps, which change replicas.")
                .notUndone("Reaper stays paused until a rollback has ended.")
                .withTimeLimit(Duration.ofDays(1));
    }
}
