package io.convoy.engine.kafka.twoclusters;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Restarts MirrorMaker's workers if they run with another value of one setting than their orders have. All workers stop
 * first, because their leader's file decides the configuration of all.
 */
record WorkerSettingUpdater(Provisioner provisioner, Supplier<Optional<String>> effectiveValue, Duration backoff) {

    private static final NoteKey<Restart> KEY = new NoteKey<>("kafka/mirror-topic-filter", Restart.class);

    /** Workers with many topics start slowly, so the same value is ordered again only after this many backoffs. */
    private static final int RETRY_FACTOR = 5;

    enum Stage {
        STOPPING,
        STARTING,
        STARTED
    }

    record Restart(@JsonProperty("filter") String value, Stage stage, Instant at) {}

    /** Returns empty if the workers run with the value in their orders, or if a restart is not due yet. */
    Optional<MirrorMakerReconciler.MirrorProblem> update(
            List<NodeOrder> workers, String key, String purpose, StepContext context) {
        String value = workers.get(0).settings().getOrDefault(key, "");
        Restart last = context.notes().find(KEY).orElseGet(() -> new Restart("", Stage.STARTED, Instant.EPOCH));
        Instant due = last.at().plus(backoff.multipliedBy(last.value().equals(value) ? RETRY_FACTOR : 1));
        if (last.stage() == Stage.STARTED
                && (context.now().isBefore(due)
                        || effectiveValue.get().orElse(value).equals(value))) {
            return Optional.empty();
        }
        boolean isStarting = last.stage() == Stage.STARTING;
        List<ProvisionState> states = workers.stream()
                .map(worker -> isStarting ? start(worker, key + " = " + value) : provisioner.stop(worker))
                .toList();
        Stage next;
        if (isStarting) {
            next = states.stream().allMatch(ProvisionState.Present.class::isInstance) ? Stage.STARTED : Stage.STARTING;
        } else {
            next = states.stream()
                            .allMatch(state ->
                                    state instanceof ProvisionState.Stopped || state instanceof ProvisionState.Absent)
                    ? Stage.STARTING
                    : Stage.STOPPING;
        }
        context.notes().put(KEY, new Restart(isStarting ? last.value() : value, next, context.now()));
        return Optional.of(MirrorMakerReconciler.MirrorProblem.of(
                states.stream().anyMatch(ProvisionState.Failed.class::isInstance)
                        ? KafkaCode.MIRROR_UNHEALTHY
                        : KafkaCode.MIRROR_RESTARTING,
                "MirrorMaker restarts " + purpose
                        + states.stream()
                                .map(state ->
                                        state instanceof ProvisionState.Failed failed ? ": " + failed.reason() : "")
                                .distinct()
                                .collect(Collectors.joining()),
                states));
    }

    /** The usual instruction refers to the plan's files, which have the value from the time of planning. */
    private ProvisionState start(NodeOrder worker, String line) {
        ProvisionState state = provisioner.reconfigure(worker);
        return state instanceof ProvisionState.ActionRequired
                ? new ProvisionState.ActionRequired(
                        "Start " + worker.node() + " again, with this line in mm2.properties: " + line, false)
                : state;
    }
}
