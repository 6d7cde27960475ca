package io.convoy.api.inventory;

import io.convoy.base.Refusal;
import io.convoy.inventory.file.NearestWord;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The states by which lists are filtered; a word that is none would find nothing and say so of nobody. */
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

    /** Those of runs themselves. */
    public static List<String> ofRuns() {
        return KNOWN.subList(1, KNOWN.size());
    }

    /** In any case; absent where nobody asks for one. */
    public static @Nullable String parse(@Nullable String given) {
        if (given == null) {
            return null;
        }
        String state = given.toUpperCase(Locale.ROOT);
        if (!KNOWN.contains(state)) {
            String near = NearestWord.to(state, KNOWN)
                    .map(word -> "did you mean " + word + "?")
                    .orElse("write one of " + String.join(", ", KNOWN));
            throw Refusal.invalidAt("", "'" + given + "' is not a state: " + near);
        }
        return state;
    }
}
