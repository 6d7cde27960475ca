package io.convoy.cli.client;

import io.convoy.common.base.SecretReference;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.GeneralStep.Webhook;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The kinds of step in the crash tests, by their effect outside Convoy. */
public enum KillKind {
    /** Calls an external service. */
    WEBHOOK,
    /** Runs a program that creates a node. */
    PROVISION,
    /** Runs a program that deletes a node. */
    RETIRE,
    /** Calls an external service during a rollback. */
    WEBHOOK_UNDONE,
    /** Has no external effect; an operator has already confirmed the gate. */
    GATE,
    /** Has no external effect; an operator has already confirmed the step, which rules out a rollback. */
    POINT_OF_NO_RETURN;

    Step createStep(String node) {
        List<PlannedNode> nodes =
                List.of(new PlannedNode(node, "rack1", Optional.of("127.0.7.1"), Optional.empty(), Optional.empty()));
        return switch (this) {
            case WEBHOOK, WEBHOOK_UNDONE -> webhook();
            case PROVISION -> new ProvisionNodes("dc_new", "cassandra", "5.0.9", nodes, Map.of());
            // Only a MirrorMaker worker is deleted without a check of its cluster, and this test has none.
            case RETIRE -> new RetireNodes("dc_old", "mirror-maker", "5.0.9", nodes);
            case GATE -> new Gate("Go?");
            case POINT_OF_NO_RETURN -> new PointOfNoReturn("No way back.");
        };
    }

    static Webhook webhook() {
        return new Webhook(new SecretReference("env:KILL_HOOK"), Optional.empty(), "Counts.");
    }

    boolean isUndone() {
        return this == WEBHOOK_UNDONE;
    }

    /**
     * Returns whether the step has an external effect, so that a test can block Convoy between the effect and its
     * response.
     */
    public boolean hasExternalEffect() {
        return this != GATE && this != POINT_OF_NO_RETURN;
    }

    boolean needsConfirmation() {
        return this == GATE || this == POINT_OF_NO_RETURN;
    }

    public boolean callsWebhook() {
        return this == WEBHOOK || this == WEBHOOK_UNDONE;
    }
}
