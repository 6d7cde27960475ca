package io.convoy.plan.review;

import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.Digest;
import java.time.Instant;
import java.util.Optional;

/**
 * A reviewer's consent that a plan may be run.
 *
 * @param digest the digest of the exact plan that was reviewed
 * @param withdrawal present if the approval was withdrawn, which also happens when another revision is approved
 */
public record Approval(
        ClusterName cluster,
        int revision,
        Digest digest,
        String comment,
        Actor by,
        Instant at,
        Optional<Withdrawal> withdrawal) {

    /** Records who withdrew an approval, and when. */
    public record Withdrawal(Actor by, Instant at) {}

    /** Returns whether the approval has not been withdrawn. */
    public boolean remainsActive() {
        return withdrawal.isEmpty();
    }
}
