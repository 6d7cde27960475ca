package io.convoy.cli.sandbox;

import io.convoy.cli.sandbox.SandboxHistory.Event.Kind;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Reason;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.PretendActivity;
import io.convoy.program.rules.admission.ClusterProgress;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.admission.ProgramSituation;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.simulation.run.DurationCalibration;
import io.convoy.program.simulation.run.RandomnessModel;
import io.convoy.program.simulation.run.Scenario;
import io.convoy.program.simulation.run.SimulatedRun;
import io.convoy.program.simulation.run.SimulationListener;
import io.convoy.program.simulation.run.Simulator;
import io.convoy.program.simulation.run.StepSchedule;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The invented past with which a sandbox opens: the first weeks of its fleet's migration, simulated with the real
 * scheduling rules. Of the runs that are still active at the end, one is made to fail and one to wait for an operator's
 * answer.
 *
 * @param events the events in chronological order
 */
record SandboxHistory(List<Event> events) {

    private static final long SEED = 1;

    /** An event of a cluster's run. {@code step} is an index into the cluster's plan. */
    record Event(Instant at, ProgramMember member, Kind kind, int step) {

        enum Kind {
            ADMITTED,
            STEP_BEGUN,
            STEP_DONE,
            STEP_FAILED
        }

        ClusterName cluster() {
            return member.cluster();
        }
    }

    /** Simulates the migration program between two times, with all waves started and the given plans approved. */
    static SandboxHistory simulate(
            ProgramRoster roster, Map<ClusterName, ChangePlan> plans, Instant start, Instant end) {
        Scenario defaults = Scenario.fromStart(roster, start, RandomnessModel.DETERMINISTIC);
        List<StepSchedule> schedules = new ArrayList<>(defaults.schedules());
        List<ClusterProgress> progress =
                new ArrayList<>(defaults.initialSituation().clusterProgress());
        for (ProgramMember member : roster.members()) {
            ChangePlan plan = plans.get(member.cluster());
            if (plan == null) {
                progress.set(
                        member.place(),
                        ClusterProgress.notStarted(Optional.of(Reason.of("It has no plan that can be approved"))));
            } else {
                schedules.set(member.place(), StepSchedule.ofPlan(plan.steps(), member.subject()));
            }
        }
        ProgramSituation situation =
                new ProgramSituation(progress, defaults.initialSituation().waves(), List.of(), start);
        RandomnessModel randomness = new RandomnessModel(
                true, DurationCalibration.AS_EXPECTED, RandomnessModel.DETERMINISTIC.failureModel());
        Recorder recorder = new Recorder(end);
        Simulator.simulate(new Scenario(roster, schedules, situation, List.of(), randomness), SEED, recorder);
        return new SandboxHistory(recorder.events).withFailure(plans, end).withOpenQuestion(plans);
    }

    /** Returns the waves in which a cluster has started. */
    Set<String> listBegunWaves() {
        return events.stream().map(event -> event.member().wave().name()).collect(Collectors.toSet());
    }

    /**
     * Returns a history in which one run fails halfway through its data copy step. It picks the active run whose copy
     * began last, so that the failure is recent when the sandbox opens.
     */
    private SandboxHistory withFailure(Map<ClusterName, ChangePlan> plans, Instant end) {
        return findLatestBeginning(
                        plans,
                        event -> PretendActivity.COPY.matches(
                                        stepOf(event, plans).id())
                                && halfwayThrough(event, plans).isBefore(end))
                .map(copy -> withoutEventsAfter(copy)
                        .with(new Event(halfwayThrough(copy, plans), copy.member(), Kind.STEP_FAILED, copy.step())))
                .orElse(this);
    }

    /**
     * Returns a history in which the active run that most recently asked an operator a question (at a gate step) is
     * still waiting for the answer.
     */
    private SandboxHistory withOpenQuestion(Map<ClusterName, ChangePlan> plans) {
        return findLatestBeginning(plans, event -> stepOf(event, plans).apply() instanceof GeneralStep.Gate)
                .map(this::withoutEventsAfter)
                .orElse(this);
    }

    /**
     * Finds the latest {@code STEP_BEGUN} event that meets the condition, among the runs that have not ended. Callers
     * drop the run's later events. Doing that to an ended run would make it active again, and the runs that started
     * after it would then exceed the concurrency limits.
     */
    private Optional<Event> findLatestBeginning(Map<ClusterName, ChangePlan> plans, Predicate<Event> condition) {
        Set<ClusterName> ended = events.stream()
                .filter(event -> event.kind() == Kind.STEP_DONE
                        && event.step() == planOf(event, plans).steps().size() - 1)
                .map(Event::cluster)
                .collect(Collectors.toSet());
        return events.stream()
                .filter(event -> event.kind() == Kind.STEP_BEGUN && !ended.contains(event.cluster()))
                .filter(condition)
                .reduce((earlier, later) -> later);
    }

    private SandboxHistory withoutEventsAfter(Event last) {
        List<Event> kept = new ArrayList<>(events);
        kept.subList(kept.indexOf(last) + 1, kept.size())
                .removeIf(event -> event.cluster().equals(last.cluster()));
        return new SandboxHistory(kept);
    }

    private SandboxHistory with(Event added) {
        return new SandboxHistory(Stream.concat(events.stream(), Stream.of(added))
                .sorted(Comparator.comparing(Event::at))
                .toList());
    }

    private static Instant halfwayThrough(Event beginning, Map<ClusterName, ChangePlan> plans) {
        return beginning.at().plus(stepOf(beginning, plans).expected().dividedBy(2));
    }

    private static PlannedStep stepOf(Event event, Map<ClusterName, ChangePlan> plans) {
        return planOf(event, plans).steps().get(event.step());
    }

    private static ChangePlan planOf(Event event, Map<ClusterName, ChangePlan> plans) {
        return Objects.requireNonNull(plans.get(event.cluster()));
    }

    /** Collects the simulator's events up to a time. */
    private static final class Recorder implements SimulationListener {

        private static final Map<String, Kind> KINDS = Map.of(
                "run.admitted", Kind.ADMITTED,
                "step.begun", Kind.STEP_BEGUN,
                "step.done", Kind.STEP_DONE,
                "step.done.last", Kind.STEP_DONE);

        private final List<Event> events = new ArrayList<>();
        private final Instant end;

        Recorder(Instant end) {
            this.end = end;
        }

        @Override
        public void onRunAction(Instant at, SimulatedRun run, String action, Actor actor) {
            Kind kind = KINDS.get(action);
            if (kind != null && at.isBefore(end)) {
                events.add(new Event(
                        at, run.member, kind, run.state() instanceof RunState.Active state ? state.step() : 0));
            }
        }
    }
}
