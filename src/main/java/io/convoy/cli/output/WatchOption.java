package io.convoy.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.convoy.cli.client.Sleeper;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Prints a list and, if its {@code --watch} option is set, keeps printing the items that change. */
public final class WatchOption {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    @Option(
            names = {"-w", "--watch"},
            description = "Keep showing changed lines until Ctrl-C.")
    boolean watch;

    public void printList(CommandSession session, Supplier<? extends JsonNode> items, List<Column> columns) {
        printList(session, items.get(), items, columns);
    }

    /** Prints {@code initialItems}. With {@code --watch}, it then polls {@code items} and prints those that change. */
    public void printList(
            CommandSession session, JsonNode initialItems, Supplier<? extends JsonNode> items, List<Column> columns) {
        JsonNode previous = initialItems;
        session.printList(previous, columns);
        while (watch) {
            Sleeper.sleep(POLL_INTERVAL);
            JsonNode current = items.get();
            ArrayNode changedItems = findChangedItems(previous, current);
            if (!changedItems.isEmpty()) {
                session.printList(changedItems, columns);
            }
            previous = current;
        }
    }

    static ArrayNode findChangedItems(JsonNode previous, JsonNode current) {
        Set<JsonNode> previousItems = new HashSet<>();
        previous.forEach(previousItems::add);
        ArrayNode changedItems = JsonNodeFactory.instance.arrayNode();
        current.forEach(item -> {
            if (!previousItems.contains(item)) {
                changedItems.add(item);
            }
        });
        return changedItems;
    }
}
