package io.convoy.program.simulation.run;

import io.convoy.common.base.ClusterName;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.RunReport.StepReport;
import io.convoy.migration.plan.model.DataWork;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.estimate.EstimatedStep;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.rules.selection.DurationModel;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.rules.windows.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Learns a {@link DurationCalibration} from successful runs. Simulated moves teach nothing. */
public final class CalibrationLearner {

    /** The estimate counts like an observation of this size, so that small moves hardly change the dates of large ones. */
    private static final double ESTIMATE_WEIGHT_BYTES = 256L << 30;

    /** The time of a shorter step is mostly overhead. */
    private static final Duration SHORTEST_DATA_STEP = Duration.ofMinutes(10);

    /** A run's pauses are not recorded with its steps, so a slow one counts with at most this multiple of the median. */
    private static final double OUTLIER_FACTOR = 3;

    /** A demo or a first trial has fewer answers, and gets them at once. */
    private static final int MIN_ANSWERS = 10;

    private static final int MIN_SAMPLES_FOR_P90 = 20;

    private final Map<DataWork, List<DataSample>> dataSamples = new EnumMap<>(DataWork.class);
    private final List<Duration> answers = new ArrayList<>();
    private final List<Double> atomicRatios = new ArrayList<>();

    private record DataSample(double timeFactor, double bytes) {}

    private CalibrationLearner() {}

    /** Learns from the steps of each cluster's run. Only a cluster in the roster has the windows in which its work is measured. */
    public static DurationCalibration learn(Map<ClusterName, List<StepReport>> runs, ProgramRoster roster) {
        CalibrationLearner learner = new CalibrationLearner();
        for (ProgramMember member : roster.members()) {
            List<StepReport> steps = runs.getOrDefault(member.cluster(), List.of());
            if (!steps.isEmpty()
                    && steps.stream().noneMatch(step -> step.planned().apply() instanceof GeneralStep.Pretend)) {
                learner.addRun(steps, member, roster.program().durationModelOrDefault());
            }
        }
        Map<DataWork, DurationCalibration.Speed> speeds = new EnumMap<>(DataWork.class);
        learner.dataSamples.forEach((work, samples) -> speeds.put(work, computeSpeed(samples)));
        return new DurationCalibration(
                speeds,
                learner.answers.size() < MIN_ANSWERS ? List.of() : learner.answers,
                computeP90(learner.atomicRatios));
    }

    private void addRun(List<StepReport> reports, ProgramMember member, DurationModel pace) {
        List<EstimatedStep> steps = member.applyPace(
                StepSchedule.ofPlan(reports.stream().map(StepReport::planned).toList(), member.subject())
                        .steps(),
                pace);
        for (int index = 0; index < steps.size(); index++) {
            EstimatedStep step = steps.get(index);
            List<Span> attempts = listAttempts(reports.get(index));
            if (attempts.isEmpty()) {
                continue;
            }
            step.time().data().ifPresent(work -> addDataWork(work, step, attempts, member));
            // Of an early question, only a late answer has a recorded time, so learning from those would overstate all.
            if (step.time().asksPeople() && step.earlyStart().isEmpty()) {
                addAnswer(step, reports.get(index), attempts, member);
            }
            if (!step.interruptible()
                    && !step.time().asksPeople()
                    && step.expected().toMillis() > 0) {
                attempts.forEach(attempt -> atomicRatios.add(
                        (double) Duration.between(attempt.from(), attempt.to()).toMillis()
                                / step.expected().toMillis()));
            }
        }
    }

    private static List<Span> listAttempts(StepReport step) {
        return step.attempts().stream()
                .filter(attempt -> attempt.direction() == RunState.Direction.FORWARD)
                .flatMap(attempt -> attempt.endedAt().map(end -> new Span(attempt.startedAt(), end)).stream())
                .toList();
    }

    private void addDataWork(DataWork work, EstimatedStep step, List<Span> attempts, ProgramMember member) {
        if (step.expected().compareTo(SHORTEST_DATA_STEP) < 0
                || step.time().work().isZero()) {
            return;
        }
        double seconds = attempts.stream()
                .mapToLong(attempt -> member.openFor(step.isCopyStep())
                        .measure(attempt.from(), attempt.to())
                        .toSeconds())
                .sum();
        SchedulingSubject subject = member.subject();
        double bytes = subject.dataBytes() > 0
                ? subject.dataBytes()
                : (double) step.expected().toSeconds() * work.defaultRate().bytes() * subject.nodes();
        dataSamples
                .computeIfAbsent(work, key -> new ArrayList<>())
                .add(new DataSample(seconds / step.time().work().toSeconds(), bytes));
    }

    /** Without a recorded answer, people have acted one quiet time before the step's end. */
    private void addAnswer(EstimatedStep step, StepReport report, List<Span> askingAttempts, ProgramMember member) {
        Instant asked = askingAttempts.get(0).from();
        Instant ended = report.answeredAt()
                .orElse(askingAttempts.get(askingAttempts.size() - 1).to());
        Instant quietSince = ended.minus(step.time().delay());
        answers.add(member.open().workingDays().measure(asked, quietSince.isBefore(asked) ? ended : quietSince));
    }

    private static DurationCalibration.Speed computeSpeed(List<DataSample> samples) {
        double median =
                samples.stream().mapToDouble(DataSample::timeFactor).sorted().toArray()[(samples.size() - 1) / 2];
        double limit = OUTLIER_FACTOR * Math.max(1, median);
        double bytes = ESTIMATE_WEIGHT_BYTES
                + samples.stream().mapToDouble(DataSample::bytes).sum();
        double weighted = ESTIMATE_WEIGHT_BYTES
                + samples.stream()
                        .mapToDouble(sample -> Math.min(limit, sample.timeFactor()) * sample.bytes())
                        .sum();
        return new DurationCalibration.Speed(weighted / bytes, ESTIMATE_WEIGHT_BYTES / bytes);
    }

    /** Returns the 90th percentile by nearest rank, but at least 1. */
    static double computeP90(List<Double> ratios) {
        if (ratios.size() < MIN_SAMPLES_FOR_P90) {
            return DurationCalibration.AS_EXPECTED.atomicStepP90();
        }
        int rank = (9 * ratios.size() + 9) / 10;
        return Math.max(1, ratios.stream().sorted().toList().get(rank - 1));
    }
}
