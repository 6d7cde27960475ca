package io.convoy.reporting.status;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.StoredReasons;
import io.convoy.inventory.model.Quoted;
import io.convoy.migration.evidence.Evidence;
import io.convoy.migration.evidence.EvidenceDocument;
import io.convoy.migration.evidence.EvidenceReports;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.program.aftercare.AftercareItem;
import io.convoy.program.aftercare.AftercareService;
import io.convoy.program.aftercare.ClusterAftercare;
import io.convoy.program.readiness.ControlService;
import io.convoy.program.scheduling.admission.RosterCache;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Collects the evidence of many clusters. Each cluster is read in its own transaction. */
@ApplicationScoped
public class EvidenceBundles {
    private final RosterCache rosterCache;
    private final RunService runs;
    private final EvidenceReports reports;
    private final AftercareService aftercare;
    private final ControlService controls;
    private final Clock clock;

    EvidenceBundles(
            RosterCache rosterCache,
            RunService runs,
            EvidenceReports reports,
            AftercareService aftercare,
            ControlService controls,
            Clock clock) {
        this.rosterCache = rosterCache;
        this.runs = runs;
        this.reports = reports;
        this.aftercare = aftercare;
        this.controls = controls;
        this.clock = clock;
    }

    /**
     * Collects the evidence of one wave, or of all waves if {@code wave} is empty. A wave that has no cluster in the
     * scope is refused as if it did not exist.
     */
    public EvidenceBundle createBundle(ReportScope scope, Optional<String> wave, Actor actor) {
        Map<ClusterName, String> waves = QuarkusTransaction.requiringNew().call(this::readWaves);
        List<ClusterName> clusters = waves.keySet().stream()
                .filter(cluster ->
                        scope.covers(cluster) && (wave.isEmpty() || wave.get().equals(waves.get(cluster))))
                .toList();
        if (wave.isPresent() && clusters.isEmpty()) {
            throw Refusal.notFound(
                    "No cluster is in a wave named " + Quoted.of(wave.get()) + ": convoy schedule lists the waves");
        }
        List<EvidenceBundle.Entry> entries = new ArrayList<>();
        List<EvidenceBundle.Missing> missing = new ArrayList<>();
        for (ClusterName cluster : clusters) {
            try {
                entries.add(toEntry(cluster, reports.createReport(cluster, actor), scope));
            } catch (Refusal e) {
                missing.add(new EvidenceBundle.Missing(cluster, e.detail()));
            }
        }
        return new EvidenceBundle(
                clock.instant(),
                wave,
                scope.customer(),
                entries,
                missing,
                scope.isWholeFleet() ? controls.listControls() : List.of());
    }

    /**
     * Returns each cluster's wave, in the program's order. A cluster that has left the program keeps the wave of its
     * run.
     */
    private Map<ClusterName, String> readWaves() {
        Map<ClusterName, String> waves = new LinkedHashMap<>();
        rosterCache
                .current()
                .members()
                .forEach(member -> waves.put(member.cluster(), member.wave().name()));
        runs.latestByCluster().values().stream()
                .sorted(Comparator.comparing(Run::createdAt))
                .forEach(run -> waves.putIfAbsent(run.cluster(), run.wave()));
        return waves;
    }

    private EvidenceBundle.Entry toEntry(ClusterName cluster, EvidenceDocument document, ReportScope scope) {
        Evidence evidence = document.evidence();
        return new EvidenceBundle.Entry(
                cluster,
                Optional.of(document.digest().value()).filter(digest -> evidence.isFinal()),
                evidence,
                aftercare
                        .find(cluster)
                        .filter(found -> found.run().equals(evidence.run()))
                        .map(ClusterAftercare::items)
                        .orElse(List.of())
                        .stream()
                        .map(item -> redact(item, scope))
                        .toList());
    }

    /**
     * Hides a waiting item's detail in a report on a part of the fleet if it quotes a hold's reason or the like, which
     * may name another customer.
     */
    static AftercareItem redact(AftercareItem item, ReportScope scope) {
        return !scope.isWholeFleet() && StoredReasons.revealsOtherClusters(item.detail())
                ? item.withDetail("The migration team has put this work on hold")
                : item;
    }
}
