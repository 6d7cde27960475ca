package io.convoy.migration.execution.runner;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.TunedFreeze;
import io.convoy.migration.execution.notes.Tuning;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.StepTrait;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Changes the throttle or the longest freeze of a run without changing its plan. The steps apply them in their next poll,
 * a throttle under the same
 * leases as the planned one.
 */
@ApplicationScoped
public class RunTuner {

    private static final ByteSize LOWEST_CASSANDRA_THROTTLE = ByteSize.parse("1MiB");

    private final RunStore store;
    private final NoteStore noteStore;
    private final RunPlanSource plans;
    private final RunCommands commands;
    private final RunPolicies policies;
    private final Clock clock;

    RunTuner(
            RunStore store,
            NoteStore noteStore,
            RunPlanSource plans,
            RunCommands commands,
            RunPolicies policies,
            Clock clock) {
        this.store = store;
        this.noteStore = noteStore;
        this.plans = plans;
        this.commands = commands;
        this.policies = policies;
        this.clock = clock;
    }

    /**
     * The throttle of a run, in bytes per second for each node.
     *
     * @param throttle empty if only the nodes' own limits apply
     * @param source {@code operator}, {@code window} or {@code plan}
     * @param longestFreeze empty if the run freezes no schema
     */
    public record RunThrottle(
            Optional<Long> throttle,
            String source,
            Optional<Long> planned,
            @JsonFormat(shape = JsonFormat.Shape.STRING) Optional<Duration> longestFreeze) {

        public String describe() {
            return throttle.map(rate -> new ByteSize(rate) + " a second per node, set by the " + source)
                    .orElse("none; the nodes' own limits apply");
        }
    }

    /** Returns empty if the run has ended, or copies nothing whose rate Convoy controls. */
    @Transactional
    public Optional<RunThrottle> findThrottle(Run run) {
        return plans.findReadablePlan(run)
                .filter(plan -> !run.state().isFinal() && canBeTuned(plan))
                .map(plan -> readThrottle(run, plan, noteStore.open(run.id())));
    }

    @Transactional
    public RunThrottle getThrottle(RunId id) {
        Run run = store.findRun(id).orElseThrow(() -> Refusal.notFound("There is no run " + id));
        return readThrottle(run, requireTunablePlan(run), noteStore.open(id));
    }

    /**
     * Sets the operator's throttle. This does not resume a stopped run.
     *
     * @param throttle empty to return to the window's or the plan's
     */
    @Transactional
    public RunThrottle tune(RunId id, Optional<ByteSize> throttle, String reason, Actor actor) {
        Run run = commands.lockAndRead(id);
        ChangePlan plan = requireTunablePlan(run);
        if (throttle.filter(rate -> rate.compareTo(LOWEST_CASSANDRA_THROTTLE) < 0)
                        .isPresent()
                && plan.outline().stream(StepTrait.Rebuilds.class).findAny().isPresent()) {
            throw Refusal.invalidAt(
                    "/throttle", "Cassandra's lowest throttle is " + LOWEST_CASSANDRA_THROTTLE + " a second");
        }
        JsonNotes notes = noteStore.open(id);
        RunThrottle before = readThrottle(run, plan, notes);
        if (!Tuning.update(notes, Tuning.Source.OPERATOR, throttle.map(ByteSize::bytes))) {
            return before;
        }
        noteStore.save(id, notes);
        RunThrottle after = readThrottle(run, plan, notes);
        policies.recordAudit(
                actor,
                "run.tuned",
                run,
                Map.of(
                        "throttle",
                        after.describe(),
                        "before",
                        before.describe(),
                        "reason",
                        reason,
                        "comment",
                        "Throttle: " + after.describe() + (reason.isEmpty() ? "" : ". " + reason)));
        return after;
    }

    /** Replaces the plan's longest freeze for the rest of the run. */
    @Transactional
    public RunThrottle tuneFreeze(RunId id, Duration longestFreeze, String reason, Actor actor) {
        Run run = commands.lockAndRead(id);
        ChangePlan plan = requireTunablePlan(run);
        JsonNotes notes = noteStore.open(id);
        Duration before = findLongestFreeze(plan, notes)
                .orElseThrow(() -> Refusal.conflict("The run of " + run.cluster() + " freezes no schema"));
        if (!before.equals(longestFreeze)) {
            new TunedFreeze(longestFreeze).saveTo(notes);
            noteStore.save(id, notes);
            String text = DurationText.format(longestFreeze);
            policies.recordAudit(
                    actor,
                    "run.tuned",
                    run,
                    Map.of(
                            "longestFreeze",
                            text,
                            "throttle",
                            readThrottle(run, plan, notes).describe(),
                            "before",
                            DurationText.format(before),
                            "reason",
                            reason,
                            "comment",
                            "Longest freeze: " + text + (reason.isEmpty() ? "" : ". " + reason)));
        }
        return readThrottle(run, plan, notes);
    }

    private static Optional<Duration> findLongestFreeze(ChangePlan plan, RunNotes notes) {
        if (!plan.outline().has(StepTrait.Flag.FREEZES_SCHEMA)) {
            return Optional.empty();
        }
        return TunedFreeze.findIn(notes)
                .or(() -> plan.outline().stream(StepTrait.LeavesGaps.class)
                        .map(StepTrait.LeavesGaps::longestFreeze)
                        .findFirst())
                .or(() -> Optional.of(MigrationTarget.DEFAULT_LONGEST_FREEZE));
    }

    private RunThrottle readThrottle(Run run, ChangePlan plan, RunNotes notes) {
        Optional<Long> planned =
                listPlannedThrottles(plan).flatMap(Optional::stream).findFirst();
        Optional<Duration> longestFreeze = findLongestFreeze(plan, notes);
        Optional<Long> ofOperator = Tuning.findSetBy(notes, Tuning.Source.OPERATOR);
        if (ofOperator.isPresent()) {
            return new RunThrottle(ofOperator, "operator", planned, longestFreeze);
        }
        Optional<Long> ofWindow =
                policies.findWindowThrottle(run, clock.instant()).filter(rate -> followsWindows(plan));
        return new RunThrottle(
                ofWindow.or(() -> planned), ofWindow.isPresent() ? "window" : "plan", planned, longestFreeze);
    }

    private ChangePlan requireTunablePlan(Run run) {
        if (run.state().isFinal()) {
            throw Refusal.conflict(
                    "Run " + run.id() + " has ended (" + run.state().word() + ") and has no throttle");
        }
        ChangePlan plan = plans.requirePlan(run);
        if (!canBeTuned(plan)) {
            throw Refusal.conflict("The run of " + run.cluster()
                    + " has no throttle: Convoy limits only its own rebuilds, partition moves and MirrorMaker."
                    + " Limit K8ssandra's standard rebuild"
                    + " with 'nodetool setinterdcstreamthroughput'");
        }
        return plan;
    }

    /** A simulated run accepts a throttle too, so that operators can practise. */
    private static boolean canBeTuned(ChangePlan plan) {
        return hasThrottledCopy(plan) || plan.strategy().equals(SimulatedClusters.STRATEGY);
    }

    /** Moved consumers depend on MirrorMaker, so a rate that a window sets for the whole fleet does not apply to it. */
    static boolean followsWindows(ChangePlan plan) {
        return !plan.outline().has(StepTrait.Flag.RELIES_ON_MIRROR);
    }

    static boolean hasThrottledCopy(ChangePlan plan) {
        return listPlannedThrottles(plan).findAny().isPresent();
    }

    private static Stream<Optional<Long>> listPlannedThrottles(ChangePlan plan) {
        return plan.outline().stream(StepTrait.Throttled.class).map(StepTrait.Throttled::planned);
    }
}
