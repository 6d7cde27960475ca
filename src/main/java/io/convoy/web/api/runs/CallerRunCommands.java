package io.convoy.web.api.runs;

import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.Actor;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.identity.roles.Permission;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.runner.RestoredRuns;
import io.convoy.migration.execution.runner.RunService;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.CallerPermissions;
import io.convoy.web.api.http.MissingPermissionException;
import io.convoy.web.api.identity.FourEyesPolicy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.Map;

/**
 * Pauses, resumes, retries and rolls back runs and confirms their steps on behalf of the caller, for the API and the
 * console. A run is one execution of a cluster's migration plan.
 */
@ApplicationScoped
public class CallerRunCommands {

    private static final int MAX_REASON_LENGTH = 500;

    private final AuditLog audit;
    private final CallerPermissions permissions;
    private final TriageLoader triage;
    private final RunService runs;
    private final RestoredRuns restoredRuns;
    private final CallerIdentity caller;
    private final FourEyesPolicy fourEyes;

    CallerRunCommands(
            RunService runs,
            CallerIdentity caller,
            FourEyesPolicy fourEyes,
            TriageLoader triage,
            CallerPermissions permissions,
            AuditLog audit,
            RestoredRuns restoredRuns) {
        this.restoredRuns = restoredRuns;
        this.audit = audit;
        this.permissions = permissions;
        this.triage = triage;
        this.runs = runs;
        this.caller = caller;
        this.fourEyes = fourEyes;
    }

    private interface RunTransition {
        Run apply(RunId run, String reason, Actor actor);
    }

    public Run pauseRun(RunId run, String reason) {
        return applyTransition(runs::pause, run, reason);
    }

    public Run resumeRun(RunId run, String reason) {
        return applyTransition(runs::resume, run, reason);
    }

    @Transactional
    public void acknowledgeRun(RunId id, String reason) {
        Run run = runs.find(id).orElseThrow(() -> Refusal.notFound("There is no run " + id));
        if (run.state().isFinal()) {
            throw Refusal.conflict("Run " + id + " has ended: there is nothing to acknowledge");
        }
        audit.record(
                caller.actor(),
                TriageLoader.ACKNOWLEDGED,
                run.cluster().value(),
                Map.of("comment", validateReason(reason), "run", id.toString()));
    }

    @Transactional
    public Run retryRun(RunId run, String reason) {
        if (runs.find(run)
                .filter(found -> !permissions.hasPermission(triage.chooseRetryPermission(found), found.cluster()))
                .isPresent()) {
            throw new MissingPermissionException(
                    Permission.MOVE_START,
                    "This retry accepts a changed cluster or a restored database: ask an operator");
        }
        return applyTransition(runs::retry, run, reason);
    }

    public Run rollBackRun(RunId run, String reason) {
        if (runs.find(run)
                .filter(restoredRuns::wasRestored)
                .filter(found -> !permissions.hasPermission(Permission.MOVE_START, found.cluster()))
                .isPresent()) {
            throw new MissingPermissionException(
                    Permission.MOVE_START,
                    "This run was restored from a backup, and may have passed its point of no return: ask an operator");
        }
        return applyTransition(runs::rollBack, run, reason);
    }

    private Run applyTransition(RunTransition transition, RunId run, String reason) {
        return transition.apply(run, validateReason(reason), caller.actor());
    }

    public void confirmStep(RunId run, StepId step, String comment) {
        runs.find(run).ifPresent(foundRun -> fourEyes.checkAnswer(foundRun, step));
        runs.confirmStep(run, step, comment, caller.actor());
    }

    static String validateReason(String text) {
        if (text.length() > MAX_REASON_LENGTH) {
            throw Refusal.invalidAt("/reason", "A reason has at most " + MAX_REASON_LENGTH + " characters");
        }
        return text.strip();
    }
}
