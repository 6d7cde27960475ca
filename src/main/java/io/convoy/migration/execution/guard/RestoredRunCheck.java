package io.convoy.migration.execution.guard;

import io.convoy.common.base.Texts;
import io.convoy.common.database.DatabaseFailure;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.DriftChecker;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.quarkus.arc.All;
import jakarta.annotation.Priority;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares a restored run with its cluster before it executes or undoes a step. Its priority puts it before the other
 * preconditions, some of which change the cluster.
 */
@Singleton
@Priority(1)
final class RestoredRunCheck implements StepPrecondition {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(15);

    private final DriftChecker drift;
    private final List<RestoreProbe> probes;

    RestoredRunCheck(DriftChecker drift, @All List<RestoreProbe> probes) {
        this.drift = drift;
        this.probes = probes;
    }

    @Override
    public boolean isMandatory(Position position) {
        return true;
    }

    @Override
    public Optional<Outcome> check(Position position, StepContext context) {
        if (!RestoredRecord.awaitsComparison(context.notes())) {
            return Optional.empty();
        }
        Optional<Outcome> obstacle = findMismatch(position, context)
                .flatMap(mismatch -> StepObjections.raise(
                        context,
                        "The run was restored from a backup, and " + mismatch
                                + ". If the move went on after the backup, end the run with convoy abandon. Otherwise correct the cluster, or use convoy amend",
                        List.of(RestoredRecord.toObjection(context.notes())),
                        POLL_INTERVAL));
        if (obstacle.isEmpty()) {
            RestoredRecord.markCompared(context.notes());
        }
        return obstacle;
    }

    private Optional<String> findMismatch(Position position, StepContext context) {
        try {
            List<String> differences = Stream.concat(
                            drift.findUnacceptedDrift(context.run()).stream(),
                            probes.stream().flatMap(probe -> probe.findLaterProgress(position, context).stream()))
                    .map(Difference::toString)
                    .toList();
            return differences.isEmpty()
                    ? Optional.empty()
                    : Optional.of("its cluster is not at this step: " + Texts.abbreviateList(differences, 5));
        } catch (RuntimeException e) {
            if (DatabaseFailure.findIn(e).isPresent()) {
                throw e;
            }
            return Optional.of("its cluster cannot be read: " + e.getMessage());
        }
    }
}
