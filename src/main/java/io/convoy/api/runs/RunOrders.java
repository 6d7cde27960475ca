package io.convoy.api.runs;

import io.convoy.api.http.CallerIdentity;
import io.convoy.api.identity.FourEyes;
import io.convoy.base.Actor;
import io.convoy.base.Refusal;
import io.convoy.base.RunId;
import io.convoy.base.StepId;
import io.convoy.execution.engine.RunService;
import io.convoy.execution.run.Run;
import jakarta.enterprise.context.ApplicationScoped;

/**
 * Pauses, resumes, retries and rolls back runs and confirms their steps on behalf of the caller, for the API and the
 * console.
 */
@ApplicationScoped
public class RunOrders {

    private static final int LONGEST_REASON = 500;

    private final RunService runs;
    private final CallerIdentity caller;
    private final FourEyes fourEyes;

    RunOrders(RunService runs, CallerIdentity caller, FourEyes fourEyes) {
        this.runs = runs;
        this.caller = caller;
        this.fourEyes = fourEyes;
    }

    private interface Order {
        Run give(RunId run, String reason, Actor by);
    }

    public Run pause(RunId run, String reason) {
        return give(runs::pause, run, reason);
    }

    public Run resume(RunId run, String reason) {
        return give(runs::resume, run, reason);
    }

    public Run retry(RunId run, String reason) {
        return give(runs::retry, run, reason);
    }

    public Run rollBack(RunId run, String reason) {
        return give(runs::rollBack, run, reason);
    }

    private Run give(Order order, RunId run, String reason) {
        return order.give(run, checked(reason), caller.actor());
    }

    public void confirm(RunId run, StepId step, String comment) {
        runs.find(run).ifPresent(known -> fourEyes.beforeAnswer(known, step));
        runs.confirmStep(run, step, comment, caller.actor());
    }

    static String checked(String text) {
        if (text.length() > LONGEST_REASON) {
            throw Refusal.invalidAt("/reason", "A reason has at most " + LONGEST_REASON + " characters");
        }
        return text.strip();
    }
}
