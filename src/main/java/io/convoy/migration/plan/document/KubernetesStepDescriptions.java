package io.convoy.migration.plan.document;

import static io.convoy.migration.plan.document.StepPhrases.code;
import static io.convoy.migration.plan.document.StepPhrases.codes;

import io.convoy.common.base.DurationText;
import io.convoy.common.base.Plurals;
import io.convoy.migration.plan.document.StepDescription.ClientImpact;
import io.convoy.migration.plan.document.StepDescription.ResidualRisk;
import io.convoy.migration.plan.model.KubernetesStep;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.migration.plan.model.KubernetesStep.AwaitCluster;
import io.convoy.migration.plan.model.KubernetesStep.AwaitReaper;
import io.convoy.migration.plan.model.KubernetesStep.BackUpDatacenter;
import io.convoy.migration.plan.model.KubernetesStep.CheckKubernetes;
import io.convoy.migration.plan.model.KubernetesStep.ClearCluster;
import io.convoy.migration.plan.model.KubernetesStep.ClearRebuildTask;
import io.convoy.migration.plan.model.KubernetesStep.CopyResources;
import io.convoy.migration.plan.model.KubernetesStep.CopySecrets;
import io.convoy.migration.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.migration.plan.model.KubernetesStep.DeleteCopies;
import io.convoy.migration.plan.model.KubernetesStep.DeleteSecrets;
import io.convoy.migration.plan.model.KubernetesStep.DetachCluster;
import io.convoy.migration.plan.model.KubernetesStep.KeepVolumes;
import io.convoy.migration.plan.model.KubernetesStep.Operator;
import io.convoy.migration.plan.model.KubernetesStep.PauseOperators;
import io.convoy.migration.plan.model.KubernetesStep.RebuildByOperator;
import io.convoy.migration.plan.model.KubernetesStep.RebuildPods;
import io.convoy.migration.plan.model.KubernetesStep.Release;
import io.convoy.migration.plan.model.KubernetesStep.ReportReleases;
import io.convoy.migration.plan.model.KubernetesStep.ResourceCopy;
import io.convoy.migration.plan.model.KubernetesStep.ResumeOperators;
import io.convoy.migration.plan.model.KubernetesStep.RetireCluster;
import io.convoy.migration.plan.model.KubernetesStep.ScheduleBackups;
import io.convoy.migration.plan.model.KubernetesStep.ScrapeMetrics;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The texts that describe to a plan's reviewer each kind of step that moves a K8ssandra cluster between two Kubernetes
 * clusters.
 *
 * <p>Each entry gives the step's class, the state that the step establishes, the equivalent manual command, the effect
 * on clients and the remaining risk. The old and the new side are the two Kubernetes clusters; in commands, {@code
 * $OLD} and {@code $NEW} stand for their {@code --context} and {@code --namespace} options. The evidence is what a
 * completed step reports.
 */
final class KubernetesStepDescriptions {

    static final List<StepDescription<?>> ALL = List.of(
            new StepDescription<>(
                    CheckKubernetes.class,
                    s -> (s.fromMachines().orElse(false)
                                    ? "The new Kubernetes cluster answers"
                                    : "Both Kubernetes clusters answer")
                            + ", Convoy has the permissions that this plan needs, and no blocker" + " was found.",
                    s -> (s.fromMachines().orElse(false)
                                    ? ""
                                    : "kubectl $OLD get k8ssandraclusters,cassandradatacenters; ")
                            + "kubectl $NEW auth can-i --list",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    KeepVolumes.class,
                    s -> s.kept()
                            ? "The volumes of " + codes(s.datacenters())
                                    + " are kept if their CassandraDatacenter is deleted."
                            : "The volumes of " + codes(s.datacenters())
                                    + " are deleted with their CassandraDatacenter again, as before the migration.",
                    KubectlCommands::annotateDatacenters,
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    PauseOperators.class,
                    s -> s.operators().stream()
                            .map(operator -> "The operator " + code(operator.toString())
                                    + (operator.keepsRunning() ? " runs in data-plane mode." : " is scaled to zero."))
                            .collect(Collectors.joining(" ")),
                    s -> KubectlCommands.pauseOperators(s.operators(), true),
                    new ClientImpact(
                            "Nothing: the nodes keep running. Until the operators resume, changes of their resources are refused or have no effect."),
                    new ResidualRisk(
                            "A node that fails while its cass-operator is paused, during the decommissions, is not restarted until that pause ends. A hold, a closed window or a wait for a person suspends it.")),
            new StepDescription<>(
                    ResumeOperators.class,
                    s -> "The operators " + describeOperators(s.operators())
                            + " run as before, unless another run still needs them paused.",
                    s -> KubectlCommands.pauseOperators(s.operators(), false),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    CopyResources.class,
                    s -> "The new side has " + describeCopies(s.resources()) + ".",
                    s -> KubectlCommands.copyResources(s.resources()),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    DeleteCopies.class,
                    s -> "The copies of " + describeCopies(s.resources())
                            + " are deleted, unless another cluster uses them.",
                    s -> KubectlCommands.deleteCopies(s.resources()),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    CopySecrets.class,
                    s -> "The secrets " + codes(s.all()) + " exist in the new namespace. The superuser's, "
                            + code(s.superuser()) + ", has the contents of the old one.",
                    s -> "kubectl $OLD get secrets " + String.join(" ", s.all())
                            + " -o yaml, and kubectl $NEW create them without uid, resourceVersion and namespace",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    DeleteSecrets.class,
                    s -> "The copies of " + codes(s.secrets())
                            + " are deleted from the new namespace, unless another cluster uses them.",
                    s -> "kubectl $NEW delete secrets " + String.join(" ", s.secrets()) + KubectlCommands.ONLY_UNSHARED,
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    ApplyCluster.class,
                    s -> "The K8ssandraCluster " + code(clusterNameOf(s))
                            + " exists on the new side, and all of its nodes are ready."
                            + (s.changes().isEmpty()
                                    ? " Its `spec` is that of the old one."
                                    : " Its `spec` differs from the old one in: "
                                            + String.join(
                                                    "; ",
                                                    s.changes().stream()
                                                            .map(StepPhrases::literal)
                                                            .toList()) + "."),
                    s -> "kubectl $NEW apply --server-side --field-manager convoy -f FILE, with this step's manifest;"
                            + " kubectl $NEW get cassandradatacenters",
                    new ClientImpact(
                            "Drivers learn about the new nodes. Drivers with a local datacenter (all current ones) do not use"
                                    + " them. A policy without one (plain round robin) would send requests there: change it first."),
                    ResidualRisk.NONE),
            new StepDescription<>(
                    DeleteCluster.class,
                    s -> "The K8ssandraCluster " + code(s.name())
                            + " is gone from the new side, with its nodes and volumes.",
                    s -> "kubectl $NEW delete k8ssandracluster " + s.name(),
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    DetachCluster.class,
                    s -> "The K8ssandraCluster " + code(s.name())
                            + " no longer lists the old datacenters in `externalDatacenters`, and has no `additionalSeeds`.",
                    s -> "kubectl $NEW patch k8ssandracluster " + s.name() + " --type merge -p"
                            + " '{\"spec\":{\"externalDatacenters\":null,\"cassandra\":{\"additionalSeeds\":null}}}'",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    AwaitCluster.class,
                    s -> "k8ssandra-operator has reconciled " + code(s.name()) + " without an error.",
                    s -> "kubectl $NEW get k8ssandracluster " + s.name()
                            + " -o jsonpath='{.status.error} {.status.observedGeneration} {.metadata.generation}'",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    KubernetesStep.HandOverCluster.class,
                    s -> "Convoy owns no field of the K8ssandraCluster " + code(s.name())
                            + ", whose `spec` is unchanged.",
                    s -> "kubectl $NEW patch k8ssandracluster " + s.name()
                            + " --type merge --patch-file FILE, with metadata.managedFields without the manager convoy",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    RetireCluster.class,
                    s -> "The cluster " + code(s.name()) + " of the old side is marked for deletion, with its "
                            + Plurals.format(
                                    s.nodes().values().stream()
                                            .mapToInt(List::size)
                                            .sum(),
                                    "node") + ".",
                    KubectlCommands::retireCluster,
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    ClearCluster.class,
                    s -> "The datacenters of " + code(s.name()) + " are gone from the old side"
                            + (s.datacenters().isEmpty()
                                    ? "."
                                    : ", and the volumes of " + codes(s.datacenters())
                                            + s.keepData()
                                                    .map(kept ->
                                                            " are kept for at least " + DurationText.format(kept) + ".")
                                                    .orElse(" are deleted.")),
                    KubectlCommands::clearCluster,
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    ScheduleBackups.class,
                    s -> "Medusa backs " + code(s.datacenter()) + " up by the schedules "
                            + codes(List.copyOf(s.schedules().keySet())) + ".",
                    s -> "kubectl $NEW create a MedusaBackupSchedule with each spec of this step, where "
                            + s.datacenter() + " runs",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    RebuildPods.class,
                    s -> "Every pod of " + code(s.datacenter()) + " has copied its ranges from replicas in "
                            + code(s.source()) + " that it chose itself.",
                    s -> "curl -X POST 'POD:8080/api/v1/ops/node/rebuild?src_dc=" + s.source() + "' for each pod of "
                            + s.datacenter() + "; curl 'POD:8080/api/v0/ops/executor/job?job_id=JOB'",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    ClearRebuildTask.class,
                    s -> "k8ssandra-operator has no annotation or task that makes it rebuild " + code(s.datacenter())
                            + ".",
                    s ->
                            "kubectl $NEW annotate k8ssandracluster NAME k8ssandra.io/rebuild-dc- k8ssandra.io/dc-replication-;"
                                    + " kubectl $NEW delete cassandratask DATACENTER-rebuild",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    RebuildByOperator.class,
                    s -> "The task by which k8ssandra-operator rebuilds " + code(s.datacenter()) + " from "
                            + code(s.source()) + " has succeeded on every pod.",
                    s -> "kubectl $NEW edit k8ssandracluster NAME, with spec.cassandra.rebuild.sourceDc: " + s.source()
                            + " and the annotations k8ssandra.io/rebuild-dc and dc-replication;"
                            + " kubectl $NEW get cassandratasks -o yaml",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    BackUpDatacenter.class,
                    s -> "Medusa has a complete backup of " + code(s.datacenter()) + " in its storage.",
                    s -> "kubectl $NEW create a MedusaBackupJob for " + s.datacenter()
                            + "; kubectl $NEW get medusabackups",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    AwaitReaper.class,
                    s -> "Reaper runs on the new side.",
                    s -> "kubectl $NEW get reapers",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    ScrapeMetrics.class,
                    s -> "The evidence says which of the new pods answer with metrics.",
                    s -> "curl POD:9000/metrics for each new pod",
                    ClientImpact.NONE,
                    ResidualRisk.NONE),
            new StepDescription<>(
                    ReportReleases.class,
                    s -> "The evidence says which of the Helm releases "
                            + codes(s.releases().stream().map(Release::toString).toList())
                            + " are left on the old side.",
                    s -> "helm list --all-namespaces, with the old context",
                    ClientImpact.NONE,
                    ResidualRisk.NONE));

    private KubernetesStepDescriptions() {}

    private static Object clusterNameOf(ApplyCluster step) {
        return step.manifest().get("metadata") instanceof java.util.Map<?, ?> metadata
                ? String.valueOf(metadata.get("name"))
                : "of the manifest";
    }

    private static String describeOperators(List<Operator> operators) {
        return codes(operators.stream().map(Operator::toString).toList());
    }

    private static String describeCopies(List<ResourceCopy> copies) {
        return copies.stream()
                .map(copy -> copy.kind() + " " + code(copy.name()) + " in " + copy.to())
                .collect(Collectors.joining(", "));
    }
}
