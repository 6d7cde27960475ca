package io.convoy.identity.scim;

import com.fasterxml.jackson.databind.JsonNode;
import com.unboundid.scim2.common.exceptions.ScimException;
import com.unboundid.scim2.common.filters.Filter;
import com.unboundid.scim2.common.filters.FilterType;
import com.unboundid.scim2.common.utils.FilterEvaluator;
import java.util.Optional;

/** Parses and evaluates SCIM filters. String comparisons ignore case. */
final class ScimFilters {

    /** Limiting a filter's length also limits its nesting depth, which matters because evaluation is recursive. */
    private static final int MAX_LENGTH = 4096;

    private ScimFilters() {}

    static Filter parse(String text) {
        try {
            return Filter.fromString(requireBounded(text, "invalidFilter"));
        } catch (ScimException e) {
            throw ScimRefusal.badRequest("invalidFilter", "The filter cannot be read: " + e.getMessage());
        }
    }

    static String requireBounded(String text, String scimType) {
        if (text.length() > MAX_LENGTH) {
            throw ScimRefusal.badRequest(scimType, "A filter or path may have at most " + MAX_LENGTH + " characters");
        }
        return text;
    }

    static boolean matches(Filter filter, JsonNode value) {
        try {
            return FilterEvaluator.evaluate(filter, value);
        } catch (ScimException e) {
            throw ScimRefusal.badRequest("invalidFilter", "The filter cannot be applied: " + e.getMessage());
        }
    }

    /**
     * Returns the value that the filter requires a top-level attribute to equal, if any. The caller can then use a
     * database index instead of scanning all entries.
     */
    static Optional<String> findRequiredValue(Filter filter, String attribute) {
        if (filter.getFilterType() == FilterType.AND) {
            return filter.getCombinedFilters().stream()
                    .flatMap(part -> findRequiredValue(part, attribute).stream())
                    .findFirst();
        }
        boolean isRequired = filter.getFilterType() == FilterType.EQUAL
                && filter.getAttributePath().toString().equalsIgnoreCase(attribute)
                && filter.getComparisonValue().isTextual();
        return isRequired ? Optional.of(filter.getComparisonValue().asText()) : Optional.empty();
    }
}
