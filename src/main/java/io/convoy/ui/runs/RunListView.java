package io.convoy.ui.runs;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.convoy.api.inventory.RunStateNames;
import io.convoy.execution.run.Run;
import io.convoy.ui.page.ConsoleUrl;
import io.convoy.ui.page.StateStyle;
import java.util.List;
import java.util.Map;

/**
 * One page of the run list.
 *
 * @param all the runs that the user may see, newest first
 * @param state the state by which runs are filtered; empty for all states
 * @param number the one-based page number
 */
record RunListView(List<Run> all, String state, int number, ConsoleUrl address) {

    private static final int ROWS_PER_PAGE = 50;

    /** One row of the run list. */
    record RunListRow(Run run) {
        public StateStyle style() {
            return StateStyle.ofRun(run.state().word());
        }
    }

    /** A link that filters by one state, with the number of runs in that state. */
    record StateFilter(StateStyle style, long runs, String address, boolean chosen) {}

    private List<Run> matchingRuns() {
        return state.isEmpty()
                ? all
                : all.stream().filter(run -> run.state().word().equals(state)).toList();
    }

    public List<RunListRow> rows() {
        return matchingRuns().stream()
                .skip((number - 1L) * ROWS_PER_PAGE)
                .limit(ROWS_PER_PAGE)
                .map(RunListRow::new)
                .toList();
    }

    public List<StateFilter> groups() {
        Map<String, Long> counts =
                all.stream().collect(groupingBy(run -> run.state().word(), counting()));
        return RunStateNames.listRunStates().stream()
                .filter(counts::containsKey)
                .map(stateName -> new StateFilter(
                        StateStyle.ofRun(stateName),
                        counts.getOrDefault(stateName, 0L),
                        address.withoutParameter("page")
                                .withParameter("state", stateName.equals(state) ? "" : stateName)
                                .toString(),
                        stateName.equals(state)))
                .toList();
    }

    /** Returns the URL of the previous page, or an empty string on the first page. */
    public String previous() {
        return number > 1
                ? address.withParameter("page", String.valueOf(number - 1)).toString()
                : "";
    }

    /** Returns the URL of the next page, or an empty string on the last page. */
    public String next() {
        return matchingRuns().size() > number * ROWS_PER_PAGE
                ? address.withParameter("page", String.valueOf(number + 1)).toString()
                : "";
    }
}
