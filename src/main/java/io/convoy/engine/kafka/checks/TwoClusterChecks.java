package io.convoy.engine.kafka.checks;

import static io.convoy.engine.kafka.checks.KafkaSelectors.DELETION_OF_NEW_BROKERS;
import static io.convoy.engine.kafka.checks.KafkaSelectors.INTO_EXISTING;
import static io.convoy.engine.kafka.checks.KafkaSelectors.ORDER_OF_BROKERS;
import static io.convoy.engine.kafka.checks.KafkaSelectors.WITH_KEPT_SOURCE;
import static io.convoy.migration.execution.guard.CheckRow.BACK;
import static io.convoy.migration.execution.guard.CheckRow.BOTH;
import static io.convoy.migration.execution.guard.CheckRow.FORWARD;
import static io.convoy.migration.execution.guard.CheckRow.Option.DESPITE_OVERRIDE;
import static io.convoy.migration.execution.guard.CheckRow.identity;
import static io.convoy.migration.execution.guard.CheckRow.precondition;
import static io.convoy.migration.execution.guard.CheckRow.preparation;
import static io.convoy.migration.execution.guard.CheckRow.watcher;
import static io.convoy.migration.execution.guard.StepSelector.GATES;
import static io.convoy.migration.execution.guard.StepSelector.after;
import static io.convoy.migration.execution.guard.StepSelector.at;
import static io.convoy.migration.execution.guard.StepSelector.before;
import static io.convoy.migration.execution.guard.StepSelector.since;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.convoy.engine.kafka.applications.ClientGateBriefer;
import io.convoy.engine.kafka.applications.ProgressWatcher;
import io.convoy.engine.kafka.brokers.TargetIdentityCheck;
import io.convoy.engine.kafka.existing.ExistingClusterCheck;
import io.convoy.engine.kafka.guards.DestinationIdentity;
import io.convoy.engine.kafka.guards.SpanningGroupCheck;
import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.twoclusters.PositionRecorder;
import io.convoy.migration.execution.guard.CheckRow;
import io.convoy.migration.execution.guard.CheckTable;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.TwoClusterStep.CheckExistingCluster;
import io.convoy.migration.plan.model.TwoClusterStep.ClearDestination;
import io.convoy.migration.plan.model.TwoClusterStep.DropMirrorTopics;
import io.convoy.migration.plan.model.TwoClusterStep.DropTopics;
import io.convoy.migration.plan.model.TwoClusterStep.FoundCluster;
import io.convoy.migration.plan.model.TwoClusterStep.LeaveSource;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import jakarta.inject.Singleton;
import java.util.List;

/** The checks with which both moves between two Kafka clusters begin. They verify the destination's id before any other check uses it. */
@Singleton
final class TwoClusterChecks implements CheckTable {

    @Override
    public List<String> strategies() {
        return List.of(MirrorMakerPlanBuilder.STRATEGY, DrainOutPlanBuilder.STRATEGY);
    }

    @Override
    public boolean mayPlan(Class<?> stepType) {
        return GeneralStep.class.isAssignableFrom(stepType);
    }

    @Override
    public List<CheckRow> rows() {
        return List.of(
                precondition(ClientGateBriefer.class, BOTH, GATES),
                precondition(TargetIdentityCheck.class, FORWARD, ORDER_OF_BROKERS.or(after(FoundCluster.class))),
                precondition(TargetIdentityCheck.class, FORWARD, at(FoundCluster.class))
                        .with(DESPITE_OVERRIDE),
                precondition(
                                TargetIdentityCheck.class,
                                BACK,
                                at(DropTopics.class).except(INTO_EXISTING).or(DELETION_OF_NEW_BROKERS))
                        .with(DESPITE_OVERRIDE),
                preparation(ExistingClusterCheck.class, FORWARD, at(CheckExistingCluster.class))
                        .with(DESPITE_OVERRIDE),
                preparation(ExistingClusterCheck.class, FORWARD, after(CheckExistingCluster.class)),
                // Clients must be able to return to the source whatever answers at the destination's addresses.
                preparation(
                        ExistingClusterCheck.class,
                        BACK,
                        at(ClearDestination.class, DropMirrorTopics.class).and(INTO_EXISTING)),
                precondition(
                        SpanningGroupCheck.class,
                        FORWARD,
                        at(PointOfNoReturn.class, LeaveSource.class).and(WITH_KEPT_SOURCE)),
                precondition(PositionRecorder.class, BOTH, after(MakeTopics.class)),
                identity(DestinationIdentity.class, BOTH, since(MakeTopics.class)),
                watcher(ProgressWatcher.class, FORWARD, since(MakeTopics.class).and(before(RetireNodes.class)))
                        .every(ofSeconds(15), ofMillis(2), "partition"));
    }
}
