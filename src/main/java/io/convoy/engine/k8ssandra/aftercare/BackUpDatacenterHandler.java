package io.convoy.engine.k8ssandra.aftercare;

import io.convoy.common.base.Digest;
import io.convoy.common.base.NeedsNoProof;
import io.convoy.common.base.Plurals;
import io.convoy.engine.k8ssandra.client.ApiErrorPolicy;
import io.convoy.engine.k8ssandra.client.KubernetesApi;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.KubernetesSides;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.KubernetesStep.BackUpDatacenter;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates a MedusaBackupJob and waits for its backup. The job's finish time does not prove success, because a failed
 * job has one too. Success is read from the MedusaBackup of the same name, which reflects what Medusa lists in its
 * storage.
 */
@Singleton
final class BackUpDatacenterHandler implements StepHandler<BackUpDatacenter, BackUpDatacenterHandler.BackupFailures> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final KubernetesClients kubernetesClients;

    BackUpDatacenterHandler(KubernetesClients kubernetesClients) {
        this.kubernetesClients = kubernetesClients;
    }

    @Override
    public Outcome advance(BackUpDatacenter step, StepContext context, StepMemory<BackupFailures> memory) {
        return ApiErrorPolicy.runPoll(() -> {
            KubernetesSide side =
                    KubernetesSides.of(context.cluster(), kubernetesClients).target();
            K8ssandraDatacenter datacenter = side.requireDatacenter(step.datacenter());
            int failureCount = memory.get().map(BackupFailures::count).orElse(0);
            // A backup name must be unique among all datacenters that share a storage bucket.
            String name = "convoy-"
                    + Digest.of(context.run() + " " + step.datacenter()).brief() + "-" + failureCount;
            Outcome outcome = startOrCheckBackup(side.apiOf(datacenter), datacenter, name);
            if (outcome instanceof Outcome.Failed) {
                memory.set(new BackupFailures(failureCount + 1));
            }
            return outcome;
        });
    }

    @NeedsNoProof("It only creates a backup job.")
    private static Outcome startOrCheckBackup(KubernetesApi api, K8ssandraDatacenter datacenter, String name) {
        Optional<Resource> job = api.find(ResourceKind.MEDUSA_BACKUP_JOB, datacenter.namespace(), name);
        if (job.isEmpty()) {
            api.apply(ResourceKind.MEDUSA_BACKUP_JOB, buildBackupJob(datacenter, name));
            return Outcome.waiting("Asked Medusa for the backup " + name, POLL_INTERVAL);
        }
        List<String> failedPods = job.get().textsAt("status", "failed");
        if (!failedPods.isEmpty() && job.get().hasValueAt("status", "finishTime")) {
            return Outcome.retry("The backup " + name + " failed on " + String.join(", ", failedPods)
                    + ": see the log of their container medusa");
        }
        int finishedCount = job.get().textsAt("status", "finished").size();
        String detail = finishedCount + " of " + datacenter.size() + " pods are in the backup " + name
                + ", which Medusa does not list yet";
        return api.find(ResourceKind.MEDUSA_BACKUP, datacenter.namespace(), name)
                .filter(backup -> backup.hasValueAt("status", "finishTime"))
                .map(backup -> checkBackup(backup, datacenter.size()))
                .orElseGet(() -> new Outcome.Waiting(
                        Progress.of(detail, (double) finishedCount / datacenter.size(), List.of()), POLL_INTERVAL));
    }

    private static Outcome checkBackup(Resource backup, int nodeCount) {
        int finishedCount = backup.intAt("status", "finishedNodes").orElse(0);
        String summary = "Medusa lists the backup " + backup.name() + " with " + finishedCount + " of "
                + Plurals.format(nodeCount, "node")
                + backup.textAt("status", "totalSize").map(size -> ", " + size).orElse("");
        return finishedCount < nodeCount ? Outcome.retry(summary) : Outcome.done(summary);
    }

    private static Resource buildBackupJob(K8ssandraDatacenter datacenter, String name) {
        return new Resource(Map.of(
                "apiVersion", ResourceKind.MEDUSA_BACKUP_JOB.apiVersion(),
                "kind", ResourceKind.MEDUSA_BACKUP_JOB.kindName(),
                "metadata", Map.of("name", name, "namespace", datacenter.namespace()),
                "spec", Map.of("cassandraDatacenter", datacenter.resourceName())));
    }

    /** The number of failed backups of this step. It gives each retry a new backup name. */
    record BackupFailures(int count) {}
}
