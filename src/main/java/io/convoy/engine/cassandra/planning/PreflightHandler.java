package io.convoy.engine.cassandra.planning;

import io.convoy.common.base.Plurals;
import io.convoy.engine.cassandra.preflight.CassandraClusterMigration;
import io.convoy.engine.cassandra.preflight.PreflightChecks;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.ring.TopologySource;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.FollowUp;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.Preflight;
import io.convoy.migration.plan.model.Finding;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Observes the cluster and repeats the preflight checks during a run. A blocking finding stops the run until it is
 * resolved.
 */
@Singleton
final class PreflightHandler implements StatelessHandler<Preflight> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    private final TopologySource topologySource;
    private final PreflightChecks checks;

    PreflightHandler(TopologySource topologySource, PreflightChecks checks) {
        this.topologySource = topologySource;
        this.checks = checks;
    }

    @Override
    public Outcome advance(Preflight step, StepContext context) {
        Topology topology = topologySource.observe(context.cluster());
        CassandraClusterMigration clusterMigration =
                CassandraClusterMigration.of(context.cluster(), Optional.of(topology));
        List<Finding> findings = checks.collectFindings(
                FollowUp.existsIn(context.notes()) ? clusterMigration.asFollowUp() : clusterMigration);
        String blockers = findings.stream()
                .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .map(PreflightHandler::describeFinding)
                .collect(Collectors.joining(" "));
        if (!blockers.isEmpty()) {
            return new Outcome.Blocked(RunCode.PREFLIGHT_BLOCKED, blockers, POLL_INTERVAL);
        }
        // Request rates need two readings of each node's counters. The new nodes are exempt, because neither clients
        // nor Convoy can log in to them before they have a replica of system_auth.
        boolean wereAllSampledTwice = topology.members().stream()
                .filter(member ->
                        !clusterMigration.firstMigration().newDatacenters().contains(member.datacenter()))
                .allMatch(member -> topology.clientUsage().recentCounts().containsKey(member.address()));
        if (!wereAllSampledTwice) {
            return Outcome.waiting("Client requests were counted once; the second count follows", POLL_INTERVAL);
        }
        String summary = "Saw " + Plurals.format(topology.members().size(), "node") + ", "
                + Plurals.format(topology.keyspaces().size(), "replicated keyspace") + " and no blocker";
        return new Outcome.Done(Stream.concat(
                        Stream.of(summary),
                        findings.stream().map(finding -> finding.severity() + ": " + describeFinding(finding)))
                .toList());
    }

    static String describeFinding(Finding finding) {
        return finding.subject() + ": " + finding.message() + " " + finding.remedy();
    }
}
