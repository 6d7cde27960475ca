package io.convoy.cassandra.planning;

import io.convoy.cassandra.preflight.ClusterMigration;
import io.convoy.cassandra.preflight.PreflightChecks;
import io.convoy.cassandra.ring.Topology;
import io.convoy.cassandra.ring.TopologySource;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.CassandraStep.Preflight;
import io.convoy.plan.model.Finding;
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

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);

    private final TopologySource source;
    private final PreflightChecks checks;

    PreflightHandler(TopologySource source, PreflightChecks checks) {
        this.source = source;
        this.checks = checks;
    }

    @Override
    public Class<Preflight> stepType() {
        return Preflight.class;
    }

    @Override
    public Outcome advance(Preflight step, StepContext context) {
        Topology topology = source.observe(context.cluster());
        ClusterMigration all = ClusterMigration.of(context.cluster(), Optional.of(topology));
        List<Finding> findings = checks.judge(all);
        String blockers = findings.stream()
                .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .map(PreflightHandler::words)
                .collect(Collectors.joining(" "));
        if (!blockers.isEmpty()) {
            return new Outcome.Blocked(blockers, LOOK_AGAIN);
        }
        // The new nodes are skipped: neither clients nor Convoy can log in to them before they have a replica of
        // system_auth.
        boolean countedTwice = topology.members().stream()
                .filter(member -> !all.first().newDatacenters().contains(member.datacenter()))
                .allMatch(member -> topology.habits().lately().containsKey(member.address()));
        if (!countedTwice) {
            return Outcome.waiting("Client requests were counted once; the second count follows", LOOK_AGAIN);
        }
        String seen = "Saw " + Plurals.format(topology.members().size(), "node") + ", "
                + Plurals.format(topology.keyspaces().size(), "replicated keyspace") + " and no blocker";
        return new Outcome.Done(Stream.concat(
                        Stream.of(seen), findings.stream().map(finding -> finding.severity() + ": " + words(finding)))
                .toList());
    }

    static String words(Finding finding) {
        return finding.subject() + ": " + finding.message() + " " + finding.remedy();
    }
}
