package io.convoy.cli.export;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.CommandSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code export} command, whose subcommands manage the exports of the audit record and the run logs. */
@Command(
        name = "export",
        description = "Ship the audit record and the run logs to a bucket, a topic or a directory.",
        mixinStandardHelpOptions = true,
        subcommands = {
            ExportCommand.ListCommand.class,
            ExportCommand.StoresCommand.class,
            ExportCommand.CheckCommand.class,
            ExportCommand.AddCommand.class,
            ExportCommand.RemoveCommand.class,
            VerifyExportCommand.class
        })
public final class ExportCommand {

    private static final List<Column> COLUMNS = List.of(
            Column.fromPointer("id", "/id"),
            Column.computed("tenant", export -> export.path("tenant").asText("(whole fleet)")),
            Column.fromPointer("store", "/store"),
            Column.fromPointer("location", "/location"),
            Column.fromPointer("segments", "/segments"),
            Column.computed(
                    "lag",
                    export -> export.path("lagSeconds").asText() + " s"
                            + (export.path("stuck").asBoolean() ? ", stuck" : "")),
            Column.fromPointer("problem", "/problem"),
            Column.fromPointer("complete through", "/completeThrough").wideOnly());

    @Command(
            name = "list",
            description = "List the exports. With -o json each has its public key and its last seal.",
            mixinStandardHelpOptions = true)
    static final class ListCommand implements Runnable {

        @Mixin
        CommandSession session;

        @Override
        public void run() {
            session.printList(session.client().get("/exports").path("items"), COLUMNS);
        }
    }

    @Command(
            name = "stores",
            description = "List the stores to which you can export, and what they allow.",
            mixinStandardHelpOptions = true)
    static final class StoresCommand implements Runnable {

        @Mixin
        CommandSession session;

        @Override
        public void run() {
            session.printList(
                    session.client().get("/exports/stores").path("items"),
                    List.of(
                            Column.fromPointer("name", "/name"),
                            Column.fromPointer("type", "/type"),
                            Column.computed("locations", store -> joinTexts(store.path("locations"))),
                            Column.computed("roles", store -> joinTexts(store.path("roles")))));
        }

        private static String joinTexts(JsonNode texts) {
            return texts.valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
        }
    }

    @Command(
            name = "check",
            description = {
                "Test a destination from the server, and print the least-privilege policy. Exits with 1 if it does not work.",
                "Without arguments it tests every export."
            },
            mixinStandardHelpOptions = true)
    static final class CheckCommand implements Callable<Integer> {

        @Parameters(paramLabel = "ID", arity = "0..1", description = "An existing export, instead of the options.")
        @Nullable
        String id;

        @Mixin
        DestinationOptions destination;

        @Mixin
        CommandSession session;

        @Override
        public Integer call() {
            if (id != null && !destination.isEmpty()) {
                throw session.usageError("Name an existing export or a destination, not both");
            }
            if (id == null && destination.isEmpty()) {
                return checkAll();
            }
            JsonNode check = id == null
                    ? session.client().post("/exports/check", destination.toBody(session))
                    : checkExisting(id);
            session.printResult(
                    check,
                    List.of(Column.fromPointer("ok", "/ok"), Column.fromPointer("problem", "/problem")),
                    describe(check));
            return check.path("ok").asBoolean() ? 0 : 1;
        }

        private int checkAll() {
            JsonNode exports = session.client().get("/exports").path("items");
            if (exports.isEmpty()) {
                throw session.usageError(
                        "There is no export yet: name --store, --location, and either --tenant or --fleet");
            }
            ArrayNode checks = JsonNodeFactory.instance.arrayNode();
            List<String> lines = new ArrayList<>();
            for (JsonNode export : exports) {
                String exportId = export.path("id").asText();
                JsonNode check = checkExisting(exportId);
                checks.addObject().put("id", exportId).setAll((ObjectNode) check);
                lines.add(exportId + ":");
                lines.addAll(describe(check));
            }
            session.printResult(checks, List.of(), lines);
            return checks.valueStream().allMatch(check -> check.path("ok").asBoolean()) ? 0 : 1;
        }

        private JsonNode checkExisting(String exportId) {
            return session.client().post("/exports/" + UrlText.encode(exportId) + "/check", Map.of());
        }

        private static List<String> describe(JsonNode check) {
            List<String> lines = new ArrayList<>();
            check.path("passed").forEach(passed -> lines.add("ok       " + passed.asText()));
            check.path("warnings").forEach(warning -> lines.add("warning  " + warning.asText()));
            if (!check.path("ok").asBoolean()) {
                lines.add("FAILED   " + check.path("problem").asText());
            }
            check.path("permissions")
                    .forEach(permission -> lines.addAll(List.of(
                            "",
                            permission.path("title").asText() + ":",
                            permission.path("text").asText())));
            return lines;
        }
    }

    @Command(
            name = "add",
            description = "Export a tenant's records from the first entry on, for all its present and future clusters.",
            mixinStandardHelpOptions = true)
    static final class AddCommand implements Runnable {

        @Mixin
        DestinationOptions destination;

        @Mixin
        CommandSession session;

        @Override
        public void run() {
            Map<String, Object> body = destination.toBody(session);
            JsonNode export = session.client().post("/exports", body);
            session.printResult(
                    export,
                    COLUMNS,
                    List.of(
                            "Export " + export.path("id").asText()
                                    + " is active. Keep its public key apart from the destination:",
                            export.path("publicKey").asText()));
        }
    }

    @Command(
            name = "remove",
            description = "Stop an export. The destination keeps what it has.",
            mixinStandardHelpOptions = true)
    static final class RemoveCommand implements Runnable {

        @Parameters(paramLabel = "ID", description = "The export.")
        String id;

        @Mixin
        CommandSession session;

        @Override
        public void run() {
            session.client().delete("/exports/" + UrlText.encode(id));
            session.printActionResult(id, "removed", "Export " + id + " is removed");
        }
    }
}
