package io.convoy.plan.review;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.convoy.base.Digest;
import io.convoy.plan.form.PlanForm;
import io.convoy.plan.model.ChangePlan;
import java.util.function.Supplier;

/** Caches recently parsed plans. A run loads its plan at every step, and parsing a large plan is slow. */
final class ParsedPlans {

    /**
     * The limit on the total length of the cached plans' documents. A parsed plan needs several times as much memory as
     * its document.
     */
    private static final long MOST_CHARACTERS = 16L << 20;

    private final Cache<Digest, Reading> readings = Caffeine.newBuilder()
            .maximumWeight(MOST_CHARACTERS)
            .weigher((Digest digest, Reading reading) -> reading.characters())
            .build();

    private record Reading(ChangePlan plan, int characters) {}

    /**
     * Returns the parsed plan of a document. A document that does not match its digest was tampered with and causes an
     * exception.
     */
    ChangePlan get(Digest digest, Supplier<String> document) {
        return readings.get(digest, asked -> read(asked, document.get())).plan();
    }

    private static Reading read(Digest digest, String document) {
        if (!Digest.of(document).equals(digest)) {
            throw new IllegalStateException(
                    "The stored plan " + digest.brief() + " was altered: its bytes have another digest");
        }
        return new Reading(PlanForm.fromYaml(document), document.length());
    }
}
