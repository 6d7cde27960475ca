package io.convoy.plan.review;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.Problem;
import io.convoy.base.Refusal;
import io.convoy.base.StepId;
import io.convoy.inventory.model.Plurals;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Manages reviewers' comments on plans, and records every change in the audit log. */
@ApplicationScoped
@Transactional(dontRollbackOn = Refusal.class)
public class PlanComments {

    private static final int LONGEST = 4_000;

    private final CommentStore store;
    private final PlanStore plans;
    private final AuditLog audit;
    private final Clock clock;

    PlanComments(CommentStore store, PlanStore plans, AuditLog audit, Clock clock) {
        this.store = store;
        this.plans = plans;
        this.audit = audit;
        this.clock = clock;
    }

    /** Returns the comments on all revisions of a cluster's plan, oldest first. */
    public List<PlanComment> all(ClusterName cluster) {
        return store.all(cluster);
    }

    /** Returns the open comments of all clusters, oldest first. */
    public List<PlanComment> open() {
        return store.open();
    }

    /** Adds a comment. A blank text, or a step that the plan does not have, is rejected. */
    public PlanComment add(PlanRevision plan, Optional<StepId> step, String text, Actor by) {
        step.filter(id -> plan.plan().steps().stream()
                        .noneMatch(planned -> planned.id().equals(id)))
                .ifPresent(id -> {
                    throw Refusal.invalidAt("/step", "Revision " + plan.revision() + " of this plan has no step " + id);
                });
        CommentRow row = new CommentRow();
        row.cluster = plan.cluster().value();
        row.revision = plan.revision();
        row.step = step.map(StepId::value).orElse(null);
        row.text = checked("/text", text);
        row.writtenBy = by.name();
        row.writtenAt = clock.instant().truncatedTo(ChronoUnit.MICROS);
        store.persistAndFlush(row);
        record(by, "plan.commented", row, text);
        return row.comment();
    }

    /** Marks a comment as resolved. A comment that is already resolved is rejected with a conflict. */
    public PlanComment resolve(ClusterName cluster, long id, String answer, Actor by) {
        plans.lock();
        CommentRow row = existing(cluster, id);
        if (row.resolvedAt != null) {
            throw Refusal.conflict("Comment " + id + " was resolved by " + row.resolvedBy + " already");
        }
        row.resolvedBy = by.name();
        row.resolvedAt = clock.instant().truncatedTo(ChronoUnit.MICROS);
        row.resolution = answer.isBlank() ? "" : checked("/answer", answer);
        record(by, "plan.comment-resolved", row, answer);
        return row.comment();
    }

    /** Reopens a resolved comment. An open comment is left unchanged. */
    public PlanComment reopen(ClusterName cluster, long id, Actor by) {
        plans.lock();
        CommentRow row = existing(cluster, id);
        if (row.resolvedAt != null) {
            row.resolvedBy = null;
            row.resolvedAt = null;
            row.resolution = null;
            record(by, "plan.comment-reopened", row, "");
        }
        return row.comment();
    }

    /** Rejects an approval while the cluster has open comments. */
    void refuseOpen(ClusterName cluster) {
        List<PlanComment> open = store.open(cluster);
        if (!open.isEmpty()) {
            throw Refusal.conflict(
                    "The plan of cluster " + cluster + " has " + Plurals.format(open.size(), "open comment")
                            + ": answer and resolve them first",
                    open.stream()
                            .map(comment ->
                                    Problem.at("", comment.by() + " on " + comment.place() + ": " + comment.text()))
                            .toList());
        }
    }

    private CommentRow existing(ClusterName cluster, long id) {
        return store.find(cluster, id)
                .orElseThrow(() -> Refusal.notFound("There is no comment " + id + " on the plans of " + cluster));
    }

    private static String checked(String pointer, String text) {
        if (text.isBlank() || text.length() > LONGEST) {
            throw Refusal.invalidAt(pointer, "A comment has 1 to " + LONGEST + " characters");
        }
        return text.strip();
    }

    private void record(Actor by, String act, CommentRow row, String text) {
        audit.record(
                by,
                act,
                "cluster:" + row.cluster,
                Map.of(
                        "comment",
                        text,
                        "number",
                        row.id,
                        "revision",
                        row.revision,
                        "step",
                        Optional.ofNullable(row.step).orElse("")));
    }
}
