package io.convoy.migration.execution.checks;

import static io.convoy.migration.execution.guard.CheckRow.BACK;
import static io.convoy.migration.execution.guard.CheckRow.BOTH;
import static io.convoy.migration.execution.guard.CheckRow.FORWARD;
import static io.convoy.migration.execution.guard.CheckRow.Option.DESPITE_OVERRIDE;
import static io.convoy.migration.execution.guard.CheckRow.decorator;
import static io.convoy.migration.execution.guard.CheckRow.precondition;
import static io.convoy.migration.execution.guard.CheckRow.preparation;
import static io.convoy.migration.execution.guard.CheckRow.reviewer;
import static io.convoy.migration.execution.guard.StepSelector.ALL_STEPS;
import static io.convoy.migration.execution.guard.StepSelector.where;

import io.convoy.migration.execution.applications.ApplicationGates;
import io.convoy.migration.execution.gates.UnattendedGates;
import io.convoy.migration.execution.guard.CheckRow;
import io.convoy.migration.execution.guard.CheckTable;
import io.convoy.migration.execution.guard.RestoredRunCheck;
import io.convoy.migration.execution.guard.StepSelector;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.steps.InterruptedCopyPrecondition;
import io.convoy.migration.execution.steps.OpenPermitsPrecondition;
import io.convoy.migration.execution.steps.RemovalStarts;
import io.convoy.migration.execution.steps.SchemaWindows;
import io.convoy.migration.plan.model.PlanOutline;
import io.convoy.migration.plan.model.StepTrait;
import jakarta.inject.Singleton;
import java.util.List;

/** The checks of every plan, also of a rehearsal. They precede those of its strategy. */
@Singleton
final class CommonChecks implements CheckTable {

    private static final StepSelector FROZEN = where("under a schema freeze", SchemaWindows::reliesOnFreeze);
    private static final StepSelector REMOVALS = where("removals of ring members", SchemaWindows::isAtRemoval);
    private static final StepSelector LEAVING =
            where("while a datacenter leaves", SchemaWindows::hasDatacenterBegunToLeave);
    private static final StepSelector LATER_FREEZES =
            where("each schema freeze but the first", CommonChecks::isLaterFreeze);

    @Override
    public List<String> strategies() {
        return List.of();
    }

    @Override
    public List<CheckRow> rows() {
        return List.of(
                precondition(RestoredRunCheck.class, BOTH, ALL_STEPS).with(DESPITE_OVERRIDE),
                // It lifts or sets the freeze, on which a later check that streams relies.
                preparation(
                        OpenPermitsPrecondition.class, BOTH, FROZEN.or(REMOVALS).or(LEAVING)),
                precondition(InterruptedCopyPrecondition.class, BACK, LATER_FREEZES),
                decorator(RemovalStarts.class, BOTH, REMOVALS),
                decorator(ApplicationGates.class, BOTH, ALL_STEPS),
                reviewer(UnattendedGates.class, FORWARD, ALL_STEPS));
    }

    private static boolean isLaterFreeze(Position position) {
        PlanOutline outline = position.plan().outline();
        return outline.traitsAt(position.step()).has(StepTrait.Flag.FREEZES_SCHEMA)
                && outline.hasBefore(StepTrait.Flag.RELEASES_SCHEMA, position.step());
    }
}
