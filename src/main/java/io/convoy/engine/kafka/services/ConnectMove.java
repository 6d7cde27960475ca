package io.convoy.engine.kafka.services;

import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.twoclusters.GroupWaivers;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.PlannedService;
import java.util.List;
import java.util.Optional;

/** Checks a Kafka Connect cluster that moves as a part of an application. Its objections include the waived ones. */
public record ConnectMove(PlannedService service, StepContext context, ServiceCluster.Factory clusters) {

    /** Records the connectors in the source, and objects if they have never been read. */
    public List<StepObjection> recordConnectors() {
        ServiceBaseline baseline = new ServiceBaseline(service, context, clusters);
        return ServiceApi.find(context.cluster(), service, false)
                .flatMap(baseline::refresh)
                .filter(failure -> !baseline.isComplete())
                .map(this::toObjection)
                .stream()
                .toList();
    }

    public List<StepObjection> checkStop(String datacenter) {
        List<String> hosts = listWorkers(datacenter);
        return hosts.isEmpty()
                ? List.of()
                : List.of(GroupWaivers.toObjection(
                        service.name(),
                        "still has Kafka Connect workers in " + datacenter + ", on "
                                + MigrationBlocker.abbreviateList(hosts) + ": stop it there"));
    }

    public List<StepObjection> checkStart(String datacenter, boolean isDestination) {
        Optional<Connectors> before = new ServiceBaseline(service, context, clusters).findConnectors();
        Optional<ServiceApi> api = ServiceApi.find(context.cluster(), service, isDestination);
        if (before.isEmpty() || api.isEmpty()) {
            return service.hasGroup() && listWorkers(datacenter).isEmpty()
                    ? List.of(GroupWaivers.toObjection(service.name(), "has no Kafka Connect worker in " + datacenter))
                    : List.of();
        }
        try {
            Connectors after = Connectors.read(
                    api.get(), clusters.open(context.cluster(), datacenter).readClusterId(), datacenter);
            return ConnectStartCheck.toObjections(service, before.get().findProblems(after, true));
        } catch (ServiceUnavailableException e) {
            return List.of(toObjection(e));
        }
    }

    private List<String> listWorkers(String datacenter) {
        return clusters.open(context.cluster(), datacenter).listMemberHosts(service.name());
    }

    private StepObjection toObjection(ServiceUnavailableException failure) {
        return StepObjection.waivable("client", service.name(), String.valueOf(failure.getMessage()));
    }
}
