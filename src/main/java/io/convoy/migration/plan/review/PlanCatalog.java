package io.convoy.migration.plan.review;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.convoy.common.base.Digest;
import io.convoy.common.base.Refusal;
import io.convoy.migration.plan.compare.PlanProfile;
import io.convoy.migration.plan.model.ChangePlan;
import jakarta.enterprise.context.ApplicationScoped;

/**
 * Caches the summary figures and the profiles of stored plans. A stored plan never changes, so the results are
 * cached by the plan's digest.
 */
@ApplicationScoped
public class PlanCatalog {

    private static final int MAX_FIGURES = 50_000;
    private static final int MAX_PROFILES = 5_000;

    private final Cache<Digest, PlanFigures> figures =
            Caffeine.newBuilder().maximumSize(MAX_FIGURES).build();
    private final Cache<Digest, PlanProfile> profiles =
            Caffeine.newBuilder().maximumSize(MAX_PROFILES).build();
    private final PlanLedger ledger;

    PlanCatalog(PlanLedger ledger) {
        this.ledger = ledger;
    }

    public PlanFigures figuresOf(PlanHeader header) {
        try {
            return figures.get(header.digest(), digest -> PlanFigures.of(load(header)));
        } catch (Refusal unreadable) {
            return PlanFigures.ofUnreadable(unreadable.detail());
        }
    }

    public PlanProfile profileOf(PlanHeader header) {
        return profiles.get(header.digest(), digest -> PlanProfile.of(load(header)));
    }

    public ChangePlan load(PlanHeader header) {
        return ledger.requireRevision(header.cluster(), header.revision()).plan();
    }
}
