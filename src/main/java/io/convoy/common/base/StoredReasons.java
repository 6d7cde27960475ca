package io.convoy.common.base;

import java.util.regex.Pattern;

/**
 * Hides other clusters in text that was stored without an audience: the steps, boards and logs of earlier releases, and the
 * reasons in run states, audit entries and aftercare, which those releases also read.
 */
public final class StoredReasons {

    public static final String REDACTED = "It waits for its turn in the schedule of the migration team";

    /** Matches the descriptions of a reached limit, and of a hold on more than one cluster. */
    private static final Pattern OTHER_CLUSTERS_PATTERN =
            Pattern.compile("Held \\((?!cluster:)|is reached \\(\\d+ used, \\d+ wanted\\)");

    private StoredReasons() {}

    public static String redact(String text) {
        return revealsOtherClusters(text) ? REDACTED : text;
    }

    public static boolean revealsOtherClusters(String text) {
        return OTHER_CLUSTERS_PATTERN.matcher(text).find();
    }
}
