package io.convoy.engine.kafka.services;

import io.convoy.common.base.Plurals;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.PlannedService;
import io.convoy.migration.plan.model.TwoClusterStep.StartService;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a moved schema registry has every schema under its old id. The expected schemas are those that the old
 * registry's API served, plus those in its topic in the source cluster. The actual schemas are read from the new
 * registry's API or, if the inventory has no URL, from its topic in the destination cluster.
 */
record RegistryStartCheck(StartService step, StepContext context, ServiceCluster.Factory clusters) {

    private static final Duration SCAN_INTERVAL = Duration.ofMillis(200);

    Outcome check(StepMemory<SchemaScan> memory) {
        PlannedService service = step.service();
        if (service.hasGroup() && !source().listMemberHosts(service.name()).isEmpty()) {
            return owner().awaitAction(instruction(), "the " + service.describe() + " runs on the old cluster again");
        }
        Optional<SchemaCatalog> served = new ServiceBaseline(service, context, clusters).findSchemas();
        return ServiceApi.find(context.cluster(), service, true)
                .filter(api -> served.isPresent() || service.schemasTopic().isPresent())
                .map(api -> checkApi(api, served.orElse(SchemaCatalog.EMPTY), memory))
                .orElseGet(() -> checkTopic(served.orElse(SchemaCatalog.EMPTY)));
    }

    private Outcome checkApi(ServiceApi api, SchemaCatalog served, StepMemory<SchemaScan> memory) {
        SchemaScan scan;
        try {
            scan = memory.get().orElse(SchemaScan.START).advance(api);
        } catch (ServiceUnavailableException e) {
            memory.clear();
            return owner().awaitAction(instruction(), String.valueOf(e.getMessage()));
        }
        if (!scan.hasFinished()) {
            memory.set(scan);
            return Outcome.waiting(
                    "Convoy has read "
                            + Plurals.format(scan.catalog().versions().size(), "schema") + " from " + api.url(),
                    SCAN_INTERVAL);
        }
        // The owner may correct a difference, so the next poll reads everything again.
        memory.clear();
        return compare(served, scan.catalog(), api.url());
    }

    private Outcome checkTopic(SchemaCatalog served) {
        PlannedService service = step.service();
        ServiceCluster destination = clusters.open(context.cluster(), step.datacenter());
        if (service.hasGroup() && destination.listMemberHosts(service.name()).isEmpty()) {
            return owner().awaitAction(
                            instruction(), "the group " + service.name() + " has no member in " + step.datacenter());
        }
        Optional<String> topic =
                service.schemasTopic().map(name -> step.prefix().orElse("") + name);
        if (!service.hasGroup() || topic.isEmpty()) {
            Optional<Outcome> unconfirmed = owner().awaitConfirmation(instruction());
            if (unconfirmed.isPresent()) {
                return unconfirmed.get();
            }
        }
        return topic.map(name -> compare(
                        served, destination.readSchemas(name), "the topic " + name + " in " + step.datacenter()))
                .orElseGet(() -> Outcome.done(
                        "An operator confirmed that the " + service.describe() + " has moved",
                        "Its schema ids were not compared"));
    }

    private Outcome compare(SchemaCatalog served, SchemaCatalog moved, String place) {
        PlannedService service = step.service();
        SchemaCatalog before = service.schemasTopic()
                .map(topic -> served.merge(source().readSchemas(topic)))
                .orElse(served);
        List<String> differences = before.findDifferences(moved);
        if (differences.isEmpty()) {
            return Outcome.done("The " + service.describe() + " has its "
                    + Plurals.format(before.versions().size(), "schema version") + " with the same id and text at "
                    + place);
        }
        String detail = MigrationBlocker.abbreviateList(differences);
        return StepObjections.raise(
                        KafkaCode.SCHEMAS_DIFFER,
                        context,
                        "Waiting for " + service.owner() + ": schemas differ at " + place
                                + ", so consumers cannot decode their records. Import them with their old ids",
                        List.of(StepObjection.loss("schemas", service.name(), detail)),
                        ServiceBaseline.POLL_INTERVAL)
                .orElseGet(() -> Outcome.done("An override accepted that schemas differ at " + place + ": " + detail));
    }

    private String instruction() {
        return "Start the " + step.service().describe() + " on the cluster in " + step.datacenter()
                + step.prefix()
                        .map(prefix -> prefix.isEmpty()
                                ? " with the same topic."
                                : ", and put " + prefix + " before the name of its topic.")
                        .orElse(", and import its schemas with their ids.")
                + " Every schema must keep its id.";
    }

    private ServiceCluster source() {
        return clusters.open(
                context.cluster(), MigrationNodes.of(context.cluster()).source().name());
    }

    private OwnerRequests owner() {
        return new OwnerRequests(step.service(), context);
    }
}
