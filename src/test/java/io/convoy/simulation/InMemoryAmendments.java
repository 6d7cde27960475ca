package io.convoy.simulation;

import io.convoy.common.base.Digest;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.store.Amendment;
import io.convoy.migration.execution.store.AmendmentStore;
import io.convoy.migration.plan.model.ChangePlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Stands in for the amendments of the simulated run. */
final class InMemoryAmendments {

    private final List<Amendment> amendments = new ArrayList<>();
    private final Map<Digest, ChangePlan> plans = new HashMap<>();
    private Optional<AmendmentStore.EntryRequest> request = Optional.empty();

    Optional<ChangePlan> findPlan(Run run) {
        return Optional.ofNullable(plans.get(run.planDigest()));
    }

    /** Stores the plan of the next run, which has no amendments yet. */
    void beginRun(Digest digest, ChangePlan plan) {
        amendments.clear();
        request = Optional.empty();
        plans.put(digest, plan);
    }

    void insert(Amendment amendment, ChangePlan plan) {
        amendments.add(amendment);
        plans.put(amendment.proposal().plan(), plan);
    }

    void saveDecision(Amendment amendment) {
        amendments.set(amendment.number() - 1, amendment);
    }

    List<Amendment> listAmendments(RunId run) {
        return List.copyOf(amendments);
    }

    Optional<Amendment> findPending(RunId run) {
        return amendments.stream().filter(Amendment::isPending).findFirst();
    }

    ChangePlan requirePlan(RunId run, Digest digest) {
        return Optional.ofNullable(plans.get(digest))
                .orElseThrow(() -> Refusal.conflict("No amendment has the plan " + digest));
    }

    Optional<AmendmentStore.EntryRequest> findRequest(RunId run) {
        return request;
    }

    void saveRequest(RunId run, AmendmentStore.EntryRequest saved) {
        request = Optional.of(saved);
    }

    void deleteRequest(RunId run, AmendmentStore.EntryRequest deleted) {
        request = request.filter(stored -> !stored.equals(deleted));
    }
}
