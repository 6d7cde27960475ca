package io.convoy.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.StreamSupport;

/**
 * Generates fuzzed requests for the operations of an OpenAPI document. Some parameters and bodies are valid, so that
 * requests get past validation, and the others come from {@link FuzzStrings}.
 */
final class HostileCalls {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final JsonNode document;
    private final Map<String, List<String>> right;
    private final Map<String, String> documents;

    /**
     * Creates a generator for the operations in an OpenAPI document.
     *
     * @param validValues valid values by parameter or key name
     * @param validBodies valid request bodies by path prefix
     */
    HostileCalls(JsonNode document, Map<String, List<String>> right, Map<String, String> documents) {
        this.document = document;
        this.right = right;
        this.documents = documents;
    }

    /** One operation to which requests are sent. */
    record Target(String verb, String path, JsonNode operation) {
        @Override
        public String toString() {
            return verb + " " + path;
        }
    }

    List<Target> targets() {
        List<Target> targets = new ArrayList<>();
        for (Map.Entry<String, JsonNode> path : document.path("paths").properties()) {
            for (Map.Entry<String, JsonNode> operation : path.getValue().properties()) {
                if (operation.getValue().has("responses")) {
                    targets.add(new Target(
                            operation.getKey().toUpperCase(Locale.ROOT), path.getKey(), operation.getValue()));
                }
            }
        }
        return targets;
    }

    /** Returns a raw HTTP request. The same seed gives the same request. */
    byte[] request(Target target, String authorization, long seed) {
        return new Call(new Random(seed)).bytes(target, authorization);
    }

    private final class Call {

        private final Random random;
        private final HostileTexts texts;

        Call(Random random) {
            this.random = random;
            this.texts = new HostileTexts(random);
        }

        byte[] bytes(Target target, String authorization) {
            String path = target.path();
            List<String> query = new ArrayList<>();
            List<String> form = new ArrayList<>();
            List<String> headers = new ArrayList<>(List.of("Host: 127.0.0.1", "Connection: close", authorization));
            for (JsonNode parameter : target.operation().path("parameters")) {
                String name = parameter.path("name").asText();
                switch (parameter.path("in").asText()) {
                    case "path" -> path = path.replace("{" + name + "}", encoded(value(name)));
                    case "header" -> headers.add(name + ": " + line(value(name)));
                    case "form" -> form.add(name + "=" + encoded(value(name)));
                    default -> query.add(name + "=" + encoded(value(name)));
                }
            }
            query.removeIf(one -> random.nextInt(3) > 0);
            if (random.nextInt(20) == 0) {
                query.add(encoded(texts.next()) + "=1");
            }
            headers.addAll(oddHeaders());
            if (!form.isEmpty()) {
                form.removeIf(one -> random.nextInt(10) == 0);
                byte[] body = String.join("&", form).getBytes(StandardCharsets.UTF_8);
                headers.addAll(List.of("Content-Type: " + ConsoleOperations.FORM, "Content-Length: " + body.length));
                return joined(target.verb() + " " + path, headers, body);
            }
            return bytes(target, path + (query.isEmpty() ? "" : "?" + String.join("&", query)), headers);
        }

        private byte[] bytes(Target target, String uri, List<String> headers) {
            JsonNode content = target.operation().path("requestBody").path("content");
            if (content.isEmpty()) {
                return joined(target.verb() + " " + uri, headers, new byte[0]);
            }
            String type = content.fieldNames().next();
            byte[] body = body(target.path(), content.path(type).path("schema")).getBytes(StandardCharsets.UTF_8);
            headers.add("Content-Type: " + (type.equals("*/*") ? "application/yaml" : type));
            headers.add("Content-Length: " + body.length);
            return joined(target.verb() + " " + uri, headers, body);
        }

        private static byte[] joined(String what, List<String> headers, byte[] body) {
            String head = what + " HTTP/1.1\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            bytes.writeBytes(head.getBytes(StandardCharsets.UTF_8));
            bytes.writeBytes(body);
            return bytes.toByteArray();
        }

        private String value(String name) {
            List<String> sensible = right.getOrDefault(name, List.of());
            return sensible.isEmpty() || random.nextInt(3) == 0
                    ? texts.next()
                    : sensible.get(random.nextInt(sensible.size()));
        }

        private List<String> oddHeaders() {
            List<String> known = List.of(
                    "Accept",
                    "If-Match",
                    "If-None-Match",
                    "Last-Event-ID",
                    "Origin",
                    "Range",
                    "Cookie",
                    "Accept-Encoding",
                    "X-HTTP-Method-Override",
                    "X-Forwarded-For",
                    "Accept-Language");
            return random.nextInt(3) > 0
                    ? List.of()
                    : List.of(known.get(random.nextInt(known.size())) + ": " + line(texts.next()));
        }

        private String body(String path, JsonNode schema) {
            String sensible = documents.entrySet().stream()
                    .filter(entry -> path.startsWith(entry.getKey()))
                    .max(Comparator.comparing(entry -> entry.getKey().length()))
                    .map(Map.Entry::getValue)
                    .orElseGet(() -> json("", schema, 0).toString());
            return texts.mangled(sensible);
        }

        private JsonNode json(String name, JsonNode given, int depth) {
            JsonNode schema = resolved(given);
            if (random.nextInt(15) == 0 || depth > 5) {
                return JSON.nullNode();
            }
            if (schema.has("properties")) {
                ObjectNode object = JSON.objectNode();
                schema.path("properties")
                        .properties()
                        .forEach(
                                field -> object.set(field.getKey(), json(field.getKey(), field.getValue(), depth + 1)));
                return object;
            }
            String type = schema.path("type").toString();
            if (type.contains("array")) {
                return JSON.arrayNode().add(json(name, schema.path("items"), depth + 1));
            }
            return type.contains("integer") && random.nextBoolean()
                    ? JSON.numberNode(random.nextLong())
                    : JSON.textNode(value(name));
        }

        /** Resolves a schema reference. An optional value is declared as {@code anyOf} a reference and null. */
        private JsonNode resolved(JsonNode schema) {
            JsonNode one = StreamSupport.stream(schema.path("anyOf").spliterator(), false)
                    .filter(choice -> choice.has("$ref"))
                    .findFirst()
                    .orElse(schema);
            String reference = one.path("$ref").asText();
            return reference.isEmpty() ? one : document.at(reference.substring(1));
        }

        private static String encoded(String text) {
            return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
        }

        /** Removes control characters, because a line break would end the header. */
        private static String line(String text) {
            return text.replaceAll("[\\x00-\\x1f\\x7f]", "");
        }
    }
}
