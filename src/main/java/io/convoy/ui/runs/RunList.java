package io.convoy.ui.runs;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.convoy.api.inventory.RunStates;
import io.convoy.execution.run.Run;
import io.convoy.ui.page.Address;
import io.convoy.ui.page.Look;
import java.util.List;
import java.util.Map;

/**
 * One page of the run list.
 *
 * @param all the runs that the user may see, newest first
 * @param state the state by which runs are filtered; empty for all states
 * @param number the one-based page number
 */
record RunList(List<Run> all, String state, int number, Address address) {

    private static final int ROWS = 50;

    /** One row of the run list. */
    record Row(Run run) {
        public Look look() {
            return Look.ofRun(run.state().word());
        }
    }

    /** A link that filters by one state, with the number of runs in that state. */
    record Group(Look look, long runs, String address, boolean chosen) {}

    private List<Run> found() {
        return state.isEmpty()
                ? all
                : all.stream().filter(run -> run.state().word().equals(state)).toList();
    }

    public List<Row> rows() {
        return found().stream()
                .skip((number - 1L) * ROWS)
                .limit(ROWS)
                .map(Row::new)
                .toList();
    }

    public List<Group> groups() {
        Map<String, Long> counts =
                all.stream().collect(groupingBy(run -> run.state().word(), counting()));
        return RunStates.ofRuns().stream()
                .filter(counts::containsKey)
                .map(word -> new Group(
                        Look.ofRun(word),
                        counts.getOrDefault(word, 0L),
                        address.without("page")
                                .with("state", word.equals(state) ? "" : word)
                                .toString(),
                        word.equals(state)))
                .toList();
    }

    /** Returns the URL of the previous page, or an empty string on the first page. */
    public String previous() {
        return number > 1 ? address.with("page", String.valueOf(number - 1)).toString() : "";
    }

    /** Returns the URL of the next page, or an empty string on the last page. */
    public String next() {
        return found().size() > number * ROWS
                ? address.with("page", String.valueOf(number + 1)).toString()
                : "";
    }
}
