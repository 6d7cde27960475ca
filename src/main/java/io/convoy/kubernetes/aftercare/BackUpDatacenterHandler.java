package io.convoy.kubernetes.aftercare;

import io.convoy.base.Digest;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.run.StepMemory;
import io.convoy.inventory.model.Plurals;
import io.convoy.kubernetes.client.KubernetesApi;
import io.convoy.kubernetes.client.KubernetesClusters;
import io.convoy.kubernetes.client.PatientLook;
import io.convoy.kubernetes.client.Sides;
import io.convoy.kubernetes.model.K8ssandraDatacenter;
import io.convoy.kubernetes.model.Resource;
import io.convoy.kubernetes.model.ResourceKind;
import io.convoy.plan.model.KubernetesStep.BackUpDatacenter;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates a MedusaBackupJob and waits for its backup. A job also gets a finish time when it fails, so success is read
 * from the MedusaBackup of the same name, which reflects what Medusa lists in its storage.
 */
@Singleton
final class BackUpDatacenterHandler implements StepHandler<BackUpDatacenter, BackUpDatacenterHandler.Failures> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(2);

    private final KubernetesClusters clusters;

    BackUpDatacenterHandler(KubernetesClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public Class<BackUpDatacenter> stepType() {
        return BackUpDatacenter.class;
    }

    @Override
    public Class<Failures> memoryType() {
        return Failures.class;
    }

    @Override
    public Outcome advance(BackUpDatacenter step, StepContext context, StepMemory<Failures> memory) {
        return PatientLook.patiently(() -> {
            Sides.Side side = Sides.of(context.cluster(), clusters).fresh();
            K8ssandraDatacenter datacenter = side.datacenter(step.datacenter());
            int failures = memory.get().map(Failures::count).orElse(0);
            // A backup name must be unique among all datacenters that share a storage bucket.
            String name = "convoy-"
                    + Digest.of(context.run() + " " + step.datacenter()).brief() + "-" + failures;
            Outcome outcome = follow(side.api(), datacenter, name);
            if (outcome instanceof Outcome.Failed) {
                memory.set(new Failures(failures + 1));
            }
            return outcome;
        });
    }

    private static Outcome follow(KubernetesApi api, K8ssandraDatacenter datacenter, String name) {
        Optional<Resource> job = api.find(ResourceKind.MEDUSA_BACKUP_JOB, datacenter.namespace(), name);
        if (job.isEmpty()) {
            api.apply(ResourceKind.MEDUSA_BACKUP_JOB, job(datacenter, name));
            return Outcome.waiting("Asked Medusa for the backup " + name, LOOK_AGAIN);
        }
        List<String> failed = job.get().texts("status", "failed");
        if (!failed.isEmpty() && job.get().has("status", "finishTime")) {
            return Outcome.retry("The backup " + name + " failed on " + String.join(", ", failed)
                    + ": see the log of their container medusa");
        }
        int finished = job.get().texts("status", "finished").size();
        String detail = finished + " of " + datacenter.size() + " pods are in the backup " + name
                + ", which Medusa does not list yet";
        return api.find(ResourceKind.MEDUSA_BACKUP, datacenter.namespace(), name)
                .filter(backup -> backup.has("status", "finishTime"))
                .map(backup -> judge(backup, datacenter.size()))
                .orElseGet(() -> new Outcome.Waiting(
                        Progress.of(detail, (double) finished / datacenter.size(), List.of()), LOOK_AGAIN));
    }

    private static Outcome judge(Resource backup, int nodes) {
        int finished = backup.number("status", "finishedNodes").orElse(0);
        String listed = "Medusa lists the backup " + backup.name() + " with " + finished + " of "
                + Plurals.format(nodes, "node")
                + backup.text("status", "totalSize").map(size -> ", " + size).orElse("");
        return finished < nodes ? Outcome.retry(listed) : Outcome.done(listed);
    }

    private static Resource job(K8ssandraDatacenter datacenter, String name) {
        return new Resource(Map.of(
                "apiVersion", ResourceKind.MEDUSA_BACKUP_JOB.apiVersion(),
                "kind", ResourceKind.MEDUSA_BACKUP_JOB.word(),
                "metadata", Map.of("name", name, "namespace", datacenter.namespace()),
                "spec", Map.of("cassandraDatacenter", datacenter.resourceName())));
    }

    /** The number of failed backups of this step. It gives each retry a new backup name. */
    record Failures(int count) {}
}
