package io.convoy.web.api.description;

import java.util.Comparator;
import java.util.List;
import org.eclipse.microprofile.openapi.OASFactory;
import org.eclipse.microprofile.openapi.models.media.Content;
import org.eclipse.microprofile.openapi.models.media.MediaType;
import org.eclipse.microprofile.openapi.models.media.Schema;
import org.eclipse.microprofile.openapi.models.media.Schema.SchemaType;

/** Describes the media types of a body as they are sent, instead of as the resource's Java method declares them. */
final class ContentTypes {

    private static final String JSON = "application/json";
    private static final String BYTES = "application/octet-stream";

    private ContentTypes() {}

    /** Puts JSON first, because generators use the first type. They skip an operation that has only a wildcard. */
    static Content normalize(Content declared) {
        Content content = OASFactory.createContent();
        declared.getMediaTypes().entrySet().stream()
                .sorted(Comparator.comparing(entry -> !entry.getKey().equals(JSON)))
                .forEach(entry -> {
                    String type = entry.getKey().replaceFirst(";.*", "").replace("*/*", BYTES);
                    content.addMediaType(type, describe(type, entry.getValue()));
                });
        return content;
    }

    private static MediaType describe(String type, MediaType declared) {
        Schema schema = declared.getSchema();
        if (!type.endsWith("json")) {
            schema = OASFactory.createSchema().addType(SchemaType.STRING).format(type.equals(BYTES) ? "binary" : null);
        } else if (schema != null && List.of(SchemaType.STRING).equals(schema.getType())) {
            // The resource reads or writes the JSON text of a file itself.
            schema = OASFactory.createSchema().addType(SchemaType.OBJECT);
        }
        return OASFactory.createMediaType().schema(schema);
    }
}
