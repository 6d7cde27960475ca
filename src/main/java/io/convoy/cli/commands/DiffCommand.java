package io.convoy.cli.commands;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.convoy.api.inventory.ImportBody;
import io.convoy.api.plans.PlanDifferenceBody;
import io.convoy.cli.client.Answers;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.FormFiles;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.ImportReport;
import io.convoy.cli.output.LineDifference;
import io.convoy.cli.output.PlanDifferenceWords;
import io.convoy.cli.output.Session;
import io.convoy.program.form.ProgramSerializer;
import io.convoy.wave.people.ProgramVersions;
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
 * The {@code diff} command, which compares plan revisions, program versions, or a file with the server's current state.
 */
@Command(
        name = "diff",
        description = "Compare revisions of a plan, versions of the program, or an inventory file with the inventory.",
        footer = {"", "Exit code 2 if there are differences."},
        mixinStandardHelpOptions = true)
final class DiffCommand {

    private static final int DIFFERENT = 2;
    private static final String YAML = "application/yaml";
    private static final List<Column> LINES = List.of(Column.at("line", ""));

    @Command(
            name = "plan",
            description = "Show what changed in a revision of a cluster's plan.",
            mixinStandardHelpOptions = true)
    int plan(
            @Parameters(paramLabel = "CLUSTER") String cluster,
            @Option(names = "--revision", description = "(default: ${DEFAULT-VALUE})", defaultValue = "latest")
                    String revision,
            @Option(names = "--against", description = "The revision to compare with (default: the one before).")
                    @Nullable
                    String against,
            @Mixin Session session) {
        JsonNode difference = session.convoy()
                .get("/clusters/" + UrlText.of(cluster) + "/plans/" + UrlText.of(revision) + "/diff"
                        + (against == null ? "" : "?against=" + UrlText.of(against)));
        return told(session, difference, PlanDifferenceWords.of(Answers.read(difference, PlanDifferenceBody.class)));
    }

    @Command(
            name = "program",
            description = {
                "Show differences between two versions of the program, or between the program and a file.",
                "Without arguments: what changed in the newest version. ./convoy get versions lists them."
            },
            mixinStandardHelpOptions = true)
    int program(
            @Parameters(index = "0", arity = "0..1", paramLabel = "VERSION|FILE") @Nullable String one,
            @Parameters(index = "1", arity = "0..1", paramLabel = "VERSION") @Nullable String other,
            @Mixin Session session)
            throws IOException {
        ConvoyClient convoy = session.convoy();
        List<String> present = lines(convoy.getAs("/program", YAML));
        if (one != null && !isVersion(one)) {
            String asked = ProgramSerializer.toYaml(ProgramSerializer.parse(Files.readString(readable(one))));
            return told(session, LineDifference.of(present, lines(asked)));
        }
        List<String> before = version(convoy, one == null ? previous(convoy) : one);
        return told(session, LineDifference.of(before, other == null ? present : version(convoy, other)));
    }

    @Command(
            name = "inventory",
            description = "Show what importing a file would change.",
            mixinStandardHelpOptions = true)
    int inventory(@Parameters(paramLabel = "FILE") String file, @Mixin Session session) throws IOException {
        JsonNode result = session.convoy()
                .postForm("/inventory/imports?dryRun=true", FormFiles.of(List.of(Path.of(file)), Optional.empty()));
        ImportReport.show(session, result);
        ImportBody changes = Answers.read(result, ImportBody.class);
        boolean alike = changes.added().isEmpty()
                && changes.changed().isEmpty()
                && changes.missing().isEmpty();
        return alike ? 0 : DIFFERENT;
    }

    private static int told(Session session, JsonNode difference, List<String> lines) {
        session.show(difference, List.of(), lines.isEmpty() ? List.of("No differences") : lines);
        return lines.isEmpty() ? 0 : DIFFERENT;
    }

    private static int told(Session session, List<String> lines) {
        ArrayNode difference = JsonNodeFactory.instance.arrayNode();
        lines.forEach(difference::add);
        if (session.isForPeople()) {
            session.say(lines.isEmpty() ? List.of("No differences") : lines);
        } else {
            session.list(difference, LINES);
        }
        return lines.isEmpty() ? 0 : DIFFERENT;
    }

    private static boolean isVersion(String text) {
        return text.matches("\\d{1,9}");
    }

    private static String previous(ConvoyClient convoy) {
        List<ProgramVersions.Version> versions =
                convoy.getItems("/program/versions?limit=2", ProgramVersions.Version.class);
        if (versions.size() < 2) {
            throw new IllegalStateException("The program has no earlier version to compare with");
        }
        return Long.toString(versions.get(1).version());
    }

    private static List<String> version(ConvoyClient convoy, String number) {
        return lines(convoy.getAs("/program/versions/" + number, YAML));
    }

    private static List<String> lines(String text) {
        return text.lines().toList();
    }

    private static Path readable(String file) {
        Path path = Path.of(file);
        if (!Files.isReadable(path)) {
            throw new IllegalStateException("There is no readable file " + file);
        }
        return path;
    }
}
