package io.convoy.inventory.tools;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Expands Ansible's host ranges, such as {@code kafka[01:12].example}, {@code db-[a:f]} and {@code node[1:9:2]}. */
final class HostRange {

    static final int MOST = 10_000;

    private static final Pattern RANGE =
            Pattern.compile("([^\\[\\]]*)\\[(\\d{1,9}|[a-zA-Z]):(\\d{1,9}|[a-zA-Z])(?::(\\d{1,4}))?](.*)");

    private HostRange() {}

    /**
     * Returns the hosts in order. Expansion stops one host past {@value #MAX_HOSTS}, so that the caller can detect an
     * oversized range.
     */
    static List<String> of(String pattern) {
        List<String> hosts = new ArrayList<>();
        expand("", pattern, hosts);
        return hosts;
    }

    private static void expand(String before, String rest, List<String> hosts) {
        Matcher range = RANGE.matcher(rest);
        if (hosts.size() > MOST || !range.matches()) {
            hosts.add(before + rest);
            return;
        }
        boolean letters = Character.isLetter(range.group(2).charAt(0));
        int from = letters ? range.group(2).charAt(0) : Integer.parseInt(range.group(2));
        int to = letters
                ? range.group(3).charAt(0)
                : Integer.parseInt(range.group(3).replaceAll("\\D", "0"));
        int step = range.group(4) == null ? 1 : Math.max(1, Integer.parseInt(range.group(4)));
        for (int i = from; i <= to && hosts.size() <= MOST; i += step) {
            String number = letters
                    ? String.valueOf((char) i)
                    : String.format("%0" + range.group(2).length() + "d", i);
            expand(before + range.group(1) + number, range.group(5), hosts);
        }
    }
}
