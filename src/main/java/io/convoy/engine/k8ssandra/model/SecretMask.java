package io.convoy.engine.k8ssandra.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** Replaces a resource's plain-text secrets with a placeholder for a plan, and puts them back for the API server. */
public final class SecretMask {

    /** Stored plans contain this text, so it must not change. */
    private static final String PLACEHOLDER = "(masked by Convoy)";

    private SecretMask() {}

    /** Masks each text from its first secret to its end, because a secret may contain any delimiter. */
    public static Resource mask(Resource resource) {
        return ResourceField.replaceAll(resource, SecretMask::maskField);
    }

    /** Fills in each masked field that {@code original} has at the same place, with the same text before the secret. */
    public static Resource unmask(Resource masked, Resource original) {
        Map<ResourceField, Object> values = new HashMap<>();
        ResourceField.listAll(original).forEach(field -> values.put(field.withValue(maskField(field)), field.value()));
        return ResourceField.replaceAll(masked, field -> values.getOrDefault(field, field.value()));
    }

    public static List<String> listMaskedPaths(Resource resource) {
        return ResourceField.listAll(resource).stream()
                .filter(field -> field.text().endsWith(PLACEHOLDER))
                .map(ResourceField::path)
                .distinct()
                .toList();
    }

    private static Object maskField(ResourceField field) {
        OptionalInt start = PlainTextSecretFinder.findSecretStart(field);
        return start.isPresent() ? field.text().substring(0, start.getAsInt()) + PLACEHOLDER : field.value();
    }
}
