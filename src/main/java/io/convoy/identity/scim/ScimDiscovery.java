package io.convoy.identity.scim;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * The documents from which a client learns what the SCIM service supports (RFC 7644, section 4).
 *
 * @param baseUrl the URL of the SCIM service, without a trailing slash
 */
public record ScimDiscovery(String baseUrl) {

    private static final String CORE_SCHEMA_PREFIX = "urn:ietf:params:scim:schemas:core:2.0:";

    public ObjectNode describeServiceProvider() {
        ObjectNode config = ScimJson.createDocument(CORE_SCHEMA_PREFIX + "ServiceProviderConfig");
        config.putObject("patch").put("supported", true);
        config.putObject("bulk").put("supported", false).put("maxOperations", 0).put("maxPayloadSize", 0);
        config.putObject("filter").put("supported", true).put("maxResults", ScimQueries.MAX_PAGE_SIZE);
        config.putObject("changePassword").put("supported", false);
        config.putObject("sort").put("supported", false);
        config.putObject("etag").put("supported", true);
        config.putArray("authenticationSchemes")
                .addObject()
                .put("type", "oauthbearertoken")
                .put("name", "Bearer token")
                .put("description", "A Convoy token with the role scim or administrator");
        return addMeta(config, "ServiceProviderConfig", "ServiceProviderConfig");
    }

    public ObjectNode listResourceTypes() {
        return toList(describeResourceTypes());
    }

    public ObjectNode readResourceType(String id) {
        return require(describeResourceTypes(), id);
    }

    public ObjectNode listSchemas() {
        return toList(describeSchemas());
    }

    public ObjectNode readSchema(String id) {
        return require(describeSchemas(), id);
    }

    private List<ObjectNode> describeResourceTypes() {
        return ScimResourceType.ALL.stream().map(this::describeResourceType).toList();
    }

    private ObjectNode describeResourceType(ScimResourceType type) {
        ObjectNode description = ScimJson.createDocument(CORE_SCHEMA_PREFIX + "ResourceType")
                .put("id", type.name())
                .put("name", type.name())
                .put("endpoint", "/" + type.endpoint())
                .put("schema", type.coreSchemaId());
        type.schemas().stream().skip(1).forEach(extension -> description
                .withArray("schemaExtensions")
                .addObject()
                .put("schema", extension.path("id").asText())
                .put("required", false));
        return addMeta(description, "ResourceType", "ResourceTypes/" + type.name());
    }

    private List<ObjectNode> describeSchemas() {
        return ScimResourceType.ALL.stream()
                .flatMap(type -> type.schemas().stream())
                .map(schema -> addMeta(
                        schema.deepCopy(),
                        "Schema",
                        "Schemas/" + schema.path("id").asText()))
                .toList();
    }

    private ObjectNode addMeta(ObjectNode document, String resourceType, String path) {
        document.putObject("meta").put("resourceType", resourceType).put("location", baseUrl + "/" + path);
        return document;
    }

    private static ObjectNode toList(List<ObjectNode> documents) {
        return ScimJson.createList(documents, documents.size(), 1);
    }

    private static ObjectNode require(List<ObjectNode> documents, String id) {
        return documents.stream()
                .filter(document -> document.path("id").asText().equalsIgnoreCase(id))
                .findFirst()
                .orElseThrow(() -> ScimRefusal.of(404, "There is nothing with the id '" + id + "' here"));
    }
}
