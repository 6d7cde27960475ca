package io.convoy.api.inventory;

import io.convoy.base.Refusal;
import io.convoy.inventory.file.NearestWord;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The state names by which lists can be filtered. An unknown name is rejected, because it would silently match nothing.
 */
public final class RunStates {

    private static final List<String> KNOWN = List.of(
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

    private RunStates() {}

    /** Returns the states that a run can have, which are all except NOT_STARTED. */
    public static List<String> ofRuns() {
        return KNOWN.subList(1, KNOWN.size());
    }

    /** Returns the state name in upper case, or null if the text is null. The case of the text is ignored. */
    public static @Nullable String parse(@Nullable String given) {
        if (given == null) {
            return null;
        }
        String state = given.toUpperCase(Locale.ROOT);
        if (!KNOWN.contains(state)) {
            String near = NearestWord.find(state, KNOWN)
                    .map(word -> "did you mean " + word + "?")
                    .orElse("write one of " + String.join(", ", KNOWN));
            throw Refusal.invalidAt("", "'" + given + "' is not a state: " + near);
        }
        return state;
    }
}
