package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.convoy.cli.client.ApiResponses;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.MultipartForm;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.ImportReport;
import io.convoy.cli.output.LineDifference;
import io.convoy.cli.output.PlanDifferenceFormatter;
import io.convoy.cli.output.PlanGroupFormatter;
import io.convoy.program.rules.document.ProgramFile;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.scheduling.service.ProgramVersions;
import io.convoy.web.api.inventory.ImportBody;
import io.convoy.web.api.plans.PlanDifferenceBody;
import io.convoy.web.api.plans.ReviewGroupDetail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code diff} command, which compares two revisions of a cluster's plan, two versions of the program (the fleet's
 * migration schedule), or a local file with the server's current state.
 */
@Command(
        name = "diff",
        description =
                "Compare revisions of a plan, alike plans, versions of the program, or an inventory file with the inventory.",
        footer = {"", "Exit code 2 if there are differences."},
        mixinStandardHelpOptions = true)
final class DiffCommand {

    private static final int EXIT_DIFFERENT = 2;
    private static final String YAML = "application/yaml";
    private static final List<Column> LINE_COLUMNS = List.of(Column.fromPointer("line", ""));

    @Command(
            name = "plan",
            description = "Show what changed in a revision of a cluster's plan.",
            mixinStandardHelpOptions = true)
    int diffPlan(
            @Parameters(paramLabel = "CLUSTER") String cluster,
            @Option(names = "--revision", description = "(default: ${DEFAULT-VALUE})", defaultValue = "latest")
                    String revision,
            @Option(names = "--against", description = "The revision to compare with (default: the one before).")
                    @Nullable
                    String against,
            @Mixin CommandSession session) {
        JsonNode difference = session.client()
                .get("/clusters/" + UrlText.encode(cluster) + "/plans/" + UrlText.encode(revision) + "/diff"
                        + (against == null ? "" : "?against=" + UrlText.encode(against)));
        return showDifferences(
                session,
                difference,
                PlanDifferenceFormatter.formatLines(ApiResponses.read(difference, PlanDifferenceBody.class)));
    }

    @Command(
            name = "group",
            description =
                    "Show a group's common plan, and one row for each cluster. convoy get groups lists the groups.",
            mixinStandardHelpOptions = true)
    int diffGroup(
            @Parameters(paramLabel = "GROUP") String id,
            @Option(names = "--wave", description = "Only the plans of this wave.", defaultValue = "") String wave,
            @Option(
                            names = "--reference",
                            paramLabel = "CLUSTER",
                            description = "The plan to compare with.",
                            defaultValue = "")
                    String reference,
            @Mixin CommandSession session) {
        JsonNode response = session.client()
                .get("/reviews/groups/" + UrlText.encode(id) + "?wave=" + UrlText.encode(wave) + "&reference="
                        + UrlText.encode(reference));
        ReviewGroupDetail group = ApiResponses.read(response, ReviewGroupDetail.class);
        session.printResult(response, List.of(), PlanGroupFormatter.formatLines(group));
        return group.differences().isEmpty() ? 0 : EXIT_DIFFERENT;
    }

    @Command(
            name = "program",
            description = {
                "Show differences between two versions of the program, or between the program and a file.",
                "Without arguments: what changed in the newest version. convoy get versions lists them."
            },
            mixinStandardHelpOptions = true)
    int diffProgram(
            @Parameters(index = "0", arity = "0..1", paramLabel = "VERSION|FILE") @Nullable String one,
            @Parameters(index = "1", arity = "0..1", paramLabel = "VERSION") @Nullable String other,
            @Mixin CommandSession session)
            throws IOException {
        ConvoyClient client = session.client();
        ProgramFile current =
                ProgramSerializer.parseDownload(client.get("/program").toString());
        List<String> currentLines = splitLines(ProgramSerializer.toYaml(current.program()));
        if (one != null && !isVersion(one)) {
            String fileYaml =
                    ProgramSerializer.toYaml(ProgramSerializer.parseFile(Files.readString(requireReadable(one)))
                            .applyTo(current));
            return showDifferences(session, LineDifference.diff(currentLines, splitLines(fileYaml)));
        }
        List<String> earlierLines = fetchVersionLines(client, one == null ? findPreviousVersion(client) : one);
        return showDifferences(
                session,
                LineDifference.diff(earlierLines, other == null ? currentLines : fetchVersionLines(client, other)));
    }

    @Command(
            name = "inventory",
            description = "Show what importing a file would change.",
            mixinStandardHelpOptions = true)
    int diffInventory(@Parameters(paramLabel = "FILE") String file, @Mixin CommandSession session) throws IOException {
        JsonNode result = session.client()
                .postForm("/inventory/imports?dryRun=true", MultipartForm.of(List.of(Path.of(file)), Optional.empty()));
        ImportReport.show(session, result);
        ImportBody changes = ApiResponses.read(result, ImportBody.class);
        boolean unchanged = changes.added().isEmpty()
                && changes.changed().isEmpty()
                && changes.missing().isEmpty();
        return unchanged ? 0 : EXIT_DIFFERENT;
    }

    private static int showDifferences(CommandSession session, JsonNode difference, List<String> lines) {
        session.printResult(difference, List.of(), lines.isEmpty() ? List.of("No differences") : lines);
        return lines.isEmpty() ? 0 : EXIT_DIFFERENT;
    }

    private static int showDifferences(CommandSession session, List<String> lines) {
        ArrayNode difference = JsonNodeFactory.instance.arrayNode();
        lines.forEach(difference::add);
        if (session.isHumanReadable()) {
            session.printMessages(lines.isEmpty() ? List.of("No differences") : lines);
        } else {
            session.printList(difference, LINE_COLUMNS);
        }
        return lines.isEmpty() ? 0 : EXIT_DIFFERENT;
    }

    private static boolean isVersion(String text) {
        return text.matches("\\d{1,9}");
    }

    private static String findPreviousVersion(ConvoyClient client) {
        List<ProgramVersions.Version> versions =
                client.getItems("/program/versions?limit=2", ProgramVersions.Version.class);
        if (versions.size() < 2) {
            throw new IllegalStateException("The program has no earlier version to compare with");
        }
        return Long.toString(versions.get(1).version());
    }

    private static List<String> fetchVersionLines(ConvoyClient client, String number) {
        return splitLines(client.getAs("/program/versions/" + number, YAML));
    }

    private static List<String> splitLines(String text) {
        return text.lines().toList();
    }

    private static Path requireReadable(String file) {
        Path path = Path.of(file);
        if (!Files.isReadable(path)) {
            throw new IllegalStateException("There is no readable file " + file);
        }
        return path;
    }
}
