package io.convoy.identity.scim;

import com.unboundid.scim2.common.Path;
import com.unboundid.scim2.common.exceptions.ScimException;
import com.unboundid.scim2.common.filters.Filter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A SCIM path such as {@code emails[type eq "work"].value}, resolved against a resource type's schemas. */
record AttributePath(List<Segment> segments) {

    /** @param filter selects elements of a multi-valued attribute */
    record Segment(Attribute attribute, Optional<Filter> filter) {}

    AttributePath {
        segments = List.copyOf(segments);
    }

    /** Returns the path, or empty if it names an attribute that the schemas do not define. */
    static Optional<AttributePath> resolve(ScimResourceType type, String text) {
        Optional<Attribute> extension =
                type.root().findSubAttribute(text).filter(attribute -> attribute.type() == Attribute.Type.COMPLEX);
        if (extension.isPresent()) {
            return Optional.of(of(extension.get()));
        }
        Path path = parse(text);
        List<Segment> segments = new ArrayList<>();
        Attribute parent = type.root();
        String schema = path.getSchemaUrn();
        if (schema != null && !schema.equalsIgnoreCase(type.coreSchemaId())) {
            parent = parent.findSubAttribute(schema).orElseThrow();
            segments.add(new Segment(parent, Optional.empty()));
        } else if (!path.isRoot()) {
            // Entra ID omits the URN prefix from attributes of the enterprise extension, such as manager.
            Optional<Attribute> owner =
                    findOwningExtension(type, path.getElement(0).getAttribute());
            owner.ifPresent(attribute -> segments.add(new Segment(attribute, Optional.empty())));
            parent = owner.orElse(parent);
        }
        for (Path.Element element : path) {
            Optional<Attribute> attribute = parent.findSubAttribute(element.getAttribute());
            if (attribute.isEmpty()) {
                return Optional.empty();
            }
            parent = attribute.get();
            segments.add(new Segment(parent, Optional.ofNullable(element.getValueFilter())));
        }
        return segments.isEmpty() ? Optional.empty() : Optional.of(new AttributePath(segments));
    }

    static AttributePath of(Attribute attribute) {
        return new AttributePath(List.of(new Segment(attribute, Optional.empty())));
    }

    Segment first() {
        return segments.get(0);
    }

    boolean hasRest() {
        return segments.size() > 1;
    }

    AttributePath rest() {
        return new AttributePath(segments.subList(1, segments.size()));
    }

    private static Optional<Attribute> findOwningExtension(ScimResourceType type, String name) {
        return type.root().findSubAttribute(name).isPresent()
                ? Optional.empty()
                : type.root().subAttributes().stream()
                        .filter(attribute -> Attribute.isUrn(attribute.name())
                                && attribute.findSubAttribute(name).isPresent())
                        .findFirst();
    }

    private static Path parse(String text) {
        try {
            return Path.fromString(ScimFilters.requireBounded(text, "invalidPath"));
        } catch (ScimException e) {
            throw ScimRefusal.badRequest("invalidPath", "The path '" + text + "' cannot be read: " + e.getMessage());
        }
    }
}
