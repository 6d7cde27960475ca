package io.convoy.engine.k8ssandra.aftercare;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesApi;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KubernetesStep.ScheduleBackups;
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
    @NeedsNoProof("It only creates schedules that are missing.")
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
