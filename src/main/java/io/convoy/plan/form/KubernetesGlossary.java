package io.convoy.plan.form;

import static io.convoy.plan.form.StepGlossary.code;
import static io.convoy.plan.form.StepGlossary.codes;
import static io.convoy.plan.form.StepGlossary.say;

import io.convoy.inventory.model.Counted;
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
import io.convoy.plan.model.KubernetesStep.Release;
import io.convoy.plan.model.KubernetesStep.ReportReleases;
import io.convoy.plan.model.KubernetesStep.ResumeOperators;
import io.convoy.plan.model.KubernetesStep.RetireCluster;
import io.convoy.plan.model.KubernetesStep.ScrapeMetrics;
import java.util.List;

/** The glossary's words for steps between two Kubernetes clusters. */
final class KubernetesGlossary {

    private KubernetesGlossary() {}

    static void add() {
        before();
        clusters();
        rebuilds();
        after();
        aftercare();
    }

    private static void before() {
        say(
                CheckKubernetes.class,
                s -> "Both Kubernetes clusters answer, Convoy has the permissions that this plan needs, and no blocker"
                        + " was found.");
        say(
                KeepVolumes.class,
                s -> s.kept()
                        ? "If a resource of " + codes(s.datacenters()) + " is deleted, its volumes stay."
                        : "If a resource of " + codes(s.datacenters()) + " is deleted, its volumes go, as before.");
        say(
                PauseOperators.class,
                s -> "The operators " + operators(s.operators()) + " are scaled to zero.",
                "Nothing: the nodes run on. Until the operators are back, nobody restarts a failed node, and changes"
                        + " of K8ssandra resources there are refused or have no effect.",
                "Failed nodes on the old side: watch them yourself until the operators are back.");
        say(
                ResumeOperators.class,
                s -> "The operators " + operators(s.operators())
                        + " run again with as many replicas as before, unless another run still needs them paused.");
        say(
                CopySecrets.class,
                s -> "The secrets " + codes(s.all()) + " exist in the new namespace. The superuser's, "
                        + code(s.superuser()) + ", has the contents of the old one.");
        say(DeleteSecrets.class, s -> "The copies of " + codes(s.secrets()) + " are deleted from the new namespace.");
    }

    private static void clusters() {
        say(
                ApplyCluster.class,
                s -> "The K8ssandraCluster " + code(name(s))
                        + " exists on the new side, and all of its nodes are ready."
                        + (s.changes().isEmpty()
                                ? " Its `spec` is that of the old one."
                                : " Its `spec` differs from the old one in: " + String.join("; ", s.changes()) + "."),
                "Drivers learn about the new nodes. Drivers with a local datacenter (all current ones) do not use"
                        + " them. A policy without one (plain round robin) would send requests there: change it first.",
                "");
        say(
                DeleteCluster.class,
                s -> "The K8ssandraCluster " + code(s.name())
                        + " is gone from the new side, with its nodes and volumes.");
        say(
                DetachCluster.class,
                s -> "The K8ssandraCluster " + code(s.name())
                        + " names no datacenter and no seed outside of itself any more.");
    }

    private static void after() {
        say(
                RetireCluster.class,
                s -> "The K8ssandraCluster " + code(s.name()) + " of the old side is marked for deletion, and its "
                        + Counted.of(
                                s.nodes().values().stream().mapToInt(List::size).sum(), "node") + " have stopped.");
        say(
                ClearCluster.class,
                s -> "Nothing is left of the K8ssandraCluster " + code(s.name())
                        + " on the old side; its volumes are deleted.");
    }

    private static void rebuilds() {
        say(
                RebuildPods.class,
                s -> "Every pod of " + code(s.datacenter()) + " has copied its ranges from replicas in "
                        + code(s.source()) + " that it chose itself.");
        say(
                ClearRebuildTask.class,
                s -> "k8ssandra-operator has neither an order nor a task to rebuild " + code(s.datacenter()) + ".");
        say(
                RebuildByOperator.class,
                s -> "The task by which k8ssandra-operator rebuilds " + code(s.datacenter()) + " from "
                        + code(s.source()) + " has succeeded on every pod.");
    }

    private static void aftercare() {
        say(
                BackUpDatacenter.class,
                s -> "Medusa has a complete backup of " + code(s.datacenter()) + " in its storage.");
        say(AwaitReaper.class, s -> "Reaper runs on the new side.");
        say(ScrapeMetrics.class, s -> "The evidence says which of the new pods answer with metrics.");
        say(
                ReportReleases.class,
                s -> "The evidence says which of the Helm releases "
                        + codes(s.releases().stream().map(Release::toString).toList()) + " are left on the old side.");
    }

    private static Object name(ApplyCluster step) {
        return step.manifest().get("metadata") instanceof java.util.Map<?, ?> metadata
                ? String.valueOf(metadata.get("name"))
                : "of the manifest";
    }

    private static String operators(List<Operator> operators) {
        return codes(operators.stream().map(Operator::toString).toList());
    }
}
