package io.convoy.kubernetes.planning;

import io.convoy.inventory.model.Plurals;
import io.convoy.kubernetes.model.CassandraDatacenter;
import io.convoy.kubernetes.model.K8ssandraCluster;
import io.convoy.kubernetes.model.OperatorFound;
import io.convoy.kubernetes.model.Resource;
import io.convoy.plan.model.Fact;
import io.convoy.plan.model.Fact.Weight;
import io.convoy.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.plan.model.KubernetesStep.CheckKubernetes;
import io.convoy.plan.model.KubernetesStep.ClearCluster;
import io.convoy.plan.model.KubernetesStep.CopySecrets;
import io.convoy.plan.model.KubernetesStep.DeleteCluster;
import io.convoy.plan.model.KubernetesStep.DeleteSecrets;
import io.convoy.plan.model.KubernetesStep.DetachCluster;
import io.convoy.plan.model.KubernetesStep.KeepVolumes;
import io.convoy.plan.model.KubernetesStep.Operator;
import io.convoy.plan.model.KubernetesStep.PauseOperators;
import io.convoy.plan.model.KubernetesStep.ResumeOperators;
import io.convoy.plan.model.KubernetesStep.RetireCluster;
import io.convoy.plan.model.PlatformPhases;
import io.convoy.plan.model.StepDraft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Builds the Kubernetes steps of a K8ssandra migration plan, without I/O. Three constraints determine their order:
 *
 * <ol>
 * <li>The source's operators are paused before any change that they would revert. They resume after a complete
 * rollback, or once the source cluster is marked for deletion.
 * <li>The new cluster joins the same ring. Its operator never rebuilds the first datacenter of a cluster, so Convoy
 * does that.
 * <li>The source datacenters are removed from the new K8ssandraCluster before they are removed from the keyspaces.
 * Otherwise the new operator would restore their replicas.
 * </ol>
 */
final class KubernetesPhases {

    private static final String SAFETY = "safety";
    private static final String PROVISION = "provision";
    private static final String RETIREMENT = "retirement";
    private static final String GONE = "This step comes after the point of no return.";

    private static final Duration MOMENT = Duration.ofSeconds(10);
    private static final Duration A_POD = Duration.ofMinutes(3);

    private final KubernetesMove move;

    private KubernetesPhases(KubernetesMove move) {
        this.move = move;
    }

    static PlatformPhases of(KubernetesMove move) {
        KubernetesPhases phases = new KubernetesPhases(move);
        return new PlatformPhases(
                KubernetesMove.STRATEGY,
                "The cluster moves from " + move.oldPlace() + " to " + move.newPlace()
                        + " on Kubernetes. While it does, the operators of the old side are paused.",
                KubernetesFindings.of(move),
                phases.facts(),
                move.knownDatacenters(),
                phases.prepare(),
                phases.start(),
                List.of(phases.detach()),
                phases.retire(),
                AftercareSteps.of(move),
                move.newPlace().standardRebuild() ? Optional.of(new StandardRebuild(move)) : Optional.empty());
    }

    private List<Fact> facts() {
        List<Fact> facts = new ArrayList<>();
        facts.add(new Fact("kubernetes.old", move.oldPlace().toString(), Weight.BINDING));
        facts.add(new Fact("kubernetes.new", move.newPlace().toString(), Weight.BINDING));
        move.view().ifPresent(view -> {
            facts.add(new Fact("kubernetes.operators", String.join(", ", names(operators())), Weight.BINDING));
            facts.add(new Fact("kubernetes.old.software", software(view.old()), Weight.INFORMATIVE));
            facts.add(new Fact("kubernetes.new.software", software(view.fresh()), Weight.INFORMATIVE));
        });
        move.manifest()
                .ifPresent(manifest -> facts.add(new Fact(
                        "kubernetes.manifest",
                        io.convoy.base.Digest.of(new ApplyCluster(manifest.tree(), List.of()).toString())
                                .toString(),
                        Weight.BINDING)));
        return facts;
    }

    private static String software(KubernetesView.SideView side) {
        return "Kubernetes " + side.version() + ", "
                + String.join(
                        ", ",
                        side.operators().stream()
                                .map(OperatorFound::toString)
                                .sorted()
                                .toList());
    }

    private List<Operator> operators() {
        return move.view().stream()
                .flatMap(view -> view.old().operators().stream())
                .map(OperatorFound::operator)
                .toList();
    }

    private static List<String> names(List<Operator> operators) {
        return operators.stream().map(Operator::toString).toList();
    }

    private List<StepDraft> prepare() {
        List<StepDraft> steps = new ArrayList<>();
        steps.add(StepDraft.of(
                        "preflight",
                        "check-kubernetes",
                        "Check both Kubernetes clusters",
                        new CheckKubernetes(),
                        MOMENT)
                .withReason("A permission, an operator or a storage class that is missing would stop the run halfway.")
                .notUndone("This step changes nothing."));
        List<String> unprotected = unprotected();
        if (!unprotected.isEmpty()) {
            steps.add(StepDraft.of(
                            SAFETY,
                            "keep-volumes",
                            "Protect the volumes of " + String.join(", ", unprotected),
                            new KeepVolumes(unprotected, true),
                            MOMENT)
                    .withReason("By default the data goes with the resource: one 'kubectl delete' by mistake, and the way"
                            + " back is lost.")
                    .undoneBy(new KeepVolumes(unprotected, false), "The annotation is removed again."));
        }
        steps.add(StepDraft.of(
                        SAFETY,
                        "pause-operators",
                        "Pause the operators of the old side",
                        new PauseOperators(operators()),
                        MOMENT.multipliedBy(3))
                .withReason(
                        "The old operator knows only its own datacenters, and takes every other one out of system_auth."
                                + " Nobody could log in to the new nodes.")
                .undoneBy(
                        new ResumeOperators(operators()),
                        "They get their replicas back; by then nothing is left that they would change."));
        return steps;
    }

    /** Returns the source datacenters whose volumes are not yet protected from deletion. */
    private List<String> unprotected() {
        return move.datacenters().stream()
                .filter(datacenter -> !datacenter.keepsVolumes())
                .map(CassandraDatacenter::name)
                .toList();
    }

    private List<StepDraft> start() {
        String name = move.newPlace().cluster();
        int nodes = move.planned().stream()
                .mapToInt(planned -> planned.datacenter().nodeCount())
                .sum();
        CopySecrets secrets = new CopySecrets(
                move.old().map(K8ssandraCluster::superuserSecret).orElse(name + "-superuser"),
                move.old().map(K8ssandraCluster::otherSecrets).orElse(List.of()));
        return List.of(
                StepDraft.of(PROVISION, "copy-secrets", "Copy the secrets that the cluster uses", secrets, MOMENT)
                        .withReason("Both sides share one table of roles. With another superuser's secret the new operator"
                                + " would change the roles of the running cluster.")
                        .undoneBy(new DeleteSecrets(secrets.all()), "Only copies that Convoy made are deleted."),
                StepDraft.of(
                                PROVISION,
                                "apply-" + name,
                                "Create the K8ssandraCluster " + name + " with " + Plurals.format(nodes, "node"),
                                new ApplyCluster(
                                        move.manifest().map(Resource::tree).orElse(java.util.Map.of()), move.changes()),
                                A_POD.multipliedBy(nodes))
                        .withReason("Its nodes find the old ones by additionalSeeds and join their ring. It names the old"
                                + " datacenters in externalDatacenters, so that its operator leaves them their replicas"
                                + " of system_auth. The operator fills no datacenter that is the first of its cluster;"
                                + " Convoy does that later.")
                        .undoneBy(
                                new DeleteCluster(name),
                                "Its operator stops the nodes and deletes their volumes. A later attempt begins"
                                        + " empty."));
    }

    private StepDraft detach() {
        String name = move.newPlace().cluster();
        return StepDraft.of(
                        RETIREMENT,
                        "detach-" + name,
                        "Remove the old datacenters from " + name,
                        new DetachCluster(name),
                        MOMENT)
                .withReason("As long as externalDatacenters names " + String.join(" and ", move.sources())
                        + ", the new operator gives " + (move.sources().size() == 1 ? "it" : "them") + " back "
                        + (move.sources().size() == 1 ? "its" : "their")
                        + " replicas of system_auth after every change.")
                .notUndone(GONE);
    }

    private List<StepDraft> retire() {
        String name = move.oldPlace().cluster();
        List<String> datacenters = unprotected();
        String version = move.old().stream()
                .flatMap(found -> found.datacenters().stream())
                .flatMap(datacenter -> datacenter.version().stream())
                .findFirst()
                .orElse(move.cluster().version());
        return List.of(
                StepDraft.of(
                                RETIREMENT,
                                "retire-" + name,
                                "Mark the old K8ssandraCluster " + name + " for deletion",
                                new RetireCluster(name, version, move.nodes()),
                                MOMENT)
                        .withReason("Its operators are still paused, so the deletion waits for them. When they run again,"
                                + " it is the first thing that they see; otherwise they would start the nodes"
                                + " anew, with outdated rows.")
                        .notUndone(GONE),
                StepDraft.of(
                                RETIREMENT,
                                "resume-operators",
                                "Let the operators of the old side run again",
                                new ResumeOperators(operators()),
                                MOMENT.multipliedBy(3))
                        .withReason("Only they can remove what they have made: a deletion waits for their finalizers.")
                        .notUndone(GONE),
                StepDraft.of(
                                RETIREMENT,
                                "clear-" + name,
                                "Wait until nothing is left of " + name,
                                new ClearCluster(name, datacenters),
                                A_POD)
                        .withReason("The volumes were protected at the beginning. Their data is outdated now, and costs"
                                + " money.")
                        .notUndone(GONE)
                        .withTimeLimit(Duration.ofDays(7)));
    }
}
