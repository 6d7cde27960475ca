package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.plans.PlanBody;
import io.convoy.base.DurationText;
import io.convoy.cli.client.Answers;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.MeantClusters;
import io.convoy.cli.output.MeantClusters.Outcome;
import io.convoy.cli.output.PlanFiles;
import io.convoy.cli.output.PlanOutline;
import io.convoy.cli.output.Session;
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

    private static final int BLOCKED = 2;

    static final List<Column> STEPS = List.of(
            Column.at("step", "/id"),
            Column.at("phase", "/phase"),
            Column.at("what", "/title"),
            Column.by(
                    "expected",
                    step -> DurationText.format(
                            Duration.parse(step.path("expected").asText("PT0S")))),
            Column.by("undo", step -> step.path("undo").has("step") ? "yes" : "–"),
            Column.at("why", "/why").onlyWide());

    private static final List<Column> PLANS = List.of(
            Column.at("cluster", "/cluster"),
            Column.at("revision", "/revision"),
            Column.at("digest", "/digest"),
            Column.by("blocked", made -> PlanOutline.of(made).describeBlockers().isEmpty() ? "" : "blocked"));

    @Mixin
    MeantClusters clusters;

    @Option(
            names = "--directory",
            description = "Where to write the plan (default: ${DEFAULT-VALUE}).",
            defaultValue = "changeplans")
    Path directory;

    @Mixin
    Session session;

    @Override
    public Integer call() {
        List<String> names = clusters.names(session);
        return names.size() == 1 && clusters.isNamed()
                ? one(names.get(0))
                : MeantClusters.each(session, names, PLANS, this::oneOfMany);
    }

    private int one(String cluster) {
        JsonNode revision = made(cluster);
        PlanOutline plan = PlanOutline.of(revision);
        List<String> blockers = plan.describeBlockers();
        session.say(blockers);
        session.list(revision.at("/plan/steps"), STEPS);
        // The table is longer than a screen, so blockers are printed twice: scripts read the first line, and users the
        // last ones.
        session.say(plan.describeWarnings());
        session.say(blockers);
        return blockers.isEmpty() ? 0 : BLOCKED;
    }

    private Outcome oneOfMany(String cluster) {
        JsonNode revision = made(cluster);
        PlanOutline plan = PlanOutline.of(revision);
        List<String> blockers = plan.describeBlockers();
        String summary =
                cluster + ": revision " + Answers.read(revision, PlanBody.class).revision() + ", "
                        + plan.describeLength() + (blockers.isEmpty() ? "" : "; " + blockers.get(0));
        return new Outcome(blockers.isEmpty() ? 0 : BLOCKED, revision, List.of(summary));
    }

    private JsonNode made(String cluster) {
        ConvoyClient convoy = session.convoy();
        JsonNode revision = convoy.post("/clusters/" + UrlText.of(cluster) + "/plans", Map.of());
        write(convoy, cluster, PlanOutline.of(revision).fleet());
        return revision;
    }

    private void write(ConvoyClient convoy, String cluster, String fleet) {
        try {
            PlanFiles.write(convoy, cluster, fleet, directory)
                    .forEach(file -> session.err().println("Written: " + file));
        } catch (IOException e) {
            throw new UncheckedIOException("The plan of " + cluster + " cannot be written to " + directory, e);
        }
    }
}
