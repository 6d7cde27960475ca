package io.convoy.identity.scim;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.unboundid.scim2.common.utils.JsonUtils;
import java.util.List;
import java.util.Optional;

/** Reads and creates the JSON documents of SCIM, whose attribute names ignore case. */
public final class ScimJson {

    /** Creates objects whose keys ignore case. */
    private static final JsonNodeFactory NODES = JsonUtils.getJsonNodeFactory();

    private static final ObjectMapper JSON = JsonMapper.builder()
            .nodeFactory(NODES)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private ScimJson() {}

    public static ObjectNode parseObject(String text) {
        try {
            if (JSON.readTree(text) instanceof ObjectNode object) {
                return object;
            }
            throw ScimRefusal.invalidSyntax("The body must be a JSON object");
        } catch (JsonProcessingException e) {
            // Jackson's own message may quote the body, which may contain a password.
            String place = Optional.ofNullable(e.getLocation())
                    .map(location -> " at line " + location.getLineNr() + ", column " + location.getColumnNr())
                    .orElse("");
            throw ScimRefusal.invalidSyntax("The body is not valid JSON" + place);
        }
    }

    public static ObjectNode createObject() {
        return NODES.objectNode();
    }

    static ObjectNode createDocument(String schema) {
        ObjectNode document = createObject();
        document.putArray("schemas").add(schema);
        return document;
    }

    static ObjectNode createList(List<ObjectNode> page, int total, int startIndex) {
        ObjectNode list = createDocument("urn:ietf:params:scim:api:messages:2.0:ListResponse")
                .put("totalResults", total)
                .put("startIndex", startIndex)
                .put("itemsPerPage", page.size());
        list.putArray("Resources").addAll(page);
        return list;
    }

    /** Returns whether the value is absent, null or empty, which SCIM treats alike. */
    static boolean isUnassigned(JsonNode value) {
        return value.isMissingNode() || value.isNull() || (value.isContainerNode() && value.isEmpty());
    }

    /** Returns the elements of an array, or the value itself if it is not an array. */
    static List<JsonNode> toList(JsonNode value) {
        if (isUnassigned(value)) {
            return List.of();
        }
        return value.isArray() ? value.valueStream().toList() : List.of(value);
    }
}
