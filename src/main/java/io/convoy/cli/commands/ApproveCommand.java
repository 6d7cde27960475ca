package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.plans.ApprovalBody;
import io.convoy.api.plans.PlanBody;
import io.convoy.cli.client.Answers;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.MeantClusters;
import io.convoy.cli.output.MeantClusters.Outcome;
import io.convoy.cli.output.Session;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code approve} command, which approves the latest change plan of each cluster by its digest. */
@Command(
        name = "approve",
        description = "Approve the latest change plan of each cluster by its digest.",
        mixinStandardHelpOptions = true)
final class ApproveCommand implements Callable<Integer> {

    private static final List<Column> COLUMNS = List.of(
            Column.at("cluster", "/cluster"), Column.at("revision", "/revision"), Column.at("digest", "/digest"));

    @Mixin
    MeantClusters clusters;

    @Option(
            names = "--digest",
            description = "The digest that you reviewed; without it the latest plan's is shown and used.")
    @Nullable
    String digest;

    @Option(names = "--comment", description = "The reason.", defaultValue = "")
    String comment;

    @Mixin
    Session session;

    @Override
    public Integer call() {
        return MeantClusters.each(session, clusters.names(session), COLUMNS, this::approve);
    }

    private Outcome approve(String cluster) {
        ConvoyClient convoy = session.convoy();
        String latest = "/clusters/" + UrlText.of(cluster) + "/plans/latest";
        String approved =
                digest != null ? digest : convoy.get(latest, PlanBody.class).digest();
        JsonNode answer = convoy.put(latest + "/approval", Map.of("digest", approved, "comment", comment));
        return new Outcome(
                0,
                answer,
                List.of("Approved: " + cluster + " revision "
                        + Answers.read(answer, ApprovalBody.class).revision() + ", " + approved));
    }
}
