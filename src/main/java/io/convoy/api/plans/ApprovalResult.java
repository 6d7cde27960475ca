package io.convoy.api.plans;

import java.util.Optional;

/**
 * What a bulk approval has done, or would do, with one cluster's plan.
 *
 * @param digest the digest that the request names
 * @param revision the latest revision; absent if the cluster has none or is unknown
 * @param reason why the plan is not approved, or what else the reviewer should know
 * @param approval the approval of this plan, if it has one
 */
public record ApprovalResult(
        String cluster,
        String digest,
        Optional<Integer> revision,
        int warnings,
        ApprovalOutcome outcome,
        String reason,
        Optional<ApprovalBody> approval) {

    /** The outcome for one plan. */
    public enum ApprovalOutcome {
        /** In a dry run: nothing that is stored prevents the approval. The cluster has not been read. */
        WOULD_APPROVE,
        APPROVED,
        /** The plan was approved before. */
        UNCHANGED,
        REFUSED,
        /** The request ran out of time before this plan's turn; send it again. */
        NOT_ATTEMPTED
    }

    ApprovalResult with(ApprovalOutcome newOutcome, String newReason, Optional<ApprovalBody> newApproval) {
        return new ApprovalResult(cluster, digest, revision, warnings, newOutcome, newReason, newApproval);
    }
}
