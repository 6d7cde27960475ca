package io.convoy.api.identity;

import io.convoy.base.Actor;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.identity.tokens.TokenHolder;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.GeneralStep;
import io.convoy.plan.model.PlannedStep;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether token holders exist who can make the decisions that a cluster's migration needs.
 *
 * @param holders all holders of a valid token
 * @param clusterScopes the tenant, environment and wave of the cluster
 * @param requiresTwoPeople whether the four-eyes rule applies to the cluster
 */
record EligiblePeople(List<TokenHolder> all, FleetLocation place, boolean takesTwo) {

    /** Returns a message if no token holder can approve a plan by this author, or empty if one can. */
    Optional<String> objectionToApproval(Actor maker) {
        return objection(
                "approve its plan",
                Permission.PLAN_APPROVE,
                "reviewer",
                Optional.of(maker).filter(one -> takesTwo));
    }

    /**
     * Returns a message for the first step of the plan that no token holder can answer, or empty if all steps can be
     * answered.
     */
    Optional<String> objectionToRun(ChangePlan plan, Actor approver) {
        return plan.steps().stream()
                .filter(step -> step.apply().waitsForOperator())
                .flatMap(step -> objection(
                        "answer its step " + step.id() + " (" + step.title() + ")",
                        Permission.GATE_ANSWER,
                        "operator",
                        Optional.of(approver).filter(one -> takesTwo && isPointOfNoReturn(step)))
                        .stream())
                .findFirst();
    }

    private static boolean isPointOfNoReturn(PlannedStep step) {
        return step.apply() instanceof GeneralStep.PointOfNoReturn;
    }

    /**
     * Returns a message if no token holder has the permission for an action.
     *
     * @param excludedActor the person who made the first decision and may not make the second
     */
    private Optional<String> objection(String what, Permission permission, String role, Optional<Actor> first) {
        boolean somebody = all.stream()
                .filter(one -> one.grants().allows(permission, place))
                .map(one -> one.actor().person())
                .anyMatch(person ->
                        first.filter(one -> one.person().equals(person)).isEmpty());
        return somebody
                ? Optional.empty()
                : Optional.of("Nobody can " + what + ": "
                        + first.map(one -> "that takes a second person besides " + one.person())
                                .orElse("no token allows " + permission + " here")
                        + ". Create one: ./convoy token create NAME --role " + role);
    }
}
