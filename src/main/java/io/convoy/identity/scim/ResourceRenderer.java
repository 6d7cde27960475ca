package io.convoy.identity.scim;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.identity.directory.DirectoryEntry;
import io.convoy.identity.directory.DirectoryReader.Link;
import io.convoy.identity.directory.EntryKind;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Converts directory entries to SCIM resources.
 *
 * @param baseUrl the URL of the SCIM service, without a trailing slash
 */
record ResourceRenderer(ScimResourceType type, String baseUrl) {

    ObjectNode render(DirectoryEntry entry, List<Link> links) {
        ObjectNode attributes = ScimJson.parseObject(entry.content().attributes());
        ObjectNode resource = ScimJson.createDocument(type.coreSchemaId())
                .put("id", entry.id().toString())
                .setAll(attributes);
        attributes.properties().stream()
                .map(Map.Entry::getKey)
                .filter(Attribute::isUrn)
                .forEach(resource.withArray("schemas")::add);
        links.forEach(link -> resource.withArray(type.linkAttribute()).add(renderLink(link)));
        resource.putObject("meta")
                .put("resourceType", type.name())
                .put("created", entry.created().toString())
                .put("lastModified", entry.modified().toString())
                .put("location", locate(type, entry.id()))
                .put("version", formatVersion(entry));
        return resource;
    }

    String locate(ScimResourceType resourceType, UUID id) {
        return baseUrl + "/" + resourceType.endpoint() + "/" + id;
    }

    static String formatVersion(DirectoryEntry entry) {
        return "W/\"" + entry.version() + "\"";
    }

    private ObjectNode renderLink(Link link) {
        ObjectNode reference = ScimJson.createObject().put("value", link.id().toString());
        return type.kind() == EntryKind.USER
                ? reference
                        .put("$ref", locate(ScimResourceType.GROUP, link.id()))
                        .put("display", link.name())
                : reference.put("$ref", locate(ScimResourceType.USER, link.id()));
    }
}
