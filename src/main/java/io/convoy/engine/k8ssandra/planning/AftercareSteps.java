package io.convoy.engine.k8ssandra.planning;

import io.convoy.engine.k8ssandra.model.ClusterManifestBuilder;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.migration.plan.model.KubernetesStep;
import io.convoy.migration.plan.model.KubernetesStep.AwaitCluster;
import io.convoy.migration.plan.model.KubernetesStep.AwaitReaper;
import io.convoy.migration.plan.model.KubernetesStep.BackUpDatacenter;
import io.convoy.migration.plan.model.KubernetesStep.Release;
import io.convoy.migration.plan.model.KubernetesStep.ReportReleases;
import io.convoy.migration.plan.model.KubernetesStep.ScheduleBackups;
import io.convoy.migration.plan.model.KubernetesStep.ScrapeMetrics;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the final plan steps, which verify Medusa, Reaper and metrics in the new Kubernetes cluster and list the Helm
 * releases that remain in the old one.
 */
final class AftercareSteps {

    private static final Duration EXPECTED_DURATION = Duration.ofMinutes(1);
    private static final Duration BACKUP_TIMEOUT = Duration.ofDays(3);

    private AftercareSteps() {}

    static List<StepDraft> of(KubernetesMigration migration) {
        List<StepDraft> steps = new ArrayList<>();
        migration.manifest().map(K8ssandraCluster::new).ifPresent(cluster -> {
            steps.add(aftercareStep(
                            "await-cluster",
                            "Wait until the operator reports no error for " + cluster.name(),
                            new AwaitCluster(cluster.name()))
                    .withReason(
                            "It has failed to change system_auth for as long as the old nodes were in the ring. Only a pass without an error sets up Reaper, Stargate and monitoring.")
                    .withTimeLimit(Duration.ofHours(1)));
            if (cluster.hasMedusa()) {
                cluster.datacenters().forEach(datacenter -> scheduleStep(migration, datacenter)
                        .ifPresent(steps::add));
                cluster.datacenters().forEach(datacenter -> steps.add(backupStep(datacenter.cassandraName())));
            }
            if (cluster.hasOwnReaper()) {
                steps.add(aftercareStep("await-reaper", "Wait until Reaper runs on the new side", new AwaitReaper())
                        .withReason("Without repairs deleted rows come back after gc_grace_seconds."));
            }
            if (cluster.datacenters().stream()
                    .anyMatch(datacenter -> datacenter.metricsPort().isPresent())) {
                steps.add(aftercareStep("scrape-metrics", "Ask the new pods for their metrics", new ScrapeMetrics())
                        .withReason("No alert fires for a node that has no metrics."));
            }
            if (migration.isFromMachines() || ClusterManifestBuilder.hasLabelsOrAnnotations(cluster.resource())) {
                steps.add(
                        aftercareStep(
                                        "hand-over",
                                        "Hand " + cluster.name() + " over to its owners",
                                        new KubernetesStep.HandOverCluster(cluster.name()))
                                .withReason(
                                        "While Convoy owns the fields, a server-side apply by Helm or a GitOps tool can neither change nor remove them."));
            }
        });
        List<Release> releases = listOldReleases(migration);
        if (!releases.isEmpty()) {
            steps.add(
                    aftercareStep(
                                    "report-releases",
                                    "List the Helm releases of the old side",
                                    new ReportReleases(releases))
                            .withReason(
                                    "An upgrade of a release that is left creates its resources anew. Convoy uninstalls none."));
        }
        return steps;
    }

    private static Optional<StepDraft> scheduleStep(KubernetesMigration migration, K8ssandraDatacenter datacenter) {
        String name = datacenter.cassandraName();
        return Optional.of(migration.backupSchedules(datacenter))
                .filter(schedules -> !schedules.isEmpty())
                .map(schedules -> aftercareStep(
                                "schedule-backups-" + name,
                                "Schedule the backups of " + name,
                                new ScheduleBackups(name, schedules))
                        .withReason("The old schedules name the old datacenter, and end with it."));
    }

    private static StepDraft backupStep(String datacenter) {
        return aftercareStep(
                        "back-up-" + datacenter,
                        "Back " + datacenter + " up with Medusa",
                        new BackUpDatacenter(datacenter))
                .withReason("Backups of the old datacenters cannot be restored under this name.")
                .withTimeLimit(BACKUP_TIMEOUT);
    }

    private static List<Release> listOldReleases(KubernetesMigration migration) {
        return Stream.concat(
                        migration
                                .sourceCluster()
                                .flatMap(cluster -> cluster.resource().helmRelease())
                                .stream(),
                        migration.snapshot().stream()
                                .flatMap(snapshot -> snapshot.source().allOperators().stream())
                                .flatMap(operator -> operator.release().stream()))
                .distinct()
                .toList();
    }

    private static StepDraft aftercareStep(String stepId, String title, Step action) {
        return StepDraft.of("aftercare", stepId, title, action, EXPECTED_DURATION)
                .notUndone("This step comes after the point of no return.");
    }
}
