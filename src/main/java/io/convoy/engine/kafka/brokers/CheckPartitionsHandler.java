package io.convoy.engine.kafka.brokers;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.acls.AclReader;
import io.convoy.engine.kafka.clients.EarlyProducers;
import io.convoy.engine.kafka.clients.ProducerReader;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.partitions.AssignmentDecisions;
import io.convoy.engine.kafka.sharedcluster.SharedClusterFollowUp;
import io.convoy.engine.kafka.sharedcluster.SharedClusterMigration;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.FollowUp;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.KafkaStep.CheckPartitions;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Repeats the planning checks against the live cluster, immediately before the migration changes anything. */
@Singleton
public class CheckPartitionsHandler implements StatelessHandler<CheckPartitions> {

    private static final Duration BLOCKED_POLL_DELAY = Duration.ofSeconds(10);

    private final KafkaConnections connections;
    private final AssignmentDecisions decisions;

    public CheckPartitionsHandler(KafkaConnections connections, AssignmentDecisions decisions) {
        this.decisions = decisions;
        this.connections = connections;
    }

    @Override
    public Outcome advance(CheckPartitions step, StepContext context) {
        LiveCluster liveCluster = connections.getCluster(context.cluster());
        KafkaView view = liveCluster.readState();
        SharedClusterMigration migration = SharedClusterMigration.fromSnapshot(
                        MigrationNodes.of(context.cluster()), view, liveCluster.readQuorum())
                .withDetails(connections, context.now());
        List<MigrationBlocker> blockers = new ArrayList<>(
                FollowUp.existsIn(context.notes())
                        ? SharedClusterFollowUp.findBlockers(
                                migration, FollowUp.listAbandonedRuns(context.notes()), decisions)
                        : SharedClusterPlanBuilder.findBlockers(migration, listEmptyLostNodes(context, view)));
        liveCluster.withAdmin(AclReader::new).readRights().checkSharedCluster(context.cluster()).stream()
                .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .forEach(finding -> blockers.add(new MigrationBlocker(finding.message(), finding.remedy())));
        if (blockers.isEmpty()) {
            EarlyProducers.saveTo(
                    context.notes(), liveCluster.withAdmin(ProducerReader::new).sampleProducers());
        }
        return blockers.isEmpty()
                ? Outcome.done(view.partitions().size() + " partitions have a leader and enough in-sync replicas, and"
                        + " none is being reassigned, on "
                        + Plurals.format(view.brokers().size(), "broker"))
                : new Outcome.Blocked(
                        RunCode.PREFLIGHT_BLOCKED, MigrationBlocker.describeAll(blockers), BLOCKED_POLL_DELAY);
    }

    private static List<String> listEmptyLostNodes(StepContext context, KafkaView view) {
        return LostNode.streamInForce(context.notes())
                .filter(lost -> lost.brokerId()
                        .filter(id -> view.countReplicasOn(new BrokerId(id)) == 0)
                        .isPresent())
                .map(LostNode::name)
                .toList();
    }
}
