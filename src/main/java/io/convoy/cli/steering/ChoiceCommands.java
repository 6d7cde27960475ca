package io.convoy.cli.steering;

import io.convoy.api.runs.RunSummary;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.RunView;
import io.convoy.cli.output.Session;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code skip} and {@code retry} commands. Each method is a top-level command. */
@Command(name = "choice")
final class ChoiceCommands {

    @Command(
            name = "skip",
            description = "Skip a cluster in the program; retry includes it again.",
            mixinStandardHelpOptions = true)
    static int skip(
            @Parameters(paramLabel = "CLUSTER") String cluster,
            @Option(names = "--reason", description = "The reason.", defaultValue = "no reason given") String reason,
            @Mixin Session session) {
        session.convoy().post("/clusters/" + UrlText.of(cluster) + "/skip", Map.of("reason", reason));
        session.did(cluster, "skipped", cluster + " is skipped; ./convoy retry " + cluster + " includes it again");
        return 0;
    }

    @Command(
            name = "retry",
            description = {
                "Try again: the step of a run that needs attention, or a cluster that was skipped or rolled back."
            },
            mixinStandardHelpOptions = true)
    static int retry(@Mixin MeantRun run, @Mixin Session session) {
        ConvoyClient convoy = session.convoy();
        Optional<RunSummary> latest = RunView.findLatest(convoy, run.run);
        if (RunView.isId(run.run) || latest.map(RunSummary::state).equals(Optional.of("NEEDS_ATTENTION"))) {
            return run.ask(session, "retry", "tries its step again", "SUCCEEDED");
        }
        convoy.post("/clusters/" + UrlText.of(run.run) + "/retry", Map.of());
        if (run.wait) {
            return run.follow(session, RunView.awaitNextRun(convoy, run.run, latest), "SUCCEEDED");
        }
        session.did(
                run.run,
                "retried",
                run.run + " starts again as soon as its wave allows it; ./convoy explain " + run.run
                        + " shows what it waits for");
        return 0;
    }
}
