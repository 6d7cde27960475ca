package io.convoy.cli.control;

import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.Launcher;
import io.convoy.cli.output.RunView;
import io.convoy.web.api.runs.RunSummary;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code skip} and {@code retry} commands. {@code skip} leaves a cluster out of the program (the fleet's migration
 * schedule). {@code retry} repeats the failed step of a run that needs attention, or else schedules a skipped or
 * rolled-back cluster again.
 *
 * <p>Each method is a top-level command.
 */
final class SkipAndRetryCommands {

    @Command(
            name = "skip",
            description = "Skip a cluster in the program; retry includes it again.",
            mixinStandardHelpOptions = true)
    static int skip(
            @Parameters(paramLabel = "CLUSTER") String cluster,
            @Option(names = "--reason", description = "The reason.", defaultValue = "no reason given") String reason,
            @Mixin CommandSession session) {
        session.client().post("/clusters/" + UrlText.encode(cluster) + "/skip", Map.of("reason", reason));
        session.printActionResult(
                cluster,
                "skipped",
                cluster + " is skipped; " + Launcher.name() + " retry " + cluster + " includes it again");
        return 0;
    }

    @Command(
            name = "retry",
            description = {
                "Try again: the step of a run that needs attention, or a cluster that was skipped or rolled back."
            },
            mixinStandardHelpOptions = true)
    static int retry(@Mixin RunSelectionOptions selection, @Mixin CommandSession session) {
        ConvoyClient client = session.client();
        Optional<RunSummary> latest = RunView.findLatest(client, selection.run);
        if (RunView.isRunId(selection.run)
                || latest.map(RunSummary::state)
                        .filter(Set.of("NEEDS_ATTENTION", "WAITING", "RUNNING", "ROLLING_BACK")::contains)
                        .isPresent()) {
            return selection.requestAction(session, "retry", "tries its step again", "SUCCEEDED");
        }
        client.post("/clusters/" + UrlText.encode(selection.run) + "/retry", Map.of());
        if (selection.wait) {
            return selection.followRun(session, RunView.awaitNextRun(client, selection.run, latest), "SUCCEEDED");
        }
        session.printActionResult(
                selection.run,
                "retried",
                selection.run + " starts again as soon as its wave allows it; " + Launcher.name() + " explain "
                        + selection.run + " shows what it waits for");
        return 0;
    }
}
