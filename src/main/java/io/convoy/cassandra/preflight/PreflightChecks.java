package io.convoy.cassandra.preflight;

import io.convoy.cassandra.ring.Topology;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Runs all preflight checks for a new datacenter. Each finding names an obstacle or a risk, and its remedy. */
public final class PreflightChecks {

    private final PlanningPolicy policy;
    private final List<PreflightCheck> checks;

    public PreflightChecks(PlanningPolicy policy) {
        this.policy = policy;
        this.checks = checks(policy);
    }

    /** Checks a running cluster against its target in the inventory and returns the findings, most severe first. */
    public List<Finding> judge(Topology topology, Cluster cluster) {
        return judge(ClusterMigration.of(cluster, Optional.of(topology)));
    }

    /**
     * Checks all datacenter migrations of a plan against the observed cluster and returns the distinct findings, most
     * severe first.
     */
    public List<Finding> judge(ClusterMigration all) {
        return all.moves().stream()
                .flatMap(move -> judge(move).stream())
                .distinct()
                .sorted(Comparator.comparing(Finding::severity).reversed())
                .toList();
    }

    /** Checks one datacenter migration and returns the findings, most severe first. */
    public List<Finding> judge(DatacenterMigration move) {
        List<Finding> findings = new ArrayList<>(move.observed()
                .map(topology -> checks.stream()
                        .flatMap(check -> check.findings(move, topology))
                        .toList())
                .orElseGet(() -> List.of(notObserved(move))));
        findings.addAll(StandingNotes.of(move, policy));
        findings.sort(Comparator.comparing(Finding::severity).reversed());
        return List.copyOf(findings);
    }

    private static List<PreflightCheck> checks(PlanningPolicy policy) {
        List<PreflightCheck> all = new ArrayList<>(List.of(SoftwareChecks::versionUnknown));
        all.addAll(RingChecks.ALL);
        all.addAll(SoftwareChecks.ALL);
        all.addAll(SourceSettingsChecks.ALL);
        all.addAll(ChoiceChecks.ALL);
        all.addAll(KeyspaceChecks.all(policy.pace()));
        all.addAll(LoginChecks.all(policy));
        all.addAll(ClientChecks.ALL);
        all.addAll(TargetChecks.ALL);
        return List.copyOf(all);
    }

    private static Finding notObserved(DatacenterMigration move) {
        String cluster = move.cluster().name().value();
        String usual = move.cluster().access().isPresent()
                ? "none of its contact points answered, or none accepted Convoy's login"
                : "the inventory does not say how to reach it";
        String why = move.unseen().orElse(usual);
        return PreflightCheck.blocker(
                "cluster " + cluster,
                "Convoy could not observe it: " + why
                        + ". This plan is a sketch from the inventory alone; the cluster's keyspaces, ring and health"
                        + " are unknown.",
                move.unseen().isPresent()
                        ? "Correct that, then plan again."
                        : "Set 'access' with contactPoints and credentials in the inventory, check that Convoy can reach"
                                + " them, and plan again.");
    }
}
