package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.Answers;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.ExplanationWords;
import io.convoy.cli.output.Session;
import io.convoy.wave.people.Explanation;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code explain} command, which shows why a cluster's migration is or is not progressing. */
@Command(
        name = "explain",
        description = "Show why a cluster is or is not moving, and when that is expected to change.",
        mixinStandardHelpOptions = true)
final class ExplainCommand implements Callable<Integer> {

    private static final List<Column> COLUMNS = List.of(
            Column.at("cluster", "/cluster"),
            Column.at("moving", "/moving"),
            Column.at("kept by", "/keptBy"),
            Column.at("reason", "/reason"));

    @Parameters(paramLabel = "CLUSTER")
    String cluster;

    @Mixin
    Session session;

    @Override
    public Integer call() {
        JsonNode why = session.convoy().get("/clusters/" + UrlText.of(cluster) + "/explain");
        session.show(why, COLUMNS, ExplanationWords.of(Answers.read(why, Explanation.class)));
        return 0;
    }
}
