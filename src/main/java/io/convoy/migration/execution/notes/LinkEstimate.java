package io.convoy.migration.execution.notes;

import io.convoy.migration.plan.model.PlanOutline;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.StepTrait.Flag;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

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
        int[] copies = PlanOutline.of(steps).indexesOf(Flag.COPIES_DATA).toArray();
        long plannedMillis = IntStream.of(copies)
                .mapToLong(index -> steps.get(index).expected().toMillis())
                .sum();
        double factor = Math.max(1, (double) copyTime.toMillis() / Math.max(1, plannedMillis));
        List<PlannedStep> scaled = new ArrayList<>(steps);
        for (int index : copies) {
            PlannedStep step = steps.get(index);
            scaled.set(
                    index,
                    new PlannedStep(
                            step.id(),
                            step.phase(),
                            step.title(),
                            step.apply(),
                            step.undo(),
                            step.why(),
                            scale(step.expected(), factor),
                            scale(step.limit(), factor)));
        }
        return List.copyOf(scaled);
    }

    private static Duration scale(Duration duration, double factor) {
        return Duration.ofMillis(Math.round(duration.toMillis() * factor));
    }
}
