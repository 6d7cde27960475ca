package io.convoy.ui.page;

import io.convoy.audit.AuditLog;
import io.convoy.execution.engine.RunService;
import jakarta.enterprise.context.ApplicationScoped;

/**
 * Provides a token that changes whenever displayed state changes, that is, with every audit entry and every write to a
 * run.
 */
@ApplicationScoped
public class ChangeToken {

    private final AuditLog audit;
    private final RunService runs;

    ChangeToken(AuditLog audit, RunService runs) {
        this.audit = audit;
        this.runs = runs;
    }

    public String current() {
        return audit.lastSequence() + "-" + runs.changeCounter();
    }
}
