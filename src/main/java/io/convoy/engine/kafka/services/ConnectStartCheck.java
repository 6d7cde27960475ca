package io.convoy.engine.kafka.services;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.PlannedService;
import io.convoy.migration.plan.model.TwoClusterStep.StartService;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that a Kafka Connect cluster has started on the Kafka cluster in the step's datacenter. If the inventory has
 * the URL of its REST API, its connectors are compared with those from before the move. Otherwise its worker group must
 * have members or, if it had no group, an operator must confirm the start.
 */
record ConnectStartCheck(StartService step, StepContext context, ServiceCluster.Factory clusters) {

    Outcome check() {
        PlannedService service = step.service();
        ServiceBaseline baseline = new ServiceBaseline(service, context, clusters);
        // If Connect's topics are not copied, the new Connect cluster starts while the old one still runs. No stop step
        // has recorded the old connectors yet, so they are recorded here.
        Optional<Outcome> incomplete = ServiceApi.find(context.cluster(), service, false)
                .filter(api -> step.prefix().isEmpty() && !baseline.isComplete())
                .flatMap(api -> baseline.awaitComplete(baseline.refresh(api)));
        if (incomplete.isPresent()) {
            return incomplete.get();
        }
        return ServiceApi.find(context.cluster(), service, !isSource())
                .flatMap(api -> baseline.findConnectors().map(before -> compareConnectors(before, api)))
                .orElseGet(this::checkGroup);
    }

    private Outcome compareConnectors(Connectors before, ServiceApi api) {
        Connectors after;
        try {
            after = Connectors.read(api, kafka().readClusterId(), step.datacenter());
        } catch (ServiceUnavailableException e) {
            return owner().awaitAction(instruction(), String.valueOf(e.getMessage()));
        }
        Map<String, String> problems = before.findProblems(after, step.prefix().isPresent());

        return StepObjections.raise(
                        KafkaCode.CONNECTORS_NOT_RUNNING,
                        context,
                        "Waiting for " + step.service().owner() + ": connectors of "
                                + step.service().name() + " do not run in " + step.datacenter(),
                        toObjections(step.service(), problems),
                        ServiceBaseline.POLL_INTERVAL)
                .orElseGet(() -> Outcome.done(describeRunning() + " with its "
                        + Plurals.format(before.byName().size(), "connector")
                        + (problems.isEmpty()
                                ? ""
                                : ", except for the waived " + String.join(", ", problems.keySet()))));
    }

    static List<StepObjection> toObjections(PlannedService service, Map<String, String> problemsByConnector) {
        return problemsByConnector.entrySet().stream()
                .map(problem -> StepObjection.waivable(
                        "client", service.name() + "/" + problem.getKey(), "The connector " + problem.getValue()))
                .toList();
    }

    private Outcome checkGroup() {
        String unchecked = "Its connectors were not compared";
        if (!step.service().hasGroup()) {
            return owner().awaitConfirmation(instruction())
                    .orElseGet(() -> Outcome.done(describeRunning() + ", as an operator confirmed", unchecked));
        }
        List<String> hosts = kafka().listMemberHosts(step.service().name());
        return hosts.isEmpty()
                ? owner().awaitAction(
                                instruction(),
                                "the group " + step.service().name() + " has no worker in " + step.datacenter())
                : Outcome.done(describeRunning() + " with " + Plurals.format(hosts.size(), "worker"), unchecked);
    }

    private String instruction() {
        String name = step.service().describe();
        if (isSource()) {
            return "Start the " + name + " in " + step.datacenter() + " again, with its old settings.";
        }
        return step.prefix()
                .map(prefix -> "Start the " + name + " with the bootstrap.servers of " + step.datacenter()
                        + (prefix.isEmpty()
                                ? " and the same group.id and storage topics."
                                : ", and put " + prefix + " before the names of its storage topics."))
                .orElse(
                        "Start a second " + name + " in " + step.datacenter()
                                + " with the same group.id and connectors. Keep its source connectors stopped; move them and their offsets with the producers.");
    }

    private String describeRunning() {
        return "The " + step.service().describe() + " runs in " + step.datacenter();
    }

    private boolean isSource() {
        return step.datacenter()
                .equals(MigrationNodes.of(context.cluster()).source().name());
    }

    private ServiceCluster kafka() {
        return clusters.open(context.cluster(), step.datacenter());
    }

    private OwnerRequests owner() {
        return new OwnerRequests(step.service(), context);
    }
}
