package io.convoy.cli.control;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ApiResponses;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.RunView;
import io.convoy.common.base.DurationText;
import io.convoy.migration.execution.runner.RunTuner;
import io.convoy.web.api.runs.RunSummary;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code tune} command, which shows or changes the throttle and the longest freeze of a run. */
@Command(
        name = "tune",
        description = "Show or change the copy rate and longest freeze of a move.",
        mixinStandardHelpOptions = true)
final class TuneCommand implements Runnable {

    private static final List<Column> COLUMNS = List.of(
            Column.fromPointer("throttle", "/throttle"),
            Column.fromPointer("source", "/source"),
            Column.fromPointer("planned", "/planned"));

    @Parameters(paramLabel = "RUN", description = "The name of its cluster, or the run's id.")
    String run;

    @Option(names = "--throttle", paramLabel = "SIZE", description = "The rate per second and node, such as 50MiB.")
    @Nullable
    String throttle;

    @Option(
            names = "--longest-freeze",
            paramLabel = "DURATION",
            description = "How long a job may wait for a schema permit, such as 30m.")
    @Nullable
    String longestFreeze;

    @Option(names = "--reset", description = "Return to the rate of the open window, or else of the plan.")
    boolean resets;

    @Option(names = "--reason", defaultValue = "", description = "The reason for the change, for the audit record.")
    String reason;

    @Mixin
    CommandSession session;

    @Override
    public void run() {
        if (resets && throttle != null) {
            throw session.usageError("Give either --throttle or --reset");
        }
        ConvoyClient client = session.client();
        RunSummary summary = RunView.find(client, run).summary();
        String path = "/runs/" + summary.id() + "/tuning";
        if (resets) {
            client.delete(path);
        }
        Map<String, String> request = new HashMap<>(Map.of("reason", reason));
        Optional.ofNullable(throttle).ifPresent(rate -> request.put("throttle", rate));
        Optional.ofNullable(longestFreeze).ifPresent(time -> request.put("longestFreeze", time));
        JsonNode response = (throttle == null && longestFreeze == null) ? client.get(path) : client.put(path, request);
        RunTuner.RunThrottle tuning = ApiResponses.read(response, RunTuner.RunThrottle.class);
        boolean isStopped = List.of("PAUSED", "NEEDS_ATTENTION").contains(summary.state());
        session.printResult(
                response,
                COLUMNS,
                List.of("Throttle of " + summary.cluster() + ": "
                        + tuning.describe()
                        + tuning.longestFreeze()
                                .map(time -> ". Longest freeze: " + DurationText.format(time))
                                .orElse("")
                        + (isStopped ? ". The run is stopped, and applies it when it continues" : "")));
    }
}
