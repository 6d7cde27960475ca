package io.convoy.program.targeting;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.common.base.Json;
import io.convoy.inventory.importer.syntax.ItemJson;
import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.YamlWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * One version of the rules, as their author wrote them.
 *
 * @param version 0 if no rules have been saved yet
 */
public record RuleDocument(long version, String text) {

    static final RuleDocument EMPTY = new RuleDocument(0, "apiVersion: convoy/v1\nkind: Rules\nrules: []\n");

    /** Returns the document as JSON in which every value is a text. */
    public ObjectNode toTree() {
        return (ObjectNode) Json.parse(ItemJson.of(RulesReader.parse(text, new ProblemCollector(RulesReader.SUBJECT))));
    }

    /** Returns the text after an edit of the list of rules. Comments are lost. */
    public String edit(Consumer<ArrayNode> change) {
        ObjectNode tree = toTree();
        change.accept(tree.withArrayProperty("rules"));
        return YamlWriter.write(Json.MAPPER.convertValue(tree, new TypeReference<Map<String, Object>>() {}));
    }

    /** Returns each rule as JSON, which comments and layout do not affect. */
    List<String> listDefinitions() {
        List<String> definitions = new ArrayList<>();
        toTree().path("rules").forEach(rule -> definitions.add(rule.toString()));
        return definitions;
    }
}
