package io.convoy.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.convoy.cli.client.Patience;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/**
 * The {@code --watch} option. It prints a list once and, if the option is set, keeps printing the items that change.
 */
public final class Watching {

    private static final Duration EVERY = Duration.ofSeconds(2);

    @Option(
            names = {"-w", "--watch"},
            description = "Keep showing changed lines until Ctrl-C.")
    boolean watch;

    public void list(Session session, Supplier<? extends JsonNode> items, List<Column> columns) {
        JsonNode shown = items.get();
        session.list(shown, columns);
        while (watch) {
            Patience.pause(EVERY);
            JsonNode now = items.get();
            ArrayNode news = changed(shown, now);
            if (!news.isEmpty()) {
                session.list(news, columns);
            }
            shown = now;
        }
    }

    static ArrayNode changed(JsonNode before, JsonNode now) {
        Set<JsonNode> known = new HashSet<>();
        before.forEach(known::add);
        ArrayNode news = JsonNodeFactory.instance.arrayNode();
        now.forEach(item -> {
            if (!known.contains(item)) {
                news.add(item);
            }
        });
        return news;
    }
}
