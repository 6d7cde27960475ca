package io.convoy.plan.review;

import io.convoy.base.ClusterName;
import io.convoy.base.Plurals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The reason why a cluster must not start although it has an approved plan: the plan has a newer revision or open
 * comments. The objection lasts until a reviewer approves or declines that revision and the comments are resolved.
 *
 * @param newerRevision the latest revision, if it differs from the approved one and no reviewer has declined it
 */
public record StartObjection(
        ClusterName cluster, int approvedRevision, Optional<Integer> newerRevision, int openComments) {

    public StartObjection {
        if (newerRevision.isEmpty() && openComments == 0) {
            throw new IllegalArgumentException("An objection needs a newer revision or an open comment");
        }
    }

    /**
     * Returns an instruction that tells the reviewer what to do next. Open comments come first, because they also
     * prevent the approval of a newer revision.
     */
    public String action() {
        return openComments > 0
                ? "Resolve " + Plurals.format(openComments, "comment") + " on the approved plan of " + cluster
                : "Approve revision " + newerRevision.orElseThrow() + " of " + cluster + ", or keep revision "
                        + approvedRevision;
    }

    /** Describes the objection without quoting any comment. */
    public String describe() {
        List<String> reasons = new ArrayList<>();
        newerRevision.ifPresent(newer -> reasons.add("revision " + newer + " is newer"));
        if (openComments > 0) {
            reasons.add(Plurals.format(openComments, "comment is", "comments are") + " open");
        }
        return "Revision " + approvedRevision + " of its plan is approved, but " + String.join(" and ", reasons)
                + ". It does not start until a reviewer decides";
    }

    /** Returns the command that shows what the reviewer must decide on. */
    public String command() {
        return openComments > 0
                ? "./convoy comment list " + cluster
                : "./convoy diff plan " + cluster + " --against " + approvedRevision;
    }

    /** Describes the objection, followed by the CLI commands that resolve it. */
    public String describeWithCommands() {
        return describe() + ": " + command() + ", then "
                + (openComments > 0
                        ? "./convoy comment resolve " + cluster + " ID"
                        : "./convoy approve " + cluster + " or ./convoy approval keep " + cluster);
    }
}
