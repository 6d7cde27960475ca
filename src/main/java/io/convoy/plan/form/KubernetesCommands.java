package io.convoy.plan.form;

import static io.convoy.plan.form.HandCommands.say;

import io.convoy.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.plan.model.KubernetesStep.AwaitReaper;
import io.convoy.plan.model.KubernetesStep.BackUpDatacenter;
import io.convoy.plan.model.KubernetesStep.CheckKubernetes;
import io.convoy.plan.model.KubernetesStep.ClearCluster;
import io.convoy.plan.model.KubernetesStep.ClearRebuildTask;
import io.convoy.plan.model.KubernetesStep.CopySecrets;
import io.convoy.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.plan.model.KubernetesStep.DeleteSecrets;
import io.convoy.plan.model.KubernetesStep.DetachCluster;
import io.convoy.plan.model.KubernetesStep.KeepVolumes;
import io.convoy.plan.model.KubernetesStep.Operator;
import io.convoy.plan.model.KubernetesStep.PauseOperators;
import io.convoy.plan.model.KubernetesStep.RebuildByOperator;
import io.convoy.plan.model.KubernetesStep.RebuildPods;
import io.convoy.plan.model.KubernetesStep.ReportReleases;
import io.convoy.plan.model.KubernetesStep.ResumeOperators;
import io.convoy.plan.model.KubernetesStep.RetireCluster;
import io.convoy.plan.model.KubernetesStep.ScrapeMetrics;
import java.util.List;
import java.util.stream.Collectors;

/** The commands for steps between two Kubernetes clusters. */
final class KubernetesCommands {

    private static final String ANNOTATION = "cassandra.datastax.com/delete-pvc";

    private KubernetesCommands() {}

    static void add() {
        clusters();
        rebuilds();
        aftercare();
    }

    private static void rebuilds() {
        say(
                RebuildPods.class,
                s -> "curl -X POST 'POD:8080/api/v1/ops/node/rebuild?src_dc=" + s.source() + "' for each pod of "
                        + s.datacenter() + "; curl 'POD:8080/api/v0/ops/executor/job?job_id=JOB'");
        say(
                ClearRebuildTask.class,
                s ->
                        "kubectl $NEW annotate k8ssandracluster NAME k8ssandra.io/rebuild-dc- k8ssandra.io/dc-replication-;"
                                + " kubectl $NEW delete cassandratask DATACENTER-rebuild");
        say(
                RebuildByOperator.class,
                s -> "kubectl $NEW edit k8ssandracluster NAME, with spec.cassandra.rebuild.sourceDc: " + s.source()
                        + " and the annotations k8ssandra.io/rebuild-dc and dc-replication;"
                        + " kubectl $NEW get cassandratasks -o yaml");
    }

    private static void aftercare() {
        say(
                BackUpDatacenter.class,
                s -> "kubectl $NEW create a MedusaBackupJob for " + s.datacenter()
                        + "; kubectl $NEW get medusabackups");
        say(AwaitReaper.class, s -> "kubectl $NEW get reapers");
        say(ScrapeMetrics.class, s -> "curl POD:9000/metrics for each new pod");
        say(ReportReleases.class, s -> "helm list --all-namespaces, with the old context");
    }

    private static void clusters() {
        say(
                CheckKubernetes.class,
                s -> "kubectl $OLD get k8ssandraclusters,cassandradatacenters; kubectl $NEW auth can-i --list");
        say(
                KeepVolumes.class,
                s -> "kubectl $OLD annotate cassandradatacenters " + String.join(" ", s.datacenters()) + " "
                        + ANNOTATION + (s.kept() ? "=false --overwrite" : "-"));
        say(PauseOperators.class, s -> scale(s.operators(), "0"));
        say(ResumeOperators.class, s -> scale(s.operators(), "N"));
        say(
                CopySecrets.class,
                s -> "kubectl $OLD get secrets " + String.join(" ", s.all())
                        + " -o yaml, and kubectl $NEW create them without uid, resourceVersion and namespace");
        say(DeleteSecrets.class, s -> "kubectl $NEW delete secrets " + String.join(" ", s.secrets()));
        say(
                ApplyCluster.class,
                s -> "kubectl $NEW apply --server-side --field-manager convoy -f FILE, with this step's manifest;"
                        + " kubectl $NEW get cassandradatacenters");
        say(DeleteCluster.class, s -> "kubectl $NEW delete k8ssandracluster " + s.name());
        say(
                DetachCluster.class,
                s -> "kubectl $NEW patch k8ssandracluster " + s.name() + " --type merge -p"
                        + " '{\"spec\":{\"externalDatacenters\":null,\"cassandra\":{\"additionalSeeds\":null}}}'");
        say(
                RetireCluster.class,
                s -> "kubectl $OLD delete k8ssandracluster " + s.name()
                        + " --wait=false; kubectl $OLD scale statefulsets --replicas 0 -l"
                        + " cassandra.datastax.com/datacenter");
        say(
                ClearCluster.class,
                s -> "kubectl $OLD get k8ssandraclusters; kubectl $OLD delete pvc -l cassandra.datastax.com/datacenter="
                        + String.join("|", s.datacenters()));
    }

    private static String scale(List<Operator> operators, String replicas) {
        return operators.stream()
                .map(operator -> "kubectl $OLD --namespace " + operator.namespace() + " scale deployment "
                        + operator.deployment() + " --replicas " + replicas)
                .collect(Collectors.joining("; "));
    }
}
