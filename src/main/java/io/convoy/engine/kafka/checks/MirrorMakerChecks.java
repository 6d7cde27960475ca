package io.convoy.engine.kafka.checks;

import static io.convoy.engine.kafka.checks.KafkaSelectors.AFTER_MOVE_OF_ALL_GROUPS;
import static io.convoy.engine.kafka.checks.KafkaSelectors.BEFORE_END_OF_SOURCE;
import static io.convoy.engine.kafka.checks.KafkaSelectors.CANCELLABLE_DOWNTIME;
import static io.convoy.engine.kafka.checks.KafkaSelectors.DELETION_OF_NEW_BROKERS;
import static io.convoy.engine.kafka.checks.KafkaSelectors.EARLY_MIRROR_STOP;
import static io.convoy.engine.kafka.checks.KafkaSelectors.END_OF_SOURCE;
import static io.convoy.engine.kafka.checks.KafkaSelectors.FROM_MIRROR_START;
import static io.convoy.engine.kafka.checks.KafkaSelectors.INTO_EXISTING;
import static io.convoy.engine.kafka.checks.KafkaSelectors.MOVE_OF_ALL_GROUPS;
import static io.convoy.engine.kafka.checks.KafkaSelectors.RELYING_ON_MOVED_CLIENTS;
import static io.convoy.engine.kafka.checks.KafkaSelectors.UP_TO_MIRROR_STOP;
import static io.convoy.engine.kafka.checks.KafkaSelectors.WHILE_THROTTLED;
import static io.convoy.engine.kafka.checks.KafkaSelectors.WITH_KEPT_SOURCE;
import static io.convoy.migration.execution.guard.CheckRow.BACK;
import static io.convoy.migration.execution.guard.CheckRow.BOTH;
import static io.convoy.migration.execution.guard.CheckRow.FORWARD;
import static io.convoy.migration.execution.guard.CheckRow.Option.ALSO_AT_REST;
import static io.convoy.migration.execution.guard.CheckRow.Option.NEEDS_PLANNED_ID;
import static io.convoy.migration.execution.guard.CheckRow.bound;
import static io.convoy.migration.execution.guard.CheckRow.guard;
import static io.convoy.migration.execution.guard.CheckRow.precondition;
import static io.convoy.migration.execution.guard.CheckRow.preparation;
import static io.convoy.migration.execution.guard.CheckRow.proof;
import static io.convoy.migration.execution.guard.CheckRow.task;
import static io.convoy.migration.execution.guard.CheckRow.watcher;
import static io.convoy.migration.execution.guard.StepSelector.FROM_FIRST_GATE;
import static io.convoy.migration.execution.guard.StepSelector.GATES;
import static io.convoy.migration.execution.guard.StepSelector.STOP_GATES;
import static io.convoy.migration.execution.guard.StepSelector.STOP_OR_MOVE_GATES;
import static io.convoy.migration.execution.guard.StepSelector.after;
import static io.convoy.migration.execution.guard.StepSelector.at;
import static io.convoy.migration.execution.guard.StepSelector.since;
import static io.convoy.migration.execution.guard.StepSelector.upTo;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import io.convoy.engine.kafka.applications.BacklogProof;
import io.convoy.engine.kafka.applications.ConsumerOutputCheck;
import io.convoy.engine.kafka.applications.ConsumerProgressProof;
import io.convoy.engine.kafka.existing.MirrorCallCheck;
import io.convoy.engine.kafka.guards.AccessProof;
import io.convoy.engine.kafka.guards.ApplicationProgressCheck;
import io.convoy.engine.kafka.guards.EarlyWriteWatcher;
import io.convoy.engine.kafka.guards.ExpiringOffsetsCheck;
import io.convoy.engine.kafka.guards.LateTopicPreparation;
import io.convoy.engine.kafka.guards.MirrorProof;
import io.convoy.engine.kafka.guards.MirrorRollbackGuard;
import io.convoy.engine.kafka.guards.MirrorWatcher;
import io.convoy.engine.kafka.guards.MirroredSourceGuard;
import io.convoy.engine.kafka.guards.MovedOffsetTask;
import io.convoy.engine.kafka.guards.NewTopicTask;
import io.convoy.engine.kafka.guards.RepeatedCopyProof;
import io.convoy.engine.kafka.guards.RepeatedCopyTask;
import io.convoy.engine.kafka.guards.SpanningGroupCheck;
import io.convoy.engine.kafka.offsets.LateGroupTask;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.services.RegistryTrialCheck;
import io.convoy.engine.kafka.twoclusters.MirrorThrottleTask;
import io.convoy.engine.kafka.twoclusters.TopicsProof;
import io.convoy.engine.kafka.twoclusters.WriteGrantReleaser;
import io.convoy.migration.execution.guard.CheckRow;
import io.convoy.migration.execution.guard.CheckTable;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.migration.plan.model.TwoClusterStep.ClearDestination;
import io.convoy.migration.plan.model.TwoClusterStep.CopyAccess;
import io.convoy.migration.plan.model.TwoClusterStep.DropTopics;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.plan.model.TwoClusterStep.MirrorTopics;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications;
import io.convoy.migration.plan.model.TwoClusterStep.ReadThere;
import io.convoy.migration.plan.model.TwoClusterStep.StopService;
import io.convoy.migration.plan.model.TwoClusterStep.TranslateGroups;
import jakarta.inject.Singleton;
import java.util.List;

/** The checks of a move with MirrorMaker, which follow the {@link TwoClusterChecks}. */
@Singleton
final class MirrorMakerChecks implements CheckTable {

    @Override
    public List<String> strategies() {
        return List.of(MirrorMakerPlanBuilder.STRATEGY);
    }

    @Override
    public boolean mayPlan(Class<?> stepType) {
        return TwoClusterStep.class.isAssignableFrom(stepType) && stepType != DropTopics.class;
    }

    @Override
    public List<CheckRow> rows() {
        return List.of(
                // A new cluster inherits the retention of offsets.
                precondition(ExpiringOffsetsCheck.class, FORWARD, END_OF_SOURCE.and(INTO_EXISTING)),
                preparation(ConsumerOutputCheck.class, FORWARD, GATES.or(MOVE_OF_ALL_GROUPS)),
                precondition(
                        MirrorCallCheck.class, FORWARD, at(ProvisionNodes.class).and(INTO_EXISTING)),
                precondition(ApplicationProgressCheck.class, FORWARD, RELYING_ON_MOVED_CLIENTS),
                preparation(LateTopicPreparation.class, FORWARD, at(ReadThere.class)),
                precondition(RegistryTrialCheck.class, FORWARD, at(PointOfNoReturn.class)),
                preparation(WriteGrantReleaser.class, FORWARD, since(CopyAccess.class)),
                guard(
                        MirrorRollbackGuard.class,
                        BACK,
                        at(ClearDestination.class).or(DELETION_OF_NEW_BROKERS)),
                guard(MirroredSourceGuard.class, FORWARD, END_OF_SOURCE.or(EARLY_MIRROR_STOP)),
                proof(AccessProof.class, FORWARD, GATES.and(after(CopyAccess.class))),
                proof(
                        MirrorProof.class,
                        FORWARD,
                        GATES.and(after(MirrorTopics.class)).and(UP_TO_MIRROR_STOP)),
                proof(MovedOffsetTask.class, FORWARD, GATES.and(after(TranslateGroups.class))),
                proof(ConsumerProgressProof.class, FORWARD, STOP_OR_MOVE_GATES.and(after(ReadThere.class))),
                proof(SpanningGroupCheck.class, FORWARD, STOP_OR_MOVE_GATES.and(WITH_KEPT_SOURCE)),
                proof(TopicsProof.class, FORWARD, GATES.and(after(MakeTopics.class))),
                // Dead workers are restarted and new topics created first, or the backlog would never end.
                proof(BacklogProof.class, FORWARD, STOP_GATES.or(at(StopService.class))),
                // MirrorProof may decide on a new copy in the same poll.
                proof(
                        RepeatedCopyProof.class,
                        FORWARD,
                        GATES.and(after(MirrorTopics.class)).except(at(MoveApplications.class))),
                bound(BacklogProof.class, FORWARD, CANCELLABLE_DOWNTIME),
                // It deletes topics, so it comes first and gets a fresh reading of the id.
                task(RepeatedCopyTask.class, FORWARD, since(MirrorTopics.class)).with(NEEDS_PLANNED_ID),
                task(MovedOffsetTask.class, BOTH, after(TranslateGroups.class))
                        .every(ofMinutes(15))
                        .with(NEEDS_PLANNED_ID, ALSO_AT_REST),
                task(NewTopicTask.class, FORWARD, since(MirrorTopics.class).and(upTo(RetireNodes.class)))
                        .every(ofMinutes(1))
                        .with(NEEDS_PLANNED_ID),
                task(LateGroupTask.class, FORWARD, AFTER_MOVE_OF_ALL_GROUPS.and(upTo(PointOfNoReturn.class)))
                        .every(ofSeconds(30))
                        .with(NEEDS_PLANNED_ID),
                task(MirrorThrottleTask.class, FORWARD, WHILE_THROTTLED).every(ofMinutes(5)),
                task(MirrorThrottleTask.class, BACK, FROM_MIRROR_START).every(ofMinutes(5)),
                watcher(EarlyWriteWatcher.class, FORWARD, FROM_FIRST_GATE)
                        .every(ofMinutes(1), ofMillis(20), "partition")
                        .with(NEEDS_PLANNED_ID),
                watcher(MirrorWatcher.class, FORWARD, FROM_MIRROR_START.and(BEFORE_END_OF_SOURCE))
                        .every(ofSeconds(5), ofMillis(2), "partition")
                        .with(NEEDS_PLANNED_ID),
                watcher(MirrorThrottleTask.class, FORWARD, WHILE_THROTTLED),
                watcher(MirrorThrottleTask.class, BACK, FROM_MIRROR_START));
    }
}
