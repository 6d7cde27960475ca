package io.convoy.engine.kafka.checks;

import static io.convoy.engine.kafka.checks.KafkaSelectors.BEFORE_LAST_RECORDS;
import static io.convoy.engine.kafka.checks.KafkaSelectors.CANCELLABLE_DOWNTIME;
import static io.convoy.engine.kafka.checks.KafkaSelectors.DELETION_OF_NEW_BROKERS;
import static io.convoy.engine.kafka.checks.KafkaSelectors.END_OF_SOURCE;
import static io.convoy.engine.kafka.checks.KafkaSelectors.RELYING_ON_MOVED_CLIENTS;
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
import static java.time.Duration.ofMinutes;

import io.convoy.engine.kafka.applications.BacklogProof;
import io.convoy.engine.kafka.applications.ConsumerProgressProof;
import io.convoy.engine.kafka.guards.AccessProof;
import io.convoy.engine.kafka.guards.ApplicationProgressCheck;
import io.convoy.engine.kafka.guards.DrainedClusterGuard;
import io.convoy.engine.kafka.guards.LateTopicPreparation;
import io.convoy.engine.kafka.guards.SpanningGroupCheck;
import io.convoy.engine.kafka.guards.StartOffsetTask;
import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.engine.kafka.twoclusters.LateRecordsCheck;
import io.convoy.engine.kafka.twoclusters.TopicsProof;
import io.convoy.engine.kafka.twoclusters.WriteGrantReleaser;
import io.convoy.migration.execution.guard.CheckRow;
import io.convoy.migration.execution.guard.CheckTable;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.migration.plan.model.TwoClusterStep.ClearDestination;
import io.convoy.migration.plan.model.TwoClusterStep.CopyAccess;
import io.convoy.migration.plan.model.TwoClusterStep.DrainTopics;
import io.convoy.migration.plan.model.TwoClusterStep.DropTopics;
import io.convoy.migration.plan.model.TwoClusterStep.LeaveGroups;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.plan.model.TwoClusterStep.ReadBoth;
import io.convoy.migration.plan.model.TwoClusterStep.StopService;
import jakarta.inject.Singleton;
import java.util.List;

/** The checks of a drain-out, which follow the {@link TwoClusterChecks}. */
@Singleton
final class DrainOutChecks implements CheckTable {

    @Override
    public List<String> strategies() {
        return List.of(DrainOutPlanBuilder.STRATEGY);
    }

    @Override
    public boolean mayPlan(Class<?> stepType) {
        return TwoClusterStep.class.isAssignableFrom(stepType);
    }

    @Override
    public List<CheckRow> rows() {
        return List.of(
                precondition(
                        LateRecordsCheck.class, FORWARD, at(LeaveGroups.class).and(after(DrainTopics.class))),
                precondition(ApplicationProgressCheck.class, FORWARD, RELYING_ON_MOVED_CLIENTS),
                preparation(LateTopicPreparation.class, FORWARD, at(ReadBoth.class)),
                preparation(WriteGrantReleaser.class, FORWARD, since(CopyAccess.class)),
                guard(DrainedClusterGuard.class, FORWARD, END_OF_SOURCE),
                guard(
                        DrainedClusterGuard.class,
                        BACK,
                        at(DropTopics.class, ClearDestination.class).or(DELETION_OF_NEW_BROKERS)),
                proof(AccessProof.class, FORWARD, GATES.and(after(CopyAccess.class))),
                proof(ConsumerProgressProof.class, FORWARD, STOP_OR_MOVE_GATES.and(after(ReadBoth.class))),
                proof(SpanningGroupCheck.class, FORWARD, STOP_OR_MOVE_GATES.and(WITH_KEPT_SOURCE)),
                proof(TopicsProof.class, FORWARD, GATES.and(after(MakeTopics.class))),
                // These two need the topics that the previous proof creates.
                proof(
                        BacklogProof.class,
                        FORWARD,
                        STOP_GATES
                                .and(BEFORE_LAST_RECORDS)
                                .or(at(StopService.class).and(BEFORE_LAST_RECORDS))),
                proof(StartOffsetTask.class, FORWARD, GATES),
                bound(BacklogProof.class, FORWARD, CANCELLABLE_DOWNTIME),
                task(StartOffsetTask.class, BOTH, FROM_FIRST_GATE)
                        .every(ofMinutes(1))
                        .with(NEEDS_PLANNED_ID, ALSO_AT_REST),
                watcher(StartOffsetTask.class, FORWARD, FROM_FIRST_GATE));
    }
}
