package io.convoy.inventory.model;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Converts Cassandra's cluster and datacenter names to Kubernetes resource names and label values, by the same rules as
 * cass-operator.
 */
public final class OperatorNames {

    private static final Pattern DNS_LABEL = Pattern.compile("[a-z]([-a-z0-9]*[a-z0-9])?");
    private static final Pattern LABEL_VALUE = Pattern.compile("([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]");

    private OperatorNames() {}

    /**
     * Returns the prefix that cass-operator gives to the names of a cluster's Kubernetes resources. The name is
     * converted to lower case, underscores become hyphens, and only the substrings that are DNS labels beginning with a
     * letter are kept.
     */
    public static String toResourceName(String name) {
        return joinMatches(DNS_LABEL, name.toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    public static String toLabelValue(String name) {
        return joinMatches(LABEL_VALUE, name.replace(" ", ""));
    }

    private static String joinMatches(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(java.util.regex.MatchResult::group)
                .collect(Collectors.joining());
    }
}
