package io.convoy.kubernetes.aftercare;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.kubernetes.client.ApiErrorPolicy;
import io.convoy.kubernetes.client.KubernetesApi;
import io.convoy.kubernetes.client.KubernetesClients;
import io.convoy.kubernetes.client.KubernetesSide;
import io.convoy.kubernetes.client.KubernetesSides;
import io.convoy.kubernetes.model.K8ssandraDatacenter;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.plan.model.KubernetesStep.ScheduleBackups;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Creates the MedusaBackupSchedule resources for a new Cassandra datacenter, in the Kubernetes cluster and namespace in
 * which it runs. An existing schedule of the same name is left unchanged.
 */
@Singleton
final class ScheduleBackupsHandler implements StatelessHandler<ScheduleBackups> {

    private static final ResourceKind KIND = ResourceKind.MEDUSA_BACKUP_SCHEDULE;

    private final KubernetesClients kubernetesClients;

    ScheduleBackupsHandler(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public Class<ScheduleBackups> stepType() {
        return ScheduleBackups.class;
    }

    @Override
    public Outcome advance(ScheduleBackups step, StepContext context) {
        return ApiErrorPolicy.runPoll(() -> {
            KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).target();
            K8ssandraDatacenter datacenter = side.requireDatacenter(step.datacenter());
            KubernetesApi api = side.apiOf(datacenter);
            List<String> evidence = new ArrayList<>();
            step.schedules().forEach((name, spec) -> {
                if (api.find(KIND, datacenter.namespace(), name).isEmpty()) {
                    api.apply(
                            KIND,
                            new Resource(Map.of(
                                    "apiVersion",
                                    KIND.apiVersion(),
                                    "kind",
                                    KIND.kindName(),
                                    "metadata",
                                    Map.of("name", name, "namespace", datacenter.namespace()),
                                    "spec",
                                    spec)));
                }
                evidence.add("The MedusaBackupSchedule " + name + " exists in "
                        + side.locate(datacenter).place());
            });
            return new Outcome.Done(evidence);
        });
    }
}
