package io.convoy.cli.steering;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.runs.RunDetail;
import io.convoy.api.runs.RunSummary;
import io.convoy.cli.client.Answers;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.RunFollower;
import io.convoy.cli.output.RunView;
import io.convoy.cli.output.Session;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The picocli mixin that selects the run for a command and provides the {@code --wait} option. */
final class MeantRun {

    static final List<Column> COLUMNS = List.of(
            Column.at("run", "/id"),
            Column.at("cluster", "/cluster"),
            Column.at("state", "/state"),
            Column.at("reason", "/reason"));

    @Parameters(index = "0", paramLabel = "RUN", description = "The name of its cluster, or the run's id.")
    String run;

    @Option(names = "--wait", description = "Follow it until it ends or needs attention.")
    boolean wait;

    RunDetail find(ConvoyClient convoy) {
        return RunView.find(convoy, run);
    }

    /**
     * Asks the server to perform an action on the run, and returns the exit code.
     *
     * @param expectedState the final state for which {@code --wait} exits with 0
     */
    int ask(Session session, String act, String words, String end) {
        ConvoyClient convoy = session.convoy();
        String id = find(convoy).summary().id();
        JsonNode answer = convoy.post("/runs/" + id + "/" + act, Map.of());
        return told(session, answer, words, end);
    }

    /** Prints the message or, with {@code --wait}, follows the run until it stops. Returns the exit code. */
    int told(Session session, JsonNode answer, String words, String end) {
        RunSummary summary = Answers.read(answer, RunSummary.class);
        String cluster = summary.cluster();
        if (!wait) {
            session.show(
                    answer, COLUMNS, List.of(cluster + " " + words + "; ./convoy watch " + cluster + " follows it"));
            return 0;
        }
        return follow(session, summary, end);
    }

    int follow(Session session, RunSummary summary, String end) {
        return RunFollower.follow(session, summary.id()).equals(end) ? 0 : 1;
    }
}
