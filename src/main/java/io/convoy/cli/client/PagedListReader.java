package io.convoy.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Fetches all pages of a paginated API list and returns their items as one array. */
public final class PagedListReader {

    private static final int PAGE_SIZE = 500;

    private PagedListReader() {}

    public static ArrayNode fetchAll(ConvoyClient client, String path) {
        ArrayNode items = JsonNodeFactory.instance.arrayNode();
        String separator = path.contains("?") ? "&" : "?";
        String cursorParameter = "";
        do {
            JsonNode page = client.get(path + separator + "limit=" + PAGE_SIZE + cursorParameter);
            page.path("items").forEach(items::add);
            JsonNode next = page.path("next");
            cursorParameter =
                    next.isTextual() ? "&after=" + URLEncoder.encode(next.asText(), StandardCharsets.UTF_8) : "";
        } while (!cursorParameter.isEmpty());
        return items;
    }
}
