package io.convoy.api.identity;

import io.convoy.api.http.ClusterPlaces;
import io.convoy.base.ClusterName;
import io.convoy.identity.roles.FleetLocation;
import io.convoy.identity.tokens.TokenHolders;
import io.convoy.plan.review.Approval;
import io.convoy.plan.review.PlanService;
import io.convoy.wave.admission.OperatorCoverageCheck;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;

/**
 * Reports, before a cluster starts, an approval or a step that no token holder is able to answer. If the server
 * requires no tokens, every caller can answer everything.
 */
@ApplicationScoped
class PeopleWithTokens implements OperatorCoverageCheck {

    private final TokenHolders holders;
    private final ClusterPlaces places;
    private final FourEyes fourEyes;
    private final PlanService plans;

    PeopleWithTokens(TokenHolders holders, ClusterPlaces places, FourEyes fourEyes, PlanService plans) {
        this.holders = holders;
        this.places = places;
        this.fourEyes = fourEyes;
        this.plans = plans;
    }

    @Override
    public Optional<String> of(ClusterName cluster) {
        return holders.isTokenRequired() ? objection(cluster) : Optional.empty();
    }

    private Optional<String> objection(ClusterName cluster) {
        EligiblePeople people =
                new EligiblePeople(holders.listHolders(), places.of(cluster).orElse(FleetLocation.FLEET), fourEyes.takesTwo(cluster));
        Optional<Approval> approval = plans.findActiveApproval(cluster);
        return approval.isPresent()
                ? people.objectionToRun(
                        plans.requireRevision(cluster, approval.get().revision()).plan(),
                        approval.get().by())
                : plans.findLatest(cluster).flatMap(plan -> people.objectionToApproval(plan.createdBy()));
    }
}
