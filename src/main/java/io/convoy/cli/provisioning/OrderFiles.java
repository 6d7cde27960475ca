package io.convoy.cli.provisioning;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Writes orders into a directory, in the layout that {@code docs/reference/node-settings.md} describes. An order specifies one
 * node to be provisioned, including its configuration files. Each node's folder holds the files of the plan step that
 * starts the node. The files of any other step go into a subfolder named after that step.
 */
final class OrderFiles {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /**
     * The fields that the API adds to an order (the specification of a node to provision). They are removed, so that
     * {@code order.json} is exactly what Convoy would send to an external tool that creates the node.
     */
    private static final List<String> PLAN_FIELDS = List.of("planRevision", "blocked", "step", "action");

    private static final Pattern FILE_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");
    private static final Pattern JINJA_DELIMITER = Pattern.compile("\\{[{%#]");

    private OrderFiles() {}

    /**
     * Writes the specification and configuration files of each node to be provisioned, and variables for Ansible and
     * OpenTofu. Returns their paths. Existing files with the same names are replaced.
     */
    static List<Path> write(JsonNode orders, Path directory) throws IOException {
        Map<Path, String> files = new LinkedHashMap<>();
        ObjectNode groups = JSON.objectNode();
        ObjectNode nodes = JSON.objectNode();
        for (JsonNode item : orders) {
            ObjectNode order = item.<ObjectNode>deepCopy().remove(PLAN_FIELDS);
            String node = order.path("node").asText();
            Path folder = resolveSafely(directory, node);
            if (item.path("action").asText().equals("start")) {
                nodes.set(node, order);
                groups.withObjectProperty(order.path("software").asText().replace('-', '_'))
                        .withObjectProperty("hosts")
                        .set(node, hostVariables(order));
            } else {
                folder = resolveSafely(folder, item.path("step").asText());
            }
            for (Map.Entry<String, JsonNode> file : order.path("files").properties()) {
                files.put(resolveSafely(folder, file.getKey()), file.getValue().asText());
            }
            files.put(folder.resolve("order.json"), toPrettyJson(order));
        }
        files.put(directory.resolve("ansible-inventory.json"), toPrettyJson(groups));
        files.put(
                directory.resolve("convoy.auto.tfvars.json"),
                toPrettyJson(JSON.objectNode().set("nodes", nodes)));
        for (Map.Entry<Path, String> file : files.entrySet()) {
            Files.createDirectories(file.getKey().toAbsolutePath().getParent());
            Files.writeString(file.getKey(), file.getValue());
        }
        return List.copyOf(files.keySet());
    }

    private static ObjectNode hostVariables(JsonNode order) {
        ObjectNode variables = JSON.objectNode();
        if (order.path("address").isTextual()) {
            variables.set("ansible_host", order.path("address"));
        }
        return variables.set("convoy_order", protectFromTemplating(order));
    }

    /**
     * Marks strings that contain Jinja delimiters as unsafe, because Ansible would otherwise evaluate them as
     * templates.
     */
    private static JsonNode protectFromTemplating(JsonNode value) {
        if (value.isObject()) {
            ObjectNode copy = JSON.objectNode();
            value.properties().forEach(entry -> copy.set(entry.getKey(), protectFromTemplating(entry.getValue())));
            return copy;
        }
        if (value.isArray()) {
            ArrayNode copy = JSON.arrayNode();
            value.forEach(element -> copy.add(protectFromTemplating(element)));
            return copy;
        }
        return JINJA_DELIMITER.matcher(value.asText()).find()
                ? JSON.objectNode().set("__ansible_unsafe", value)
                : value;
    }

    /**
     * Resolves a plain file name within a folder. The name comes from the server, so it must not be able to point
     * outside the folder.
     */
    private static Path resolveSafely(Path folder, String name) throws IOException {
        if (!FILE_NAME.matcher(name).matches()) {
            throw new IOException("'" + name + "' is not a plain file name");
        }
        return folder.resolve(name);
    }

    private static String toPrettyJson(JsonNode value) {
        return value.toPrettyString() + "\n";
    }
}
