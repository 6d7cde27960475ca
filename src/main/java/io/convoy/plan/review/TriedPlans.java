package io.convoy.plan.review;

import io.convoy.audit.Unreadable;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Remembers which stored plans were parsed successfully. Plans never change, so each needs to be checked only once. */
final class TriedPlans {

    private static final int AT_ONCE = 20;

    private final Set<Long> readable = new HashSet<>();

    /** Returns the next batch of ids that are not yet known to be readable. */
    synchronized List<Long> next(List<Long> ids) {
        return ids.stream().filter(id -> !readable.contains(id)).limit(AT_ONCE).toList();
    }

    /** Marks all rows except the unreadable ones as readable, and returns {@code unreadable} unchanged. */
    synchronized List<Unreadable> those(List<PlanRow> rows, List<Unreadable> unreadable) {
        Set<String> names = new HashSet<>();
        unreadable.forEach(one -> names.add(one.name()));
        rows.stream()
                .filter(row -> !names.contains(row.cluster + "/" + row.revision))
                .forEach(row -> readable.add(row.id));
        return unreadable;
    }
}
