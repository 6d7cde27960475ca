package io.convoy.engine.cassandra.preflight;

import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs all preflight checks for a new datacenter. Each finding names an obstacle or a risk, and its remedy. */
public final class PreflightChecks {

    private final PlanningPolicy policy;
    private final List<PreflightCheck> checks;

    public PreflightChecks(PlanningPolicy policy) {
        this.policy = policy;
        this.checks = createChecks(policy);
    }

    /** Checks a running cluster against its target in the inventory and returns the findings, most severe first. */
    public List<Finding> collectFindings(Topology topology, Cluster cluster) {
        return collectFindings(CassandraClusterMigration.of(cluster, Optional.of(topology)));
    }

    /**
     * Checks all datacenter migrations of a plan against the observed cluster and returns the distinct findings, most
     * severe first.
     */
    public List<Finding> collectFindings(CassandraClusterMigration clusterMigration) {
        return clusterMigration.datacenterMigrations().stream()
                .flatMap(migration -> collectFindings(migration).stream())
                .distinct()
                .sorted(Comparator.comparing(Finding::severity).reversed())
                .toList();
    }

    /** Checks one datacenter migration and returns the findings, most severe first. */
    public List<Finding> collectFindings(DatacenterMigration migration) {
        if (migration.isSourceWithdrawn()) {
            return Stream.concat(
                            RingChecks.ALL.stream()
                                    .flatMap(check -> check.evaluate(
                                            migration,
                                            migration.observedTopology().orElseThrow())),
                            FollowUpChecks.checkMissingNodes(migration))
                    .toList();
        }
        List<Finding> findings = new ArrayList<>(migration
                .observedTopology()
                .map(topology -> checks.stream()
                        .flatMap(check -> check.evaluate(migration, topology))
                        .toList())
                .orElseGet(() -> List.of(describeUnobservedCluster(migration))));
        TargetNodeChecks.checkDeclaredDiskSize(migration).ifPresent(findings::add);
        findings.addAll(GeneralMigrationNotes.collectNotes(migration, policy));
        findings.sort(Comparator.comparing(Finding::severity).reversed());
        return List.copyOf(findings);
    }

    private static List<PreflightCheck> createChecks(PlanningPolicy policy) {
        List<PreflightCheck> checks = new ArrayList<>(List.of(SoftwareChecks::checkVersionSupported));
        checks.addAll(RingChecks.ALL);
        checks.addAll(SoftwareChecks.ALL);
        checks.add(AutoRepairChecks::check);
        checks.addAll(WeakerProofChecks.ALL);
        checks.addAll(SourceSettingsChecks.ALL);
        checks.addAll(TargetConfigurationChecks.ALL);
        checks.addAll(KeyspaceChecks.createChecks(policy.rates()));
        checks.addAll(LoginChecks.createChecks(policy));
        checks.addAll(ClientChecks.ALL);
        checks.addAll(OldVersionChecks.ALL);
        checks.addAll(TargetNodeChecks.ALL);
        checks.add(FollowUpChecks::check);
        return List.copyOf(checks);
    }

    private static Finding describeUnobservedCluster(DatacenterMigration migration) {
        String cluster = migration.cluster().name().value();
        String defaultReason = migration.cluster().access().isPresent()
                ? "none of its contact points answered, or none accepted Convoy's login"
                : "the inventory does not say how to reach it";
        String reason = migration.observationFailure().orElse(defaultReason);
        return PreflightCheck.blocker(
                "cluster " + cluster,
                "Convoy could not observe it: " + reason
                        + ". This plan is a sketch from the inventory alone; the cluster's keyspaces, ring and health"
                        + " are unknown.",
                migration.observationFailure().isPresent()
                        ? "Correct that, then plan again."
                        : "Set 'access' with contactPoints and credentials in the inventory, check that Convoy can reach"
                                + " them, and plan again.");
    }
}
