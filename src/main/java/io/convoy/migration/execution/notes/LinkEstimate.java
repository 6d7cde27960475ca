package io.convoy.migration.execution.notes;

import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.PlannedStep;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The time that a run's data needs to cross between the networks, at the throughput that its provisioner has measured. */
public record LinkEstimate(Duration copyTime) {

    private static final NoteKey<LinkEstimate> KEY = new NoteKey<>("network/link", LinkEstimate.class);

    public void saveTo(RunNotes notes) {
        notes.put(KEY, this);
    }

    public static Optional<LinkEstimate> find(RunNotes notes) {
        return notes.find(KEY);
    }

    /** Lengthens the steps that copy data in proportion, if together they expect less time than the link needs. */
    public List<PlannedStep> applyTo(List<PlannedStep> steps) {
        long plannedMillis = steps.stream()
                .filter(LinkEstimate::copiesData)
                .mapToLong(step -> step.expected().toMillis())
                .sum();
        double factor = Math.max(1, (double) copyTime.toMillis() / Math.max(1, plannedMillis));
        return steps.stream()
                .map(step -> copiesData(step)
                        ? new PlannedStep(
                                step.id(),
                                step.phase(),
                                step.title(),
                                step.apply(),
                                step.undo(),
                                step.why(),
                                scale(step.expected(), factor),
                                scale(step.limit(), factor))
                        : step)
                .toList();
    }

    private static Duration scale(Duration duration, double factor) {
        return Duration.ofMillis(Math.round(duration.toMillis() * factor));
    }

    private static boolean copiesData(PlannedStep step) {
        return step.apply().findRebuiltDatacenter().isPresent()
                || step.apply() instanceof KafkaStep.MovePartitions
                || step.id().word().equals("mirror-topics");
    }
}
