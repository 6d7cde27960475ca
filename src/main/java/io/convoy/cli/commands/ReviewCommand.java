package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.ClusterOverview;
import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.Launcher;
import io.convoy.cli.output.PlanSynopsis;
import io.convoy.web.api.plans.ClientsBody;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code review} command, which shows an overview of a cluster followed by its latest change plan. */
@Command(
        name = "review",
        description = "Show a cluster's latest change plan with its rollback, as Markdown.",
        footer = {"", "Exit code 2 if the plan is blocked: the first line says why, and what to do."},
        mixinStandardHelpOptions = true)
final class ReviewCommand implements Callable<Integer> {

    private static final int EXIT_BLOCKED = 2;

    @Parameters(paramLabel = "CLUSTER")
    String cluster;

    @Mixin
    CommandSession session;

    @Override
    public Integer call() {
        ConvoyClient client = session.client();
        String path = "/clusters/" + UrlText.encode(cluster) + "/plans/latest";
        JsonNode plan = client.get(path);
        List<String> blockers = PlanSynopsis.of(plan).describeBlockers();
        session.printMessages(blockers);
        session.printMessages(ClusterOverview.fetchLines(client, cluster));
        session.printMessages(
                describeClients(client.get("/clusters/" + UrlText.encode(cluster) + "/clients", ClientsBody.class)));
        // The document has its own commands in code spans.
        String markdown = client.getAs(path, "text/markdown").replace(" `convoy ", " `" + Launcher.name() + " ");
        session.printResult(plan, List.of(), List.of("", markdown));
        return blockers.isEmpty() ? 0 : EXIT_BLOCKED;
    }

    private static List<String> describeClients(ClientsBody body) {
        if (!body.known()) {
            return List.of("Clients  unknown: Convoy cannot ask this cluster");
        }
        return body.clients().isEmpty()
                ? List.of("Clients  none is connected now")
                : body.clients().stream().map(client -> "Client   " + client).toList();
    }
}
