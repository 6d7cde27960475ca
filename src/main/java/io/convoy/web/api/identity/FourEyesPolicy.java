package io.convoy.web.api.identity;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.StepId;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.tokens.TokenOwners;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.store.Amendment;
import io.convoy.migration.execution.store.AmendmentStore;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.review.Approval;
import io.convoy.migration.plan.review.FourEyesScope;
import io.convoy.migration.plan.review.PlanRevision;
import io.convoy.migration.plan.review.PlanService;
import io.convoy.program.scheduling.admission.WaveService;
import io.convoy.web.api.http.CallerIdentity;
import io.convoy.web.api.http.MissingPermissionException;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Enforces the four-eyes rule on the caller's decisions, where {@link FourEyesScope} says that it applies. The author of
 * a plan may not approve it. The plan's approver may not start the cluster's migration, confirm the point of no return
 * (after which there is no rollback), or override a step.
 */
@ApplicationScoped
public class FourEyesPolicy {

    private final FourEyesScope scope;
    private final PlanService plans;
    private final WaveService waves;
    private final TokenOwners tokenOwners;
    private final CallerIdentity caller;
    private final AmendmentStore amendments;

    FourEyesPolicy(
            FourEyesScope scope,
            PlanService plans,
            WaveService waves,
            TokenOwners tokenOwners,
            CallerIdentity caller,
            AmendmentStore amendments) {
        this.scope = scope;
        this.plans = plans;
        this.waves = waves;
        this.tokenOwners = tokenOwners;
        this.caller = caller;
        this.amendments = amendments;
    }

    /**
     * Rejects the approval if the four-eyes rule applies and the caller created the plan, edited its target or started the cluster's wave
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
        if (!scope.includes(cluster)) {
            return Optional.empty();
        }
        return findObjection(author, "You created this plan: someone else must approve it")
                .or(() -> plans.listTargetEditors(cluster).stream()
                        .flatMap(editor -> findObjection(
                                editor,
                                "You edited the target of " + cluster
                                        + ", directly or through a rule: someone else must approve its plan")
                                .stream())
                        .findFirst())
                .or(() -> waves.findWaveStarter(cluster)
                        .flatMap(starter -> findObjection(
                                starter,
                                "You started the wave of " + cluster + ": someone else must approve its plan")))
                .map(objection -> scope.findUnconfirmedExit(cluster).isEmpty()
                        ? objection
                        : objection + ". The two-person rule of its earlier environment applies until a second person"
                                + " runs convoy approval release " + cluster);
    }

    /**
     * Rejects starting the migration of these clusters if the caller approved the plan of one of them and the four-eyes
     * rule applies to that cluster.
     */
    public void checkStart(Supplier<List<ClusterName>> clusters) {
        Set<ClusterName> included = scope.listClusters();
        Map<ClusterName, Approval> approvals = plans.findActiveApprovals().values().stream()
                .filter(approval -> approval.requiresTwoPeople() || included.contains(approval.cluster()))
                .collect(Collectors.toMap(Approval::cluster, approval -> approval));
        if (approvals.isEmpty()) {
            return;
        }
        for (ClusterName cluster : clusters.get()) {
            Optional.ofNullable(approvals.get(cluster))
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
        rejectIfApprover(listBarredFromAnswering(run, step), Permission.GATE_ANSWER, "confirm its point of no return");
    }

    /** Rejects overriding a step, waiving a check or abandoning the run if the caller approved the run's plan. */
    public void checkOverride(Run run) {
        rejectIfApprover(listBarredApprovers(run), Permission.MOVE_OVERRIDE, "override, waive or abandon");
    }

    /** Ends the rule for a cluster that another person has taken out of the configured environments. */
    public void release(ClusterName cluster) {
        scope.release(
                cluster,
                caller.actor(),
                changedBy -> rejectIfSamePerson(
                        Permission.PLAN_APPROVE,
                        changedBy,
                        "You changed the environment of " + cluster
                                + ": someone else must release it from the two-person rule"));
    }

    /** Returns the approvers whose answer to the step {@link #checkAnswer} would reject. */
    List<Actor> listBarredFromAnswering(Run run, StepId step) {
        List<Actor> approvers = listBarredApprovers(run);
        return !approvers.isEmpty() && isPointOfNoReturn(run, step) ? approvers : List.of();
    }

    /**
     * Returns who gave the approval with which the run started, or approved its revision again or an amendment. The list is empty
     * if the rule does not apply to the run.
     */
    private List<Actor> listBarredApprovers(Run run) {
        List<Approval> approvals = new ArrayList<>();
        for (Approval approval : plans.listApprovals(run.cluster())) {
            if (approval.revision() == run.planRevision()) {
                approvals.add(approval);
                if (!approval.at().isAfter(run.createdAt())) {
                    break;
                }
            }
        }
        return approvals.stream().anyMatch(scope::includes)
                ? Stream.concat(
                                approvals.stream().map(Approval::by),
                                amendments.listAmendments(run.id()).stream()
                                        .filter(amendment -> amendment.state() == Amendment.State.APPROVED)
                                        .map(amendment -> amendment
                                                .decision()
                                                .orElseThrow()
                                                .by()))
                        .toList()
                : List.of();
    }

    /** Returns why the caller may not approve the amendment: like a plan, it needs another person than its author and the run's starter. */
    public Optional<String> findApprovalObjection(Run run, Amendment amendment) {
        if (!scope.includes(run.cluster()) && listBarredApprovers(run).isEmpty()) {
            return Optional.empty();
        }
        return amendment.authors().stream()
                .flatMap(author ->
                        findObjection(author, "You asked for this amendment: someone else must approve it").stream())
                .findFirst()
                .or(() -> Stream.concat(Stream.of(run.startedBy()), waves.findWaveStarter(run.cluster()).stream())
                        .flatMap(starter -> findObjection(
                                starter,
                                "You started the move of " + run.cluster()
                                        + ": someone else must approve its amendments")
                                .stream())
                        .findFirst());
    }

    private void rejectIfApprover(List<Actor> approvers, Permission permission, String action) {
        approvers.forEach(approver ->
                rejectIfSamePerson(permission, approver, "You approved this plan: someone else must " + action));
    }

    private boolean isPointOfNoReturn(Run run, StepId step) {
        return plans.requireRevision(run.cluster(), run.planRevision()).plan().steps().stream()
                .anyMatch(
                        planned -> planned.id().equals(step) && planned.apply() instanceof GeneralStep.PointOfNoReturn);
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
                                + ", because a person keeps their earlier names and the tokens that they created)");
    }
}
