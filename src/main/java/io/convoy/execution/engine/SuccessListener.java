package io.convoy.execution.engine;

import io.convoy.execution.run.Run;
import io.convoy.plan.model.ChangePlan;

/** Is told when a run has taken its last step, in the transaction that records it and before that transaction's audit entries. */
public interface SuccessListener {

    void onSuccess(Run run, ChangePlan plan);
}
