package io.convoy.migration.execution.store;

import io.convoy.common.base.StepId;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.ClientDowntime;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.RollbackPolicy;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.RunState.Active;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepRole;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A run with the status and attempts of each step of its plan, for display.
 *
 * @param canRollBack whether the run is at a step from which its plan allows a rollback
 */
public record RunReport(Run run, List<StepReport> steps, boolean canRollBack) {

    /** The status of a step within a run. */
    public enum StepStatus {
        PENDING,
        UNDER_WAY,
        DONE,
        FAILED,
        UNDOING,
        UNDONE
    }

    /**
     * How a step takes its answer.
     *
     * @param mayPassUnanswered whether the step asks only while its poll requests something
     * @param requiredName the name that an answer must give, because it could be a late one to an earlier gate
     */
    public record AnswerRules(boolean mayPassUnanswered, Optional<String> requiredName) {
        static final AnswerRules USUAL = new AnswerRules(false, Optional.empty());
    }

    /**
     * One step with its attempts, the forward attempts first.
     *
     * @param answeredAt when an operator answered the step in the run's direction; known only for the current step
     */
    public record StepReport(
            PlannedStep planned,
            StepStatus status,
            List<Attempt> attempts,
            Optional<Instant> answeredAt,
            AnswerRules rules) {
        public StepReport {
            attempts = List.copyOf(attempts);
        }

        public StepReport(PlannedStep planned, StepStatus status, List<Attempt> attempts) {
            this(planned, status, attempts, Optional.empty());
        }

        public StepReport(
                PlannedStep planned, StepStatus status, List<Attempt> attempts, Optional<Instant> answeredAt) {
            this(planned, status, attempts, answeredAt, AnswerRules.USUAL);
        }

        /**
         * Returns whether an answer may have met the latest request, so that the next poll must tell what remains of it.
         * An answer does not overrule the objections that block a step.
         */
        public boolean hasUnreadAnswer() {
            if (answeredAt.isEmpty() || attempts.isEmpty()) {
                return false;
            }
            Attempt latest = attempts.get(attempts.size() - 1);
            boolean isBlockedByObjections = latest.progress()
                    .flatMap(Progress::request)
                    .filter(request -> request.need() == OperatorRequest.Need.CORRECTION
                            && !request.listObjections().isEmpty())
                    .isPresent();
            // Every poll that makes a request restarts the time limit.
            return !isBlockedByObjections
                    && !latest.setbacks().timeLimitStart(latest.startedAt()).isAfter(answeredAt.get());
        }

        /**
         * Returns why the run is in its state. The state has no reason while a poll executes, which takes long when
         * nodes are silent, so the last progress stands in.
         */
        public String findReason(RunState state) {
            if (!state.reason().isEmpty() || !state.isDriven()) {
                return state.reason();
            }
            return attempts.stream()
                    .filter(attempt -> attempt.direction() == state.currentDirection())
                    .reduce((earlier, later) -> later)
                    .flatMap(Attempt::progress)
                    .map(Progress::detail)
                    .orElse("");
        }

        /** Returns what the step needs from the operator, given the state of its run. */
        public Optional<OperatorRequest> findRequest(RunState state) {
            return attempts.isEmpty() || hasUnreadAnswer()
                    ? Optional.empty()
                    : attempts.get(attempts.size() - 1).findRequest(state);
        }

        /**
         * Returns whether the step, in the given direction, asks for an answer. A client gate asks only if its latest
         * poll has found it open. After a cancelled downtime, the question for the clients' return is in the request instead.
         */
        public boolean isAsking(Direction direction) {
            return answeredAt.isEmpty()
                    && (!rules.mayPassUnanswered() || hasRequest())
                    && !(direction == Direction.FORWARD && ClientDowntime.areClientsReturning(attempts))
                    && direction
                            .selectStep(planned)
                            .filter(Step::waitsForOperator)
                            .isPresent()
                    && (direction.selectClientGate(planned).isEmpty() || isGateOpen(direction));
        }

        private boolean hasRequest() {
            return attempts.stream()
                    .anyMatch(attempt -> attempt.isOpen()
                            && attempt.progress().flatMap(Progress::request).isPresent());
        }

        private boolean isGateOpen(Direction direction) {
            return attempts.stream()
                    .filter(attempt -> attempt.direction() == direction && attempt.isOpen())
                    .flatMap(attempt -> attempt.progress().stream())
                    .anyMatch(progress -> progress.gateClosure().isEmpty());
        }
    }

    public RunReport {
        steps = List.copyOf(steps);
    }

    public static RunReport of(
            Run run, ChangePlan plan, List<Attempt> attempts, Function<StepId, Optional<Instant>> answerTimes) {
        List<StepReport> steps = new ArrayList<>();
        boolean hasRepeatedStop = plan.steps().stream()
                .filter(StepRole.STOPS_CLIENTS::matches)
                .anyMatch(stop -> attempts.stream()
                        .anyMatch(attempt ->
                                attempt.number() > 1 && attempt.step().equals(stop.id())));
        for (int i = 0; i < plan.steps().size(); i++) {
            PlannedStep planned = plan.steps().get(i);
            List<Attempt> stepAttempts = attempts.stream()
                    .filter(attempt -> attempt.step().equals(planned.id()))
                    .toList();
            boolean isCurrent = run.state() instanceof Active state && state.step() == i;
            Optional<Instant> answeredAt = isCurrent && mayHaveAsked(run, planned, stepAttempts)
                    ? answerTimes.apply(planned.id())
                    : Optional.empty();
            boolean isCancelled = hasRepeatedStop
                    && (ClientDowntime.isCancelledAt(plan.steps(), i, attempts)
                            || (isCurrent
                                    && run.state().currentDirection() == Direction.FORWARD
                                    && determineStatus(run, i, stepAttempts) == StepStatus.DONE));
            steps.add(new StepReport(
                    planned,
                    isCancelled ? StepStatus.PENDING : determineStatus(run, i, stepAttempts),
                    stepAttempts,
                    answeredAt));
        }
        return new RunReport(
                run, steps, run.state() instanceof Active active && RollbackPolicy.canRollBack(plan, active));
    }

    /** Returns a copy whose current step has its rules, if it may ask. */
    public RunReport withAnswerRules(Function<PlannedStep, AnswerRules> rules) {
        if (!(run.state() instanceof Active state) || state.step() >= steps.size()) {
            return this;
        }
        StepReport current = steps.get(state.step());
        if (!mayHaveAsked(run, current.planned, current.attempts)) {
            return this;
        }
        List<StepReport> all = new ArrayList<>(steps);
        all.set(
                state.step(),
                new StepReport(
                        current.planned,
                        current.status,
                        current.attempts,
                        current.answeredAt,
                        rules.apply(current.planned)));
        return new RunReport(run, all, canRollBack);
    }

    /** Returns a copy with redacted notes, and without progress that needs redaction. Earlier releases copied holds into both. */
    public RunReport redact(UnaryOperator<String> redactor) {
        return new RunReport(
                run,
                steps.stream()
                        .map(step -> new StepReport(
                                step.planned,
                                step.status,
                                step.attempts.stream()
                                        .map(attempt -> redactAttempt(attempt, redactor))
                                        .toList(),
                                step.answeredAt,
                                step.rules))
                        .toList(),
                canRollBack);
    }

    private static Attempt redactAttempt(Attempt attempt, UnaryOperator<String> redactor) {
        String detail = attempt.progress().map(Progress::detail).orElse("");
        Attempt shown = redactor.apply(detail).equals(detail) ? attempt : attempt.withoutProgress();
        return shown.result()
                .map(result -> shown.withResult(
                        result,
                        shown.notes().stream().map(redactor).toList(),
                        shown.endedAt().orElse(shown.startedAt())))
                .orElse(shown);
    }

    /** Saves the query for an answer while a step only works. */
    private static boolean mayHaveAsked(Run run, PlannedStep planned, List<Attempt> attempts) {
        return run.state()
                        .currentDirection()
                        .selectStep(planned)
                        .filter(Step::waitsForOperator)
                        .isPresent()
                || attempts.stream()
                        .anyMatch(attempt ->
                                attempt.progress().flatMap(Progress::request).isPresent());
    }

    private static StepStatus determineStatus(Run run, int index, List<Attempt> attempts) {
        if (attempts.isEmpty()) {
            return StepStatus.PENDING;
        }
        Attempt lastAttempt = attempts.get(attempts.size() - 1);
        boolean isComplete = lastAttempt.result().equals(Optional.of(Attempt.Result.DONE));
        if (lastAttempt.direction() == Direction.BACK) {
            return isComplete ? StepStatus.UNDONE : StepStatus.UNDOING;
        }
        return isComplete ? StepStatus.DONE : statusOfUnfinishedStep(run, index, lastAttempt.isOpen());
    }

    /**
     * Returns the status of a step that was started but not completed. Such a step counts as pending again once a
     * rollback has moved on to the steps before it.
     */
    private static StepStatus statusOfUnfinishedStep(Run run, int index, boolean isOpen) {
        if (!(run.state() instanceof Active state)) {
            return run.state() instanceof RunState.Abandoned ? StepStatus.FAILED : StepStatus.PENDING;
        }
        if (state.direction() == Direction.BACK) {
            return state.step() == index ? StepStatus.UNDOING : StepStatus.PENDING;
        }
        if (index > state.step()) {
            // An amendment has inserted steps before it.
            return StepStatus.PENDING;
        }
        boolean hasFailed = state.step() == index && state instanceof RunState.NeedsAttention && !isOpen;
        return hasFailed ? StepStatus.FAILED : StepStatus.UNDER_WAY;
    }
}
