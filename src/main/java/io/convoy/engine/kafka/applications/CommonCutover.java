package io.convoy.engine.kafka.applications;

import io.convoy.inventory.applications.Application;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The run note of a plan without applications, whose clients all move at the same gates.
 *
 * @param reachedAt when the run reached the first gate; from then on, a silent client may be stopped rather than idle
 */
record CommonCutover(Instant reachedAt) {
    private static final NoteKey<CommonCutover> KEY = new NoteKey<>("kafka/common-cutover", CommonCutover.class);

    static boolean isPlanned(Position position) {
        return position.allSteps(TwoClusterStep.MoveApplications.class)
                .findAny()
                .isEmpty();
    }

    static Optional<CommonCutover> find(RunNotes notes) {
        return notes.find(KEY);
    }

    static void record(Position position, StepContext context) {
        if (isPlanned(position)
                && position.findClientGate().isPresent()
                && find(context.notes()).isEmpty()) {
            context.notes().put(KEY, new CommonCutover(context.now()));
        }
    }

    static boolean haveConsumersMoved(Position position) {
        return position.completedSteps().stream()
                .anyMatch(step -> step instanceof TwoClusterStep.ReadThere || step instanceof TwoClusterStep.ReadBoth);
    }

    /** Begins to observe the clients whose gates the run has passed. */
    void track(Position position, ProgressReader reader, StepContext context) {
        Duration stoppedFor = Duration.between(reachedAt, context.now());
        RunNotes notes = context.notes();
        if (haveConsumersMoved(position)
                && ApplicationProgress.find(notes, Application.UNCLAIMED).isEmpty()) {
            new ApplicationProgress(
                            Application.UNCLAIMED,
                            context.now(),
                            true,
                            false,
                            reader.beginActiveGroups(stoppedFor),
                            List.of())
                    .storeIn(notes);
        }
        if (position.startedSteps(TwoClusterStep.AwaitQuiet.class).findAny().isPresent()
                && ApplicationProgress.find(notes, Application.UNCLAIMED_PRODUCERS)
                        .isEmpty()) {
            new ApplicationProgress(
                            Application.UNCLAIMED_PRODUCERS,
                            context.now(),
                            true,
                            false,
                            List.of(),
                            reader.beginGrowingTopics(stoppedFor))
                    .storeIn(notes);
        }
    }
}
