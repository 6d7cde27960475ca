package io.convoy.api.identity;

import io.convoy.api.http.CallerIdentity;
import io.convoy.api.http.MissingPermissionException;
import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.StepId;
import io.convoy.execution.run.Run;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.tokens.TokenOwners;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Environment;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.plan.model.GeneralStep;
import io.convoy.plan.review.Approval;
import io.convoy.plan.review.PlanRevision;
import io.convoy.plan.review.PlanService;
import io.convoy.wave.admission.WaveService;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Enforces the four-eyes rule in the configured environments. The author of a plan may not approve it. The plan's
 * approver may not start the cluster's migration, confirm the point of no return (after which there is no rollback), or
 * override a step.
 */
@ApplicationScoped
public class FourEyesPolicy {

    private final Set<Environment> environments;
    private final InventoryStore inventory;
    private final PlanService plans;
    private final WaveService waves;
    private final TokenOwners tokenOwners;
    private final CallerIdentity caller;

    FourEyesPolicy(
            FourEyesConfig config,
            InventoryStore inventory,
            PlanService plans,
            WaveService waves,
            TokenOwners tokenOwners,
            CallerIdentity caller) {
        this.environments = config.environments().orElse(Set.of()).stream()
                .map(Environment::parse)
                .collect(Collectors.toUnmodifiableSet());
        this.inventory = inventory;
        this.plans = plans;
        this.waves = waves;
        this.tokenOwners = tokenOwners;
        this.caller = caller;
    }

    /**
     * Rejects the approval if the four-eyes rule applies and the caller created the plan or started the cluster's wave
     * (the group of clusters with which it migrates).
     */
    public void checkApproval(PlanRevision plan) {
        findApprovalObjection(plan.cluster(), plan.createdBy()).ifPresent(objection -> {
            throw new MissingPermissionException(Permission.PLAN_APPROVE, objection);
        });
    }

    /**
     * Returns why the caller may not approve this author's plan for the cluster, or empty if the four-eyes rule allows
     * it.
     */
    public Optional<String> findApprovalObjection(ClusterName cluster, Actor author) {
        if (!requiresTwoPeople(cluster)) {
            return Optional.empty();
        }
        return findObjection(author, "You created this plan: someone else must approve it")
                .or(() -> waves.findWaveStarter(cluster)
                        .flatMap(starter -> findObjection(
                                starter,
                                "You started the wave of " + cluster + ": someone else must approve its plan")));
    }

    /**
     * Rejects starting the migration of these clusters if the caller approved the plan of one of them and the four-eyes
     * rule applies to that cluster.
     */
    public void checkStart(Supplier<List<ClusterName>> clusters) {
        if (environments.isEmpty()) {
            return;
        }
        Map<ClusterName, Approval> approvals = plans.findActiveApprovals();
        for (ClusterName cluster : clusters.get()) {
            Optional.ofNullable(approvals.get(cluster))
                    .filter(approval -> requiresTwoPeople(cluster))
                    .ifPresent(approval -> rejectIfSamePerson(
                            Permission.MOVE_START,
                            approval.by(),
                            "You approved the plan of " + cluster + ": someone else must start it"));
        }
    }

    /**
     * Enforces the four-eyes rule for an operator's answer to a waiting step. The approver of the run's plan may not
     * confirm the point of no return, the step after which there is no rollback.
     */
    public void checkAnswer(Run run, StepId step) {
        if (requiresTwoPeople(run.cluster()) && isPointOfNoReturn(run, step)) {
            rejectIfApprover(run, Permission.GATE_ANSWER, "confirm its point of no return");
        }
    }

    /** Rejects overriding a step, waiving a check or abandoning the run if the caller approved the run's plan. */
    public void checkOverride(Run run) {
        if (requiresTwoPeople(run.cluster())) {
            rejectIfApprover(run, Permission.MOVE_OVERRIDE, "override, waive or abandon");
        }
    }

    /** Returns the approver of the run's plan if {@link #checkAnswer} would reject that person's answer to the step. */
    Optional<Actor> findBarredFromAnswering(Run run, StepId step) {
        return requiresTwoPeople(run.cluster()) && isPointOfNoReturn(run, step) ? findApprover(run) : Optional.empty();
    }

    private Optional<Actor> findApprover(Run run) {
        return plans.listApprovals(run.cluster()).stream()
                .filter(approval -> approval.revision() == run.planRevision())
                .findFirst()
                .map(Approval::by);
    }

    private void rejectIfApprover(Run run, Permission permission, String action) {
        findApprover(run)
                .ifPresent(approver -> rejectIfSamePerson(
                        permission, approver, "You approved this plan: someone else must " + action));
    }

    private boolean isPointOfNoReturn(Run run, StepId step) {
        return plans.requireRevision(run.cluster(), run.planRevision()).plan().steps().stream()
                .anyMatch(
                        planned -> planned.id().equals(step) && planned.apply() instanceof GeneralStep.PointOfNoReturn);
    }

    boolean requiresTwoPeople(ClusterName cluster) {
        return !environments.isEmpty()
                && inventory
                        .find(cluster)
                        .map(Cluster::environment)
                        .filter(environments::contains)
                        .isPresent();
    }

    private void rejectIfSamePerson(Permission permission, Actor earlierActor, String detail) {
        findObjection(earlierActor, detail).ifPresent(objection -> {
            throw new MissingPermissionException(permission, objection);
        });
    }

    /** Returns the objection if one person may be behind both the earlier actor and the caller. */
    private Optional<String> findObjection(Actor earlierActor, String objection) {
        Actor actor = caller.actor();
        return tokenOwners
                .findCommonPerson(earlierActor, actor)
                .map(person -> earlierActor.person().equalsIgnoreCase(actor.person())
                        ? objection
                        : objection + " (" + earlierActor + " and " + actor + " both count as " + person
                                + ", because a token belongs to the person who created it)");
    }
}
