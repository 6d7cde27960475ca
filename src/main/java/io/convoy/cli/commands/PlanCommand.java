package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.plans.PlanBody;
import io.convoy.base.DurationText;
import io.convoy.cli.client.ApiResponses;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.ClusterSelectionOptions;
import io.convoy.cli.output.ClusterSelectionOptions.ClusterResult;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.PlanFiles;
import io.convoy.cli.output.PlanOutline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code plan} command, which asks the server to create change plans and writes them to files for review. */
@Command(
        name = "plan",
        description = "Create the change plan of each cluster; writes DIR/FLEET/CLUSTER.yaml and .md.",
        footer = {"", "Exit code 2 if a plan is blocked: the first line says why, and what to do."},
        mixinStandardHelpOptions = true)
final class PlanCommand implements Callable<Integer> {

    private static final int EXIT_BLOCKED = 2;

    static final List<Column> STEP_COLUMNS = List.of(
            Column.fromPointer("step", "/id"),
            Column.fromPointer("phase", "/phase"),
            Column.fromPointer("what", "/title"),
            Column.computed(
                    "expected",
                    step -> DurationText.format(
                            Duration.parse(step.path("expected").asText("PT0S")))),
            Column.computed("undo", step -> step.path("undo").has("step") ? "yes" : "–"),
            Column.fromPointer("why", "/why").wideOnly());

    private static final List<Column> PLAN_COLUMNS = List.of(
            Column.fromPointer("cluster", "/cluster"),
            Column.fromPointer("revision", "/revision"),
            Column.fromPointer("digest", "/digest"),
            Column.computed(
                    "blocked",
                    revision -> PlanOutline.of(revision).describeBlockers().isEmpty() ? "" : "blocked"));

    @Mixin
    ClusterSelectionOptions clusters;

    @Option(
            names = "--directory",
            description = "Where to write the plan (default: ${DEFAULT-VALUE}).",
            defaultValue = "changeplans")
    Path directory;

    @Mixin
    CommandSession session;

    @Override
    public Integer call() {
        List<String> names = clusters.resolveNames(session);
        return names.size() == 1 && clusters.isExplicit()
                ? planSingleCluster(names.get(0))
                : ClusterSelectionOptions.runForEach(session, names, PLAN_COLUMNS, this::planWithSummary);
    }

    private int planSingleCluster(String cluster) {
        JsonNode revision = createPlan(cluster);
        PlanOutline plan = PlanOutline.of(revision);
        List<String> blockers = plan.describeBlockers();
        session.printMessages(blockers);
        session.printList(revision.at("/plan/steps"), STEP_COLUMNS);
        // Print the plan's blockers again after the table of steps, which is longer than a screen. Scripts read the
        // first line of the output, but users see only the last lines.
        session.printMessages(plan.describeWarnings());
        session.printMessages(blockers);
        return blockers.isEmpty() ? 0 : EXIT_BLOCKED;
    }

    private ClusterResult planWithSummary(String cluster) {
        JsonNode revision = createPlan(cluster);
        PlanOutline plan = PlanOutline.of(revision);
        List<String> blockers = plan.describeBlockers();
        String summary = cluster + ": revision "
                + ApiResponses.read(revision, PlanBody.class).revision() + ", " + plan.describeLength()
                + (blockers.isEmpty() ? "" : "; " + blockers.get(0));
        return new ClusterResult(blockers.isEmpty() ? 0 : EXIT_BLOCKED, revision, List.of(summary));
    }

    private JsonNode createPlan(String cluster) {
        ConvoyClient client = session.client();
        JsonNode revision = client.post("/clusters/" + UrlText.encode(cluster) + "/plans", Map.of());
        writePlanFiles(client, cluster, PlanOutline.of(revision).fleet());
        return revision;
    }

    private void writePlanFiles(ConvoyClient client, String cluster, String fleet) {
        try {
            PlanFiles.writeLatestPlan(client, cluster, fleet, directory)
                    .forEach(file -> session.err().println("Written: " + file));
        } catch (IOException e) {
            throw new UncheckedIOException("The plan of " + cluster + " cannot be written to " + directory, e);
        }
    }
}
