package io.convoy.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ApiResponses;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.Sleeper;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.web.api.runs.RunDetail;
import java.time.Duration;
import java.util.List;

/** Displays a run's progress until the run ends, is paused or needs attention. */
public final class RunFollower {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private RunFollower() {}

    /**
     * Displays the run's progress until it ends, is paused or needs attention, and returns its last state.
     * Machine-readable output formats show only that last state.
     */
    public static String follow(CommandSession session, String runId) {
        ConvoyClient client = session.client();
        ProgressBoard board = new ProgressBoard(session.out());
        while (true) {
            JsonNode response = client.get("/runs/" + runId);
            RunDetail run = ApiResponses.read(response, RunDetail.class);
            if (session.isHumanReadable()) {
                board.show(List.of(run));
            }
            if (RunView.isStopped(run)
                    || run.conditions().stream()
                            .anyMatch(condition -> Condition.isOverdue(condition.code(), condition.effect()))) {
                board.finish();
                session.printResult(response, Listing.RUNS.columns(), List.of(RunView.describeState(run.summary())));
                return run.summary().state();
            }
            Sleeper.sleep(POLL_INTERVAL);
        }
    }
}
