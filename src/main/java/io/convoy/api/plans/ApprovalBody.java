package io.convoy.api.plans;

import io.convoy.plan.review.Approval;
import java.time.Instant;

/** The JSON form of a reviewer's approval of one plan revision. */
public record ApprovalBody(String cluster, int revision, String digest, String comment, String by, Instant at) {

    static ApprovalBody of(Approval approval) {
        return new ApprovalBody(
                approval.cluster().value(),
                approval.revision(),
                approval.digest().value(),
                approval.comment(),
                approval.by().name(),
                approval.at());
    }
}
