package io.convoy.kafka.twoclusters;

import io.convoy.base.Plurals;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kafka.client.AccessAdmin;
import io.convoy.kafka.client.AccessRules;
import io.convoy.kafka.client.KafkaConnections;
import io.convoy.plan.model.TwoClusterStep.CopyAccess;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;

/**
 * Copies the source's ACLs and quotas to the destination, and waits for the SCRAM users, which only an operator can
 * create.
 */
@Singleton
class CopyAccessHandler implements StatelessHandler<CopyAccess> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration OPERATOR_POLL_INTERVAL = Duration.ofSeconds(10);

    private final KafkaConnections connections;

    CopyAccessHandler(KafkaConnections connections) {
        this.connections = connections;
    }

    @Override
    public Class<CopyAccess> stepType() {
        return CopyAccess.class;
    }

    @Override
    public Outcome advance(CopyAccess step, StepContext context) {
        AccessRules sourceRules = connections
                .getTopicAdminForSide(context.cluster(), step.source())
                .accessAdmin()
                .readRules()
                .withMirroredTopicAcls(MirrorMakerReconciler.mirrorSettingsOf(context.cluster())
                        .prefix());
        AccessAdmin destination = connections
                .getTopicAdminForSide(context.cluster(), step.destination())
                .accessAdmin();
        MissingAccess missing = MissingAccess.of(sourceRules, destination.readRules());
        if (missing.hasAutomaticChanges()) {
            addMissingRules(missing, destination);
            return Outcome.waiting(
                    "Copying " + Plurals.format(missing.acls().size(), "ACL") + " and "
                            + Plurals.format(missing.quotas().size(), "quota"),
                    POLL_INTERVAL);
        }
        List<String> manualActions = missing.listManualActions(step.destination());
        if (manualActions.isEmpty()) {
            return Outcome.done(step.destination() + " has everything of " + step.source() + ": "
                    + Plurals.format(sourceRules.allAcls().size(), "ACL") + ", "
                    + Plurals.format(sourceRules.quotas().size(), "quota") + " and "
                    + Plurals.format(sourceRules.users().size(), "SCRAM user"));
        }
        return context.confirmation()
                .<Outcome>map(confirmation -> Outcome.done(
                        String.join(". ", manualActions) + "; confirmed that this may stay so: " + confirmation))
                .orElseGet(() -> Outcome.waiting(
                        String.join(". ", manualActions) + ", or confirm this step if they are not needed",
                        OPERATOR_POLL_INTERVAL));
    }

    private static void addMissingRules(MissingAccess missing, AccessAdmin destination) {
        if (!missing.quotas().isEmpty()) {
            destination.setQuotas(missing.quotas());
        }
        if (!missing.acls().isEmpty() && !missing.needsAuthorizer()) {
            destination.addAcls(missing.acls());
        }
    }
}
