package io.convoy.migration.plan.compare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Pairs the racks, names and addresses of two plans' nodes, by their positions in the steps that add and retire them. */
final class NodeNames {
    private static final List<String> FIELDS = List.of("rack", "address", "name");

    /** A simulated step has its nodes only in its description. */
    private static final Pattern DESCRIBED_NODE = Pattern.compile("`([^` ]+) ([\\d.]+)[ `]");

    private NodeNames() {}

    static void forEachPair(JsonNode reference, JsonNode other, BiConsumer<String, String> action) {
        for (String kind : List.of("provision-nodes", "retire-nodes")) {
            zip(
                    listOrders(reference, kind),
                    listOrders(other, kind),
                    (nodes, otherNodes) -> zip(
                            nodes,
                            otherNodes,
                            (node, otherNode) -> FIELDS.forEach(field -> action.accept(
                                    node.path(field).asText(""),
                                    otherNode.path(field).asText("")))));
        }
    }

    private static List<List<JsonNode>> listOrders(JsonNode plan, String kind) {
        return plan.path("steps")
                .valueStream()
                .map(step -> step.path("apply"))
                .filter(step -> step.at(step.has("original") ? "/original/kind" : "/step")
                        .asText()
                        .equals(kind))
                .map(NodeNames::listNodes)
                .toList();
    }

    private static List<JsonNode> listNodes(JsonNode step) {
        return step.has("nodes")
                ? step.path("nodes").valueStream().toList()
                : DESCRIBED_NODE
                        .matcher(step.at("/original/result").asText())
                        .results()
                        .<JsonNode>map(node -> JsonNodeFactory.instance
                                .objectNode()
                                .put("name", node.group(1))
                                .put("address", node.group(2)))
                        .toList();
    }

    private static <T> void zip(List<T> first, List<T> second, BiConsumer<T, T> action) {
        for (int i = 0; i < Math.min(first.size(), second.size()); i++) {
            action.accept(first.get(i), second.get(i));
        }
    }
}
