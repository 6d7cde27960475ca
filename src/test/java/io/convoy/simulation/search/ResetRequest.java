package io.convoy.simulation.search;

import java.util.regex.Pattern;

/** A message of Convoy that may ask the operator to reset temporary settings. */
public record ResetRequest(String message) {

    /** Returns whether it asks to reset this kind of setting, such as {@code guardrails}, on a node or topic. */
    public boolean covers(String settings, String place) {
        return message.contains(settings)
                && Pattern.compile(
                                "Check all nodes and topics for [^.]*%1$s|Reset the %1$s of ([\\w.-]+( [\\w.-]+)?, )*%2$s[, ]"
                                        .formatted(settings, Pattern.quote(place)))
                        .matcher(message)
                        .find();
    }
}
