package io.convoy.cli.aftercare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.Column;
import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.Launcher;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code aftercare} command, which shows what remains to be done for moved clusters, and acts on one item. */
@Command(
        name = "aftercare",
        description = "Show what remains after a move, or start, confirm or waive one item.",
        mixinStandardHelpOptions = true)
public final class AftercareCommand implements Callable<Integer> {

    private static final List<Column> CLUSTER_COLUMNS = List.of(
            Column.fromPointer("cluster", "/cluster"),
            Column.computed("moved", cluster -> cluster.path("movedAt").asText().replaceFirst("T.*", "")),
            Column.computed("state", cluster -> cluster.path("closed").asBoolean() ? "closed" : "open"),
            Column.computed("remaining", AftercareCommand::listRemaining));

    @Parameters(
            index = "0",
            paramLabel = "CLUSTER",
            arity = "0..1",
            description = "Without it, all moved clusters are listed.")
    @Nullable
    String cluster;

    @Parameters(
            index = "1",
            paramLabel = "ITEM",
            arity = "0..1",
            description = "An item of the cluster, such as backup.")
    @Nullable
    String item;

    @Option(
            names = {"-l", "--select"},
            paramLabel = "SELECTOR",
            description = "Start or confirm ITEM in these clusters, instead of CLUSTER.")
    @Nullable
    String select;

    @Option(names = "--start", description = "Start, resume or repeat the item's check.")
    boolean starts;

    @Option(names = "--pause", description = "Pause the item's check.")
    boolean pauses;

    @Option(names = "--confirm", paramLabel = "EVIDENCE", description = "Mark the item as done.")
    @Nullable
    String evidence;

    @Option(names = "--waive", paramLabel = "REASON", description = "Waive the item.")
    @Nullable
    String reason;

    @Option(names = "--reopen", description = "Reopen an item that is done or waived.")
    boolean reopens;

    @Option(names = "--owner", description = "Change the item's owner.")
    @Nullable
    String owner;

    @Option(names = "--due", paramLabel = "DAY", description = "Change the item's due date.")
    @Nullable
    String due;

    @Option(names = "--wait", description = "Wait for the check's result, and exit with 1 unless the item is done.")
    boolean waits;

    @Mixin
    CommandSession session;

    @Override
    public Integer call() throws InterruptedException {
        long actions = Stream.of(
                        starts, pauses, reopens, evidence != null, reason != null, owner != null || due != null)
                .filter(Boolean::booleanValue)
                .count();
        if (actions > 1) {
            throw session.usageError(
                    "Give only one of --start, --pause, --confirm, --waive, --reopen and --owner or --due");
        }
        if (select != null) {
            return actOnSelection(select);
        }
        if (cluster != null && item != null) {
            AftercareClient client = new AftercareClient(session, cluster, item);
            return client.report(act(client), waits);
        }
        if (actions > 0 || waits) {
            throw session.usageError("Name the cluster and the item, as in: convoy aftercare orders backup --start");
        }
        if (cluster == null) {
            session.printList(readAllClusters(), CLUSTER_COLUMNS);
        } else {
            printCluster(session.client().get(AftercareClient.pathOf(cluster)));
        }
        return 0;
    }

    private int actOnSelection(String selector) {
        // With a selector, the only parameter is the item.
        String id = cluster;
        if (id == null || item != null || waits || (!starts && evidence == null)) {
            throw session.usageError(
                    "With --select, give only the item and --start or --confirm, as in: convoy aftercare -l wave=pilots backup --start");
        }
        JsonNode results = session.client()
                .post(
                        "/aftercare/" + UrlText.encode(id) + (starts ? "/start" : "/confirm"),
                        evidence == null
                                ? Map.of("select", selector)
                                : Map.of("select", selector, "evidence", evidence))
                .path("items");
        if (results.isEmpty()) {
            throw new IllegalStateException(
                    "'" + selector + "' selects no cluster of yours in which the item " + id + " is open");
        }
        session.printList(
                results,
                Stream.of("cluster", "state", "refusal")
                        .map(name -> Column.fromPointer(name, "/" + name))
                        .toList());
        return results.findValues("refusal").stream().anyMatch(JsonNode::isTextual) ? 1 : 0;
    }

    private JsonNode act(AftercareClient client) {
        if (starts || pauses || reopens) {
            return client.post(starts ? "start" : pauses ? "pause" : "reopen", Map.of());
        }
        if (evidence != null) {
            return client.post("confirm", Map.of("evidence", evidence));
        }
        if (reason != null) {
            return client.post("waive", Map.of("reason", reason));
        }
        Map<String, String> assignment = new HashMap<>();
        Optional.ofNullable(owner).ifPresent(value -> assignment.put("owner", value));
        Optional.ofNullable(due).ifPresent(value -> assignment.put("due", value));
        return assignment.isEmpty() ? client.read() : client.assign(assignment);
    }

    private JsonNode readAllClusters() {
        ArrayNode clusters = JsonNodeFactory.instance.arrayNode();
        String after = "";
        do {
            JsonNode page = session.client().get("/aftercare?limit=1000&after=" + UrlText.encode(after));
            page.path("items").forEach(clusters::add);
            after = page.path("next").asText("");
        } while (!after.isEmpty());
        return clusters;
    }

    private void printCluster(JsonNode aftercare) {
        session.printList(session.isJsonOrYaml() ? aftercare : aftercare.path("items"), AftercareClient.ITEM_COLUMNS);
        session.printMessages(List.of(
                "",
                aftercare.path("closed").asBoolean()
                        ? cluster + " is closed: every item is done or waived."
                        : cluster + " is open. " + Launcher.name() + " aftercare " + cluster
                                + " ITEM shows an item's instructions and evidence."));
    }

    private static String listRemaining(JsonNode cluster) {
        return StreamSupport.stream(cluster.path("items").spliterator(), false)
                .filter(item -> !item.hasNonNull("decidedBy"))
                .map(item -> {
                    String notes = Stream.of(
                                    item.path("state").asText().toLowerCase(Locale.ROOT),
                                    AftercareClient.formatPercent(item),
                                    item.path("overdue").asBoolean() ? "overdue" : "")
                            .filter(note -> !note.isEmpty() && !note.equals("open"))
                            .collect(Collectors.joining(", "));
                    return item.path("id").asText() + (notes.isEmpty() ? "" : " (" + notes + ")");
                })
                .collect(Collectors.joining(", "));
    }
}
