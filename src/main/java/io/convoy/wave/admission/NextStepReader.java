package io.convoy.wave.admission;

import io.convoy.execution.run.Run;
import io.convoy.execution.run.RunState;
import io.convoy.execution.store.RunReport;
import io.convoy.plan.model.GeneralStep;
import io.convoy.plan.model.PlannedStep;
import io.convoy.program.decide.CutoverStep;
import io.convoy.program.decide.NextStep;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Describes a run's next step for {@code StepAdmission}, as the engine sees it when it decides about that step. */
@ApplicationScoped
public class NextStepReader {

    private final DurationCalibrator calibrator;

    NextStepReader(DurationCalibrator calibrator) {
        this.calibrator = calibrator;
    }

    /**
     * Describes the current step of a run.
     *
     * @param steps all steps of the run
     */
    public NextStep describe(Run run, List<RunReport.StepReport> steps, RunReport.StepReport current) {
        RunState.Direction direction = run.state().currentDirection();
        return new NextStep(
                current.planned().apply().canBeInterrupted(),
                current.attempts().stream().anyMatch(attempt -> attempt.isOpen() && attempt.direction() == direction),
                calibrator.current().p90Duration(current.planned().expected()),
                direction == RunState.Direction.BACK,
                beginsCutover(steps, current.planned()));
    }

    /** Returns whether the cutover begins with the given step, and that step has never been attempted. */
    static boolean beginsCutover(List<RunReport.StepReport> steps, PlannedStep step) {
        int index = CutoverStep.indexIn(
                steps,
                report -> report.planned().phase(),
                report -> report.planned().apply() instanceof GeneralStep.PointOfNoReturn);
        return index >= 0
                && steps.get(index).planned().id().equals(step.id())
                && steps.get(index).attempts().isEmpty();
    }
}
