package io.convoy.kafka.twoclusters;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Plurals;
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

    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration PEOPLE = Duration.ofSeconds(10);

    private final KafkaConnections links;

    CopyAccessHandler(KafkaConnections links) {
        this.links = links;
    }

    @Override
    public Class<CopyAccess> stepType() {
        return CopyAccess.class;
    }

    @Override
    public Outcome advance(CopyAccess step, StepContext context) {
        AccessRules wanted = links.side(context.cluster(), step.source())
                .access()
                .rules()
                .withCopies(MirrorKeeper.mirror(context.cluster()).prefix());
        AccessAdmin destination =
                links.side(context.cluster(), step.destination()).access();
        MissingAccess missing = MissingAccess.of(wanted, destination.rules());
        if (missing.canBeAdded()) {
            add(missing, destination);
            return Outcome.waiting(
                    "Copying " + Plurals.format(missing.acls().size(), "ACL") + " and "
                            + Plurals.format(missing.quotas().size(), "quota"),
                    SOON);
        }
        List<String> left = missing.forPeople(step.destination());
        if (left.isEmpty()) {
            return Outcome.done(step.destination() + " has everything of " + step.source() + ": "
                    + Plurals.format(wanted.allAcls().size(), "ACL") + ", "
                    + Plurals.format(wanted.quotas().size(), "quota") + " and "
                    + Plurals.format(wanted.users().size(), "SCRAM user"));
        }
        return context.confirmation()
                .<Outcome>map(
                        who -> Outcome.done(String.join(". ", left) + "; confirmed that this may stay so: " + who))
                .orElseGet(() -> Outcome.waiting(
                        String.join(". ", left) + ", or confirm this step if they are not needed", PEOPLE));
    }

    private static void add(MissingAccess missing, AccessAdmin destination) {
        if (!missing.quotas().isEmpty()) {
            destination.setQuotas(missing.quotas());
        }
        if (!missing.acls().isEmpty() && !missing.needsAuthorizer()) {
            destination.addAcls(missing.acls());
        }
    }
}
