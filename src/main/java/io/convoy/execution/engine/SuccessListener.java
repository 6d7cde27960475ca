package io.convoy.execution.engine;

import io.convoy.execution.run.Run;
import io.convoy.plan.model.ChangePlan;

/**
 * A listener that is notified when a run completes its last step. It is called in the transaction that stores the
 * success, before that transaction's audit entries are written.
 */
public interface SuccessListener {

    void onSuccess(Run run, ChangePlan plan);
}
