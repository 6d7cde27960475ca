package io.convoy.api.inventory;

import io.convoy.base.NearestWord;
import io.convoy.base.Refusal;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The state names by which lists can be filtered. An unknown name is rejected, because it would silently match nothing.
 */
public final class RunStateNames {

    private static final List<String> ALL_NAMES = List.of(
            ClusterProgress.NOT_STARTED,
            "PENDING",
            "RUNNING",
            "WAITING",
            "PAUSED",
            "ROLLING_BACK",
            "NEEDS_ATTENTION",
            "SUCCEEDED",
            "ROLLED_BACK",
            "ABANDONED");

    private RunStateNames() {}

    /** Returns the states that a run can have, which are all except NOT_STARTED. */
    public static List<String> listRunStates() {
        return ALL_NAMES.subList(1, ALL_NAMES.size());
    }

    /** Returns the state name in upper case, or null if the text is null. The case of the text is ignored. */
    public static @Nullable String parse(@Nullable String text) {
        if (text == null) {
            return null;
        }
        String state = text.toUpperCase(Locale.ROOT);
        if (!ALL_NAMES.contains(state)) {
            String hint = NearestWord.find(state, ALL_NAMES)
                    .map(suggestion -> "did you mean " + suggestion + "?")
                    .orElse("write one of " + String.join(", ", ALL_NAMES));
            throw Refusal.invalidAt("", "'" + text + "' is not a state: " + hint);
        }
        return state;
    }
}
