package io.convoy.engine.kafka.existing;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.OwnedTopics;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.TwoClusterStep.CheckExistingCluster;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Repeats the planning checks of an existing destination, and records the other tenants' groups and transactional ids. */
@Singleton
public final class CheckExistingClusterHandler implements StatelessHandler<CheckExistingCluster> {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(10);

    private final KafkaConnections connections;

    public CheckExistingClusterHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Outcome advance(CheckExistingCluster step, StepContext context) {
        ExistingClusterPreflight.Result result = ExistingClusterPreflight.check(connections, context.cluster(), step);
        result.foreign().saveAsForeign(context.notes());
        List<String> blockers = result.findings().stream()
                .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .map(finding -> finding.message() + " " + finding.remedy())
                .toList();
        if (!blockers.isEmpty()) {
            return new Outcome.Blocked(RunCode.PREFLIGHT_BLOCKED, String.join(" ", blockers), RECHECK_INTERVAL);
        }
        step.adoptedTopics().ifPresent(ids -> new OwnedTopics(ids, ids.keySet(), Set.of()).save(context.notes()));
        return Outcome.done("The cluster " + step.clusterId()
                + " would accept every topic, and has none of the topics and groups of "
                + step.topics().source()
                + step.adoptedTopics()
                        .map(ids -> ", except for " + Plurals.format(ids.size(), "empty topic"))
                        .orElse(""));
    }
}
