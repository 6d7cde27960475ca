package io.convoy.identity.scim;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.unboundid.scim2.common.types.EnterpriseUserExtension;
import com.unboundid.scim2.common.types.GroupResource;
import com.unboundid.scim2.common.types.UserResource;
import com.unboundid.scim2.common.utils.JsonUtils;
import com.unboundid.scim2.common.utils.SchemaUtils;
import io.convoy.identity.directory.EntryKind;
import java.beans.IntrospectionException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The SCIM resource types that Convoy serves, with their schemas. */
public final class ScimResourceType {

    static final ScimResourceType USER = new ScimResourceType(
            EntryKind.USER, "User", "userName", "groups", List.of(readUserSchema(), readEnterpriseSchema()));
    static final ScimResourceType GROUP =
            new ScimResourceType(EntryKind.GROUP, "Group", "displayName", "members", List.of(readGroupSchema()));
    public static final List<ScimResourceType> ALL = List.of(USER, GROUP);

    private final EntryKind kind;
    private final String name;
    private final String nameAttribute;
    private final String linkAttribute;
    private final List<ObjectNode> schemas;
    private final Attribute root;

    private ScimResourceType(
            EntryKind kind, String name, String nameAttribute, String linkAttribute, List<ObjectNode> schemas) {
        this.kind = kind;
        this.name = name;
        this.nameAttribute = nameAttribute;
        this.linkAttribute = linkAttribute;
        this.schemas = schemas;
        List<Attribute> attributes =
                new ArrayList<>(Attribute.readAll(schemas.get(0).path("attributes")));
        attributes.add(new Attribute("externalId", Attribute.Type.TEXT, false, false, List.of()));
        Stream.of("id", "meta", "schemas")
                .forEach(common ->
                        attributes.add(new Attribute(common, Attribute.Type.UNKNOWN, false, true, List.of())));
        schemas.stream()
                .skip(1)
                .forEach(extension -> attributes.add(Attribute.complex(
                        extension.path("id").asText(), Attribute.readAll(extension.path("attributes")))));
        this.root = Attribute.complex(name, attributes);
    }

    /** Returns the type that is served at a path segment such as {@code Users}. */
    public static ScimResourceType ofEndpoint(String endpoint) {
        if (List.of("ServiceProviderConfig", "ResourceTypes", "Schemas").contains(endpoint)) {
            throw ScimRefusal.of(405, "/" + endpoint + " can only be read");
        }
        return ALL.stream()
                .filter(type -> type.endpoint().equalsIgnoreCase(endpoint))
                .findFirst()
                .orElseThrow(() ->
                        ScimRefusal.of(404, "There is no resource type at /" + endpoint + ": use /Users or /Groups"));
    }

    EntryKind kind() {
        return kind;
    }

    String name() {
        return name;
    }

    String endpoint() {
        return name + "s";
    }

    /** Returns the attribute that holds a resource's unique name. */
    String nameAttribute() {
        return nameAttribute;
    }

    /** Returns the attribute that lists a user's groups or a group's members. */
    String linkAttribute() {
        return linkAttribute;
    }

    /** Returns the core schema, followed by the extensions. */
    List<ObjectNode> schemas() {
        return schemas;
    }

    String coreSchemaId() {
        return schemas.get(0).path("id").asText();
    }

    Attribute root() {
        return root;
    }

    /** Returns the standard user schema without the password, which Convoy never stores. */
    private static ObjectNode readUserSchema() {
        ObjectNode schema = readSchema(UserResource.class);
        schema.withArray("attributes").removeIf(attribute -> hasName(attribute, "password"));
        return schema;
    }

    /** Returns the enterprise extension without the manager's display name, which Convoy would have to look up. */
    private static ObjectNode readEnterpriseSchema() {
        ObjectNode schema = readSchema(EnterpriseUserExtension.class);
        findSubAttributes(schema, "manager").removeIf(attribute -> hasName(attribute, "displayName"));
        return schema;
    }

    /** Returns the group schema, in which a member is only a reference to a user, because groups cannot be nested. */
    private static ObjectNode readGroupSchema() {
        ObjectNode schema = readSchema(GroupResource.class);
        ArrayNode member = findSubAttributes(schema, "members");
        member.removeIf(attribute -> !hasName(attribute, "value") && !hasName(attribute, "$ref"));
        member.valueStream()
                .filter(attribute -> hasName(attribute, "$ref"))
                .forEach(reference ->
                        ((ObjectNode) reference).putArray("referenceTypes").add("User"));
        return schema;
    }

    private static ArrayNode findSubAttributes(ObjectNode schema, String name) {
        return schema.path("attributes")
                .valueStream()
                .filter(attribute -> hasName(attribute, name))
                .findFirst()
                .orElseThrow()
                .withArray("subAttributes");
    }

    private static boolean hasName(JsonNode attribute, String name) {
        return attribute.path("name").asText().equals(name);
    }

    private static ObjectNode readSchema(Class<?> resourceClass) {
        try {
            return JsonUtils.valueToNode(SchemaUtils.getSchema(resourceClass));
        } catch (IntrospectionException e) {
            throw new IllegalStateException("The SCIM schema of " + resourceClass.getName() + " cannot be read", e);
        }
    }
}
