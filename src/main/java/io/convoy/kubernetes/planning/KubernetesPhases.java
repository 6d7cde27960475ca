package io.convoy.kubernetes.planning;

import io.convoy.base.Plurals;
import io.convoy.kubernetes.model.CassandraDatacenter;
import io.convoy.kubernetes.model.InstalledOperator;
import io.convoy.kubernetes.model.K8ssandraCluster;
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
 * <li>The source's Kubernetes operators are scaled to zero before any change that they would revert. They are scaled up
 * again after a complete rollback, or once the source K8ssandraCluster is marked for deletion.
 * <li>The new K8ssandraCluster joins the same ring. Its operator never rebuilds the first datacenter of a
 * K8ssandraCluster, so Convoy does that.
 * <li>The source datacenters are removed from the new K8ssandraCluster's {@code externalDatacenters} before they are
 * removed from the keyspaces' replication. Otherwise the new operator would restore their replicas.
 * </ol>
 */
final class KubernetesPhases {

    private static final String SAFETY = "safety";
    private static final String PROVISION = "provision";
    private static final String RETIREMENT = "retirement";
    private static final String AFTER_POINT_OF_NO_RETURN = "This step comes after the point of no return.";

    private static final Duration SHORT_STEP_DURATION = Duration.ofSeconds(10);
    private static final Duration DURATION_PER_POD = Duration.ofMinutes(3);

    private final KubernetesMigration migration;

    private KubernetesPhases(KubernetesMigration migration) {
        this.migration = migration;
    }

    static PlatformPhases of(KubernetesMigration migration) {
        KubernetesPhases phases = new KubernetesPhases(migration);
        return new PlatformPhases(
                KubernetesMigration.STRATEGY,
                "The cluster moves from " + migration.sourceAccess() + " to " + migration.targetAccess()
                        + " on Kubernetes. While it does, the operators of the old side are paused.",
                KubernetesFindings.of(migration),
                phases.facts(),
                migration.knownDatacenters(),
                phases.preparationSteps(),
                phases.provisioningSteps(),
                List.of(phases.detachStep()),
                phases.retirementSteps(),
                AftercareSteps.of(migration),
                migration.targetAccess().standardRebuild()
                        ? Optional.of(new StandardRebuild(migration))
                        : Optional.empty());
    }

    /**
     * Returns the observed values (facts) that the plan relies on. A change to a {@code BINDING} fact requires a new
     * plan, whereas a change to an {@code INFORMATIVE} one does not.
     */
    private List<Fact> facts() {
        List<Fact> facts = new ArrayList<>();
        facts.add(new Fact("kubernetes.old", migration.sourceAccess().toString(), Weight.BINDING));
        facts.add(new Fact("kubernetes.new", migration.targetAccess().toString(), Weight.BINDING));
        migration.snapshot().ifPresent(snapshot -> {
            facts.add(new Fact(
                    "kubernetes.operators", String.join(", ", toOperatorNames(sourceOperators())), Weight.BINDING));
            facts.add(new Fact("kubernetes.old.software", describeSoftware(snapshot.source()), Weight.INFORMATIVE));
            facts.add(new Fact("kubernetes.new.software", describeSoftware(snapshot.target()), Weight.INFORMATIVE));
        });
        migration
                .manifest()
                .ifPresent(manifest -> facts.add(new Fact(
                        "kubernetes.manifest",
                        io.convoy.base.Digest.of(new ApplyCluster(manifest.tree(), List.of()).toString())
                                .toString(),
                        Weight.BINDING)));
        return facts;
    }

    private static String describeSoftware(KubernetesSnapshot.SideSnapshot side) {
        return "Kubernetes " + side.version() + ", "
                + String.join(
                        ", ",
                        side.operators().stream()
                                .map(InstalledOperator::toString)
                                .sorted()
                                .toList());
    }

    private List<Operator> sourceOperators() {
        return migration.snapshot().stream()
                .flatMap(snapshot -> snapshot.source().operators().stream())
                .map(InstalledOperator::operator)
                .toList();
    }

    private static List<String> toOperatorNames(List<Operator> operators) {
        return operators.stream().map(Operator::toString).toList();
    }

    private List<StepDraft> preparationSteps() {
        List<StepDraft> steps = new ArrayList<>();
        steps.add(StepDraft.of(
                        "preflight",
                        "check-kubernetes",
                        "Check both Kubernetes clusters",
                        new CheckKubernetes(),
                        SHORT_STEP_DURATION)
                .withReason("A permission, an operator or a storage class that is missing would stop the run halfway.")
                .notUndone("This step changes nothing."));
        List<String> unprotectedDatacenters = findUnprotectedDatacenters();
        if (!unprotectedDatacenters.isEmpty()) {
            steps.add(StepDraft.of(
                            SAFETY,
                            "keep-volumes",
                            "Protect the volumes of " + String.join(", ", unprotectedDatacenters),
                            new KeepVolumes(unprotectedDatacenters, true),
                            SHORT_STEP_DURATION)
                    .withReason(
                            "By default the data goes with the resource: one 'kubectl delete' by mistake, and the way"
                                    + " back is lost.")
                    .undoneBy(new KeepVolumes(unprotectedDatacenters, false), "The annotation is removed again."));
        }
        steps.add(StepDraft.of(
                        SAFETY,
                        "pause-operators",
                        "Pause the operators of the old side",
                        new PauseOperators(sourceOperators()),
                        SHORT_STEP_DURATION.multipliedBy(3))
                .withReason(
                        "The old operator knows only its own datacenters, and takes every other one out of system_auth."
                                + " Nobody could log in to the new nodes.")
                .undoneBy(
                        new ResumeOperators(sourceOperators()),
                        "They get their replicas back; by then nothing is left that they would change."));
        return steps;
    }

    /** Returns the source datacenters whose volumes are not yet protected from deletion. */
    private List<String> findUnprotectedDatacenters() {
        return migration.sourceDatacenters().stream()
                .filter(datacenter -> !datacenter.keepsVolumes())
                .map(CassandraDatacenter::name)
                .toList();
    }

    private List<StepDraft> provisioningSteps() {
        String name = migration.targetAccess().cluster();
        int nodeCount = migration.targetDatacenters().stream()
                .mapToInt(target -> target.datacenter().nodeCount())
                .sum();
        CopySecrets secrets = new CopySecrets(
                migration.sourceCluster().map(K8ssandraCluster::superuserSecret).orElse(name + "-superuser"),
                migration.sourceCluster().map(K8ssandraCluster::otherSecrets).orElse(List.of()));
        return List.of(
                StepDraft.of(
                                PROVISION,
                                "copy-secrets",
                                "Copy the secrets that the cluster uses",
                                secrets,
                                SHORT_STEP_DURATION)
                        .withReason(
                                "Both sides share one table of roles. With another superuser's secret the new operator"
                                        + " would change the roles of the running cluster.")
                        .undoneBy(new DeleteSecrets(secrets.all()), "Only copies that Convoy made are deleted."),
                StepDraft.of(
                                PROVISION,
                                "apply-" + name,
                                "Create the K8ssandraCluster " + name + " with " + Plurals.format(nodeCount, "node"),
                                new ApplyCluster(
                                        migration.manifest().map(Resource::tree).orElse(java.util.Map.of()),
                                        migration.manifestChanges()),
                                DURATION_PER_POD.multipliedBy(nodeCount))
                        .withReason(
                                "Its nodes find the old ones by additionalSeeds and join their ring. It names the old"
                                        + " datacenters in externalDatacenters, so that its operator leaves them their replicas"
                                        + " of system_auth. The operator fills no datacenter that is the first of its cluster;"
                                        + " Convoy does that later.")
                        .undoneBy(
                                new DeleteCluster(name),
                                "Its operator stops the nodes and deletes their volumes. A later attempt begins"
                                        + " empty."));
    }

    private StepDraft detachStep() {
        String name = migration.targetAccess().cluster();
        return StepDraft.of(
                        RETIREMENT,
                        "detach-" + name,
                        "Remove the old datacenters from " + name,
                        new DetachCluster(name),
                        SHORT_STEP_DURATION)
                .withReason("As long as externalDatacenters names "
                        + String.join(" and ", migration.sourceDatacenterNames())
                        + ", the new operator gives "
                        + (migration.sourceDatacenterNames().size() == 1 ? "it" : "them") + " back "
                        + (migration.sourceDatacenterNames().size() == 1 ? "its" : "their")
                        + " replicas of system_auth after every change.")
                .notUndone(AFTER_POINT_OF_NO_RETURN);
    }

    private List<StepDraft> retirementSteps() {
        String name = migration.sourceAccess().cluster();
        List<String> datacenters = findUnprotectedDatacenters();
        String version = migration.sourceCluster().stream()
                .flatMap(source -> source.datacenters().stream())
                .flatMap(datacenter -> datacenter.version().stream())
                .findFirst()
                .orElse(migration.cluster().version());
        return List.of(
                StepDraft.of(
                                RETIREMENT,
                                "retire-" + name,
                                "Mark the old K8ssandraCluster " + name + " for deletion",
                                new RetireCluster(name, version, migration.sourceNodesByDatacenter()),
                                SHORT_STEP_DURATION)
                        .withReason(
                                "Its operators are still paused, so the deletion waits for them. When they run again,"
                                        + " it is the first thing that they see; otherwise they would start the nodes"
                                        + " anew, with outdated rows.")
                        .notUndone(AFTER_POINT_OF_NO_RETURN),
                StepDraft.of(
                                RETIREMENT,
                                "resume-operators",
                                "Let the operators of the old side run again",
                                new ResumeOperators(sourceOperators()),
                                SHORT_STEP_DURATION.multipliedBy(3))
                        .withReason("Only they can remove what they have made: a deletion waits for their finalizers.")
                        .notUndone(AFTER_POINT_OF_NO_RETURN),
                StepDraft.of(
                                RETIREMENT,
                                "clear-" + name,
                                "Wait until nothing is left of " + name,
                                new ClearCluster(name, datacenters),
                                DURATION_PER_POD)
                        .withReason("The volumes were protected at the beginning. Their data is outdated now, and costs"
                                + " money.")
                        .notUndone(AFTER_POINT_OF_NO_RETURN)
                        .withTimeLimit(Duration.ofDays(7)));
    }
}
