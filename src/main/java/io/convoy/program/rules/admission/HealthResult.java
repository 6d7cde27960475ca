package io.convoy.program.rules.admission;

import java.util.Optional;
import java.util.Set;

/**
 * One evaluation of a health check. A series is identified by its labels.
 *
 * @param problem why the evaluation failed; empty if it passed
 * @param series all series that the query returned
 */
public record HealthResult(Optional<String> problem, Set<String> series, Set<String> failedSeries) {

    public static HealthResult withoutData(String problem) {
        return new HealthResult(Optional.of(problem), Set.of(), Set.of());
    }
}
