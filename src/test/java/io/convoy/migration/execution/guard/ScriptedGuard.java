package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.Step;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Guards the gate {@link #STEP}, and raises the objections that a test has scripted for the cluster. */
@Singleton
public final class ScriptedGuard implements DeletionGuard {

    public static final GeneralStep.Gate STEP = new GeneralStep.Gate("Delete the old copy?");

    private final Map<String, Supplier<List<StepObjection>>> scripts = new ConcurrentHashMap<>();

    public void scriptObjections(String cluster, Supplier<List<StepObjection>> objections) {
        scripts.put(cluster, objections);
    }

    @Override
    public StepObjection describeRisk(Step step, Position position) {
        return StepObjection.loss("datacenter", "old", "Everything that only old has");
    }

    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        List<StepObjection> objections =
                scripts.getOrDefault(context.cluster().name().value(), List::of).get();
        context.notes()
                .putMeasurement(
                        "replicas",
                        new Measurement(
                                "Replicas on old",
                                context.now(),
                                "Listed by a test.",
                                List.of("Topic", "Replicas"),
                                List.of(List.of("<b>hr</b>", "2")),
                                List.of("Offline disks.")));
        return StepObjections.raise(
                CassandraCode.REPLICAS_UNPROVEN,
                context,
                "The old copy is still needed",
                objections,
                Duration.ofMillis(200));
    }
}
