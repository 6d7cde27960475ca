package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.plans.ApprovalBody;
import io.convoy.api.plans.PlanBody;
import io.convoy.cli.client.ApiResponses;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.ClusterSelectionOptions;
import io.convoy.cli.output.ClusterSelectionOptions.ClusterResult;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.CommandSession;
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
            Column.fromPointer("cluster", "/cluster"),
            Column.fromPointer("revision", "/revision"),
            Column.fromPointer("digest", "/digest"));

    @Mixin
    ClusterSelectionOptions clusters;

    @Option(
            names = "--digest",
            description = "The digest that you reviewed; without it the latest plan's is shown and used.")
    @Nullable
    String digest;

    @Option(names = "--comment", description = "The reason.", defaultValue = "")
    String comment;

    @Mixin
    CommandSession session;

    @Override
    public Integer call() {
        return ClusterSelectionOptions.runForEach(
                session, clusters.resolveNames(session), COLUMNS, this::approveLatestPlan);
    }

    private ClusterResult approveLatestPlan(String cluster) {
        ConvoyClient client = session.client();
        String latestPlanPath = "/clusters/" + UrlText.encode(cluster) + "/plans/latest";
        String approvedDigest = digest != null
                ? digest
                : client.get(latestPlanPath, PlanBody.class).digest();
        JsonNode approval =
                client.put(latestPlanPath + "/approval", Map.of("digest", approvedDigest, "comment", comment));
        return new ClusterResult(
                0,
                approval,
                List.of("Approved: " + cluster + " revision "
                        + ApiResponses.read(approval, ApprovalBody.class).revision() + ", " + approvedDigest));
    }
}
