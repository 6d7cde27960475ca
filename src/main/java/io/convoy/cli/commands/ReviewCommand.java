package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.plans.ClientsBody;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.ClusterOverview;
import io.convoy.cli.output.PlanOutline;
import io.convoy.cli.output.Session;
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

    private static final int BLOCKED = 2;

    @Parameters(paramLabel = "CLUSTER")
    String cluster;

    @Mixin
    Session session;

    @Override
    public Integer call() {
        ConvoyClient convoy = session.convoy();
        String path = "/clusters/" + UrlText.of(cluster) + "/plans/latest";
        JsonNode plan = convoy.get(path);
        List<String> blockers = PlanOutline.of(plan).describeBlockers();
        session.say(blockers);
        session.say(ClusterOverview.of(convoy, cluster));
        session.say(describeClients(convoy.get("/clusters/" + UrlText.of(cluster) + "/clients", ClientsBody.class)));
        session.show(plan, List.of(), List.of("", convoy.getAs(path, "text/markdown")));
        return blockers.isEmpty() ? 0 : BLOCKED;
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
