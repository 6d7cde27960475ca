package io.convoy.cassandra.verify;

import io.convoy.cassandra.model.TokenRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parsed result of a preview repair.
 *
 * @param inSync whether Cassandra reported no differences
 * @param differingRangesByTable the tables whose replicas differ, each with the differing ranges; the list is empty if
 *     Cassandra did not print all of them
 */
record PreviewReport(boolean inSync, Map<String, List<TokenRange>> different) {

    /**
     * The status text for a preview that never completed because the keyspace's tables kept being created and dropped.
     */
    static final String TABLES_CHANGED = "tables changed during the comparison";

    static final String NOTHING_TO_DO = "nothing to do";

    private static final Pattern TABLE = Pattern.compile("^\\w+\\.(\\w+) - (\\d{1,9}) ranges, .*");
    private static final Pattern RANGE = Pattern.compile("\\((-?\\d{1,20}),(-?\\d{1,20})]");

    PreviewReport {
        different = Map.copyOf(different);
    }

    static PreviewReport of(String words) {
        Map<String, List<TokenRange>> different = new TreeMap<>();
        List<String> lines = words.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            Matcher table = TABLE.matcher(lines.get(i));
            if (table.matches() && !table.group(2).equals("0")) {
                List<TokenRange> listed = i + 1 < lines.size() ? ranges(lines.get(i + 1)) : List.of();
                boolean complete = listed.size() == Integer.parseInt(table.group(2));
                different.put(table.group(1), complete ? listed : List.of());
            }
        }
        return new PreviewReport(
                words.contains("Previewed data was in sync") || words.equals(NOTHING_TO_DO), different);
    }

    /**
     * Returns the tables whose rows must be compared, each with its ranges. An empty list means all ranges of the
     * preview.
     *
     * @param tables all tables of the keyspace
     * @param counterTables the counter tables, which a preview always skips
     */
    Map<String, List<TokenRange>> toRead(List<String> tables, List<String> counters) {
        Map<String, List<TokenRange>> read = new TreeMap<>(inSync ? Map.of() : different);
        (inSync || !different.isEmpty() ? counters : tables).forEach(table -> read.put(table, List.of()));
        return read;
    }

    /** Parses the ranges in a line. Cassandra prints only the first thirty. */
    private static List<TokenRange> ranges(String line) {
        List<TokenRange> ranges = new ArrayList<>();
        Matcher range = RANGE.matcher(line);
        while (range.find()) {
            ranges.add(new TokenRange(range.group(1), range.group(2)));
        }
        return ranges;
    }
}
