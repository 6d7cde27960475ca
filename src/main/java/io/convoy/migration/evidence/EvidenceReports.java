package io.convoy.migration.evidence;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.audit.log.AuditEntry;
import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.StoredReasons;
import io.convoy.migration.evidence.Evidence.OperatorDecision;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.migration.execution.store.AmendmentStore;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunReport;
import io.convoy.migration.plan.document.PlanDocument;
import io.convoy.migration.plan.review.PlanService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Builds the evidence report for a cluster's latest run (one execution of its migration plan). The report tells
 * customers and auditors what the run verified, who approved it and what operators decided along the way.
 */
@ApplicationScoped
public class EvidenceReports {

    private static final String RECORDED_ACTION = "evidence.recorded";
    private static final int AUDIT_PAGE_SIZE = 1_000;

    /**
     * The audit log actions that a run's report lists: operators' decisions, and unplanned changes to the cluster that
     * were reported to them.
     */
    private static final Set<String> DECISION_ACTIONS = Set.of(
            "step.confirmed",
            "application.answered",
            "step.overridden",
            "step.loss-accepted",
            "step.waived",
            "run.tuned",
            "run.abandoned",
            "run.asked-to-pause",
            "run.pause-withdrawn",
            "run.asked-to-roll-back",
            "run.paused",
            "run.rolling_back",
            "amendment.approved",
            "amendment.declined",
            "cluster.changed",
            "cluster.change-accepted");

    private final RunService runs;
    private final PlanService plans;
    private final AuditLog audit;
    /** Stores what a run's steps have recorded, such as measurements and accepted data losses. */
    private final NoteStore noteStore;

    private final AmendmentStore amendments;

    EvidenceReports(
            RunService runs, PlanService plans, AuditLog audit, NoteStore noteStore, AmendmentStore amendments) {
        this.noteStore = noteStore;
        this.runs = runs;
        this.plans = plans;
        this.audit = audit;
        this.amendments = amendments;
    }

    /**
     * Returns the evidence of the cluster's latest run. If the run has ended, the first request writes the digest to
     * the audit log, so that a report that was handed out can be verified later.
     */
    @Transactional(dontRollbackOn = Refusal.class)
    public EvidenceDocument createReport(ClusterName cluster, Actor actor) {
        Run run = runs.findLatest(cluster)
                .orElseThrow(() ->
                        Refusal.notFound("Cluster " + cluster + " has not begun to move, so nothing was proven yet"));
        EvidenceDocument document = EvidenceDocument.of(collectEvidence(run));
        if (run.state().isFinal()) {
            recordDigestOnce(document, actor);
        }
        return document;
    }

    private Evidence collectEvidence(Run run) {
        RunReport report = runs.createReport(run.id());
        PlanDocument plan = PlanDocument.of(runs.requirePlan(run));
        // Tenants read the same report. That of an ended run cannot change, because its digest may be recorded.
        return Evidence.of(
                run.state().isFinal() ? report : report.redact(StoredReasons::redact),
                plan,
                plans.listApprovals(run.cluster()).stream()
                        .sorted(Comparator.comparing(approval -> approval.at()))
                        .toList(),
                amendments.listAmendments(run.id()),
                listDecisions(run),
                noteStore.open(run.id()));
    }

    private void recordDigestOnce(EvidenceDocument document, Actor actor) {
        Evidence evidence = document.evidence();
        String subject = "evidence:" + evidence.run();
        if (audit.listEntries(0, 1, Optional.of(subject)).isEmpty()) {
            audit.record(
                    actor,
                    RECORDED_ACTION,
                    subject,
                    Map.of(
                            "cluster", evidence.cluster(),
                            "digest", document.digest().value(),
                            "run", evidence.run().toString()));
        }
    }

    private List<OperatorDecision> listDecisions(Run run) {
        List<OperatorDecision> decisions = new ArrayList<>();
        long afterSequence = 0;
        List<AuditEntry> page = audit.listEntries(
                afterSequence, AUDIT_PAGE_SIZE, Optional.of(run.cluster().value()));
        while (!page.isEmpty()) {
            page.stream()
                    .filter(entry -> DECISION_ACTIONS.contains(entry.act().act()))
                    .flatMap(entry -> toDecision(entry, run).stream())
                    .forEach(decisions::add);
            afterSequence = page.get(page.size() - 1).sequence();
            page = audit.listEntries(
                    afterSequence, AUDIT_PAGE_SIZE, Optional.of(run.cluster().value()));
        }
        return decisions;
    }

    /**
     * Converts an audit entry into an operator's decision for the report, or returns empty if it belongs to another
     * run.
     *
     * <p>{@code entry.act()} is the logged event, and {@code entry.act().act()} is the name of its action. The entry's
     * detail {@code overruled} lists the objections that checks raised and the operator overruled.
     */
    private static Optional<OperatorDecision> toDecision(AuditEntry entry, Run run) {
        JsonNode details = entry.parseDetails();
        if (!details.path("run").asText().equals(run.id().toString())) {
            return Optional.empty();
        }
        String step = details.path("step").asText(details.path("number").asText());
        String overruled = joinArrayField(details, "overruled");
        String action = entry.act().act()
                + (step.isEmpty() ? "" : " " + step)
                + (details.has("application")
                        ? " (" + details.path("application").asText() + ": "
                                + details.path("answer").asText() + ")"
                        : "")
                + (overruled.isEmpty() ? "" : " (" + overruled + ")");
        String comment =
                details.path("comment").asText(details.path("reason").asText(joinArrayField(details, "differences")));
        return Optional.of(
                new OperatorDecision(entry.act().at(), entry.act().actor().name(), action, comment));
    }

    private static String joinArrayField(JsonNode details, String key) {
        List<String> items = new ArrayList<>();
        details.path(key).forEach(item -> items.add(item.asText()));
        return String.join("; ", items);
    }
}
