package io.convoy.migration.execution.runner;

import io.convoy.common.base.Actor;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.migration.execution.applications.ApplicationAnswer;
import io.convoy.migration.execution.applications.ApplicationRow;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.NoteStore;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Shows the applications of a run, and takes their owners' answers. */
@ApplicationScoped
public class ApplicationBoard {

    private final RunStore store;
    private final NoteStore noteStore;
    private final RunPlanSource plans;
    private final RunCommands commands;
    private final RunPolicies policies;
    private final Clock clock;

    ApplicationBoard(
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
     * An answer for one application.
     *
     * @param question the number of the question that its author has read; empty for the latest one
     */
    public record Reply(String application, ApplicationAnswer.Kind kind, Optional<Integer> question, String comment) {}

    /** Lists the applications that the run has dealt with so far, by name. */
    @Transactional
    public List<ApplicationRow> listRows(Run run) {
        JsonNotes notes = noteStore.open(run.id());
        return ApplicationStatus.listAll(notes).stream()
                .map(status -> toRow(run, status, notes))
                .toList();
    }

    /** Stores the answer and has the run polled. This does not resume a stopped run. */
    @Transactional
    public ApplicationRow answer(RunId id, Reply reply, Actor actor) {
        Run run = commands.lockAndRead(id);
        JsonNotes notes = noteStore.open(id);
        ApplicationStatus status = ApplicationStatus.find(notes, reply.application())
                .filter(found -> isAtStep(run, found))
                .orElseThrow(() -> Refusal.conflict("The run of " + run.cluster()
                        + " is not at a step that asks application " + reply.application()));
        if (reply.question().filter(number -> number != status.questionCount()).isPresent()) {
            throw Refusal.conflict("The latest question for " + reply.application() + " is number "
                    + status.questionCount() + ". Read it, and answer again");
        }
        if (reply.question().isEmpty()
                && reply.kind() == ApplicationAnswer.Kind.DONE
                && ApplicationAnswer.mayBeLate(notes, status)) {
            throw Refusal.conflict("The previous question for " + reply.application()
                    + " needed no answer. Read the latest one, and answer with its number: --question "
                    + status.questionCount());
        }
        if (reply.kind() == ApplicationAnswer.Kind.GO_BACK
                && findInterruption(run, status).isPresent()) {
            // The request would take effect only when the gate reopens, perhaps hours later.
            throw Refusal.conflict(
                    "The cutover of " + run.cluster()
                            + " is interrupted, so no application can go back by itself. Ask an operator to repair the run or roll it back");
        }
        if (ApplicationAnswer.submit(
                notes, reply.application(), reply.kind(), reply.comment(), actor, clock.instant())) {
            if (reply.kind() == ApplicationAnswer.Kind.GO_BACK) {
                // The new epoch voids a poll in progress, which could end the step without having seen the request.
                store.writeState(run, run.state(), clock.instant());
            }
            noteStore.save(id, notes);
            policies.recordAudit(
                    actor,
                    "application.answered",
                    run,
                    status.toAuditDetails(Map.of("answer", reply.kind().word(), "comment", reply.comment())));
        }
        return toRow(run, status, notes);
    }

    private ApplicationRow toRow(Run run, ApplicationStatus status, RunNotes notes) {
        boolean isRehearsal = plans.findReadablePlan(run)
                .filter(plan -> plan.strategy().equals(SimulatedClusters.STRATEGY))
                .isPresent();
        return ApplicationRow.of(run, status, notes, findInterruption(run, status), isRehearsal);
    }

    private Optional<ApplicationRow.Interruption> findInterruption(Run run, ApplicationStatus status) {
        if (!isAtStep(run, status)) {
            return Optional.of(ApplicationRow.Interruption.STEP_LEFT);
        }
        boolean isOpen = run.state().isDriven()
                && store.listAttempts(run.id(), new StepId(status.step()), status.direction()).stream()
                        .anyMatch(attempt -> attempt.isOpen()
                                && attempt.progress().isPresent()
                                && attempt.findGateClosure().isEmpty());
        return isOpen ? Optional.empty() : Optional.of(ApplicationRow.Interruption.GATE_CLOSED);
    }

    private boolean isAtStep(Run run, ApplicationStatus status) {
        return run.state() instanceof RunState.Active state
                && plans.findReadablePlan(run)
                        .filter(plan ->
                                status.isAt(plan.steps().get(state.step()).id(), state.direction()))
                        .isPresent();
    }
}
