package io.convoy.evidence;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.convoy.audit.AuditEntry;
import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.Refusal;
import io.convoy.evidence.Evidence.Word;
import io.convoy.execution.engine.Runs;
import io.convoy.execution.run.Run;
import io.convoy.execution.store.NoteStore;
import io.convoy.execution.store.RunReport;
import io.convoy.plan.form.PlanDocument;
import io.convoy.plan.review.Plans;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Builds the evidence report for a cluster's latest run. */
@ApplicationScoped
public class EvidenceReports {

    private static final JsonMapper JSON = new JsonMapper();
    private static final String RECORDED = "evidence.recorded";
    private static final int MOST_DECISIONS = 1_000;

    /** The audit actions that the evidence lists: operators' decisions, and drift that was reported to them. */
    private static final Set<String> DECISIONS = Set.of(
            "step.confirmed",
            "step.overridden",
            "step.loss-accepted",
            "step.waived",
            "run.abandoned",
            "run.asked-to-pause",
            "run.asked-to-roll-back",
            "run.paused",
            "run.rolling_back",
            "cluster.changed",
            "cluster.change-accepted");

    private final Runs runs;
    private final Plans plans;
    private final AuditLog audit;
    private final NoteStore notes;

    EvidenceReports(Runs runs, Plans plans, AuditLog audit, NoteStore notes) {
        this.notes = notes;
        this.runs = runs;
        this.plans = plans;
        this.audit = audit;
    }

    /**
     * Returns the evidence of the cluster's latest run. If the run has ended, the first request writes the digest to
     * the audit log, so that a report that was handed out can be verified later.
     */
    @Transactional(dontRollbackOn = Refusal.class)
    public EvidenceDocument of(ClusterName cluster, Actor by) {
        Run run = runs.latest(cluster)
                .orElseThrow(() ->
                        Refusal.notFound("Cluster " + cluster + " has not begun to move, so nothing was proven yet"));
        EvidenceDocument document = EvidenceDocument.of(evidence(run));
        if (run.state().isFinal()) {
            record(document, by);
        }
        return document;
    }

    private Evidence evidence(Run run) {
        RunReport report = runs.report(run.id());
        PlanDocument plan =
                PlanDocument.of(plans.find(run.cluster(), run.planRevision()).plan());
        return Evidence.of(
                report,
                plan,
                plans.approvals(run.cluster()).stream()
                        .sorted(Comparator.comparing(approval -> approval.at()))
                        .toList(),
                decisions(run),
                notes.open(run.id()));
    }

    private void record(EvidenceDocument document, Actor by) {
        Evidence evidence = document.evidence();
        String subject = "evidence:" + evidence.run();
        if (audit.listEntries(0, 1, Optional.of(subject)).isEmpty()) {
            audit.record(
                    by,
                    RECORDED,
                    subject,
                    Map.of(
                            "cluster", evidence.cluster(),
                            "digest", document.digest().value(),
                            "run", evidence.run().toString()));
        }
    }

    private List<Word> decisions(Run run) {
        List<Word> words = new ArrayList<>();
        long after = 0;
        List<AuditEntry> page =
                audit.listEntries(after, MOST_DECISIONS, Optional.of(run.cluster().value()));
        while (!page.isEmpty()) {
            page.stream()
                    .filter(entry -> DECISIONS.contains(entry.act().act()))
                    .flatMap(entry -> word(entry, run).stream())
                    .forEach(words::add);
            after = page.get(page.size() - 1).sequence();
            page = audit.listEntries(after, MOST_DECISIONS, Optional.of(run.cluster().value()));
        }
        return words;
    }

    private static Optional<Word> word(AuditEntry entry, Run run) {
        JsonNode details = details(entry);
        if (!details.path("run").asText().equals(run.id().toString())) {
            return Optional.empty();
        }
        String step = details.path("step").asText();
        String overruled = join(details, "overruled");
        String what = entry.act().act()
                + (step.isEmpty() ? "" : " " + step)
                + (overruled.isEmpty() ? "" : " (" + overruled + ")");
        String comment = details.path("comment").asText(details.path("reason").asText(join(details, "differences")));
        return Optional.of(new Word(entry.act().at(), entry.act().actor().name(), what, comment));
    }

    private static String join(JsonNode details, String key) {
        List<String> told = new ArrayList<>();
        details.path(key).forEach(item -> told.add(item.asText()));
        return String.join("; ", told);
    }

    private static JsonNode details(AuditEntry entry) {
        try {
            return JSON.readTree(entry.act().details());
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("The details of audit entry " + entry.sequence() + " are not JSON", e);
        }
    }
}
