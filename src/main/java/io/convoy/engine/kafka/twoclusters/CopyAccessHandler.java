package io.convoy.engine.kafka.twoclusters;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.connection.AccessRules;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep.CopyAccess;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Copies the source's ACLs and quotas to the destination, and waits for the SCRAM users, which only an operator can
 * create. Differences that the operator confirms here are left out of all later comparisons.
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
    public Outcome advance(CopyAccess step, StepContext context) {
        AccessRules sourceRules = connections
                .getTopicAdminForSide(context, step.source())
                .readAccessRules()
                .withMirroredTopicAcls(MirrorMakerReconciler.mirrorSettingsOf(context.cluster())
                        .prefix());
        TopicAndGroupAdmin destination = connections.getTopicAdminForSide(context, step.destination());
        if (AccessLedger.find(context.notes()).isEmpty()) {
            AccessLedger.EMPTY.save(context.notes());
        }
        step.export().ifPresent(kind -> ExportedAcls.begin(kind, context.notes()));
        AccessDiff diff = AccessDiff.of(sourceRules, destination.readAccessRules(), context);
        Optional<String> changes = diff.applyTo(destination.accessAdmin(), () -> false, context.notes());
        if (changes.isPresent()) {
            return Outcome.waiting(changes.get(), POLL_INTERVAL);
        }
        // This step's question does not cover revoked entries, so the next gate asks for them by name.
        // Without a complete record, any surplus may be the run's own copy of one.

        List<StepObjection> differences = diff.listObjections().stream()
                .filter(objection -> context.notes().isComplete() || !diff.isOnlyInDestination(objection.name()))
                .filter(objection -> !diff.isRevokedExport(objection.name()))
                .toList();
        List<String> manualActions = listManualActions(step, differences, diff.required());
        int withheldCount = WithheldGrants.load(context.notes()).grants().size();
        String withheld = withheldCount == 0
                ? ""
                : ". Writing is withheld from " + Plurals.format(withheldCount, "ACL")
                        + " until the producers are asked to move";
        if (manualActions.isEmpty() && step.export().isPresent()) {
            return Outcome.done(diff.describeExport().orElseThrow());
        }
        if (manualActions.isEmpty() && ExistingTarget.isAt(context.cluster(), step.destination())) {
            return Outcome.done(step.destination() + " has "
                    + Plurals.format(diff.required().allAcls().size(), "ACL")
                    + " on the moved names, in place of the source's "
                    + sourceRules.allAcls().size() + ". Quotas were not copied" + withheld);
        }
        if (manualActions.isEmpty()) {
            return Outcome.done(step.destination() + " has everything of " + step.source()
                    + (sourceRules.refused().isEmpty() ? ": " : " that Convoy may list: ")
                    + Plurals.format(sourceRules.allAcls().size(), "ACL") + ", "
                    + Plurals.format(sourceRules.quotas().size(), "quota") + " and "
                    + Plurals.format(sourceRules.users().size(), "SCRAM user") + withheld);
        }
        diff.describeExport().ifPresent(result -> manualActions.add(0, result));
        if (context.confirmation().isEmpty()) {
            String tasks = String.join(". ", manualActions) + ", or confirm this step if this may stay so";
            return diff.lacksOwnCopies()
                    ? Outcome.waiting(tasks, OPERATOR_POLL_INTERVAL)
                    : new Outcome.NeedsOperator(
                            RunCode.ANSWER_AWAITED,
                            Progress.unmeasured(tasks),
                            OperatorRequest.ofConfirmation(
                                    "Grant the rights to the clients",
                                    "Do the clients have their rights in " + step.destination() + "?",
                                    List.of()),
                            OPERATOR_POLL_INTERVAL);
        }
        new AccessLedger(
                        AccessLedger.find(context.notes()).orElseThrow().copied(),
                        differences.stream().map(StepObjection::name).collect(Collectors.toSet()))
                .save(context.notes());
        return Outcome.done(String.join(". ", manualActions) + "; confirmed that this may stay so: "
                + context.confirmation().get());
    }

    private static List<String> listManualActions(
            CopyAccess step, List<StepObjection> differences, AccessRules sourceRules) {
        Map<String, List<String>> namesByRemedy = differences.stream()
                .collect(Collectors.groupingBy(
                        StepObjection::detail,
                        LinkedHashMap::new,
                        Collectors.mapping(StepObjection::name, Collectors.toList())));
        List<String> actions = new ArrayList<>();
        namesByRemedy.forEach((remedy, names) -> actions.add(String.join(", ", names) + ": " + remedy));
        if (!sourceRules.unsupported().isEmpty()) {
            actions.add("The old cluster's version does not tell its " + String.join(" and ", sourceRules.unsupported())
                    + ". Create those that it has in " + step.destination() + " and confirm this step");
        }
        return actions;
    }
}
