package io.convoy.engine.k8ssandra.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A text, number or boolean in a Kubernetes resource.
 *
 * @param path the dotted keys that lead to the field
 * @param items the index and name of each list item on that path
 * @param name the field's key, or the variable's name in an entry of the form {@code {name: ..., value: ...}}
 */
record ResourceField(String path, String items, String name, Object value) {

    static List<ResourceField> listAll(Resource resource) {
        List<ResourceField> fields = new ArrayList<>();
        replaceAll(resource, field -> {
            fields.add(field);
            return field.value();
        });
        return fields;
    }

    static Resource replaceAll(Resource resource, Function<ResourceField, Object> replacement) {
        return new Resource(
                new ResourceField("", "", "", resource.tree()).replaceEntries(resource.tree(), replacement));
    }

    String text() {
        return value.toString();
    }

    ResourceField withValue(Object newValue) {
        return new ResourceField(path, items, name, newValue);
    }

    private Object replace(Function<ResourceField, Object> replacement) {
        if (value instanceof Map<?, ?> entries) {
            return replaceEntries(entries, replacement);
        }
        if (value instanceof List<?> list) {
            List<Object> replaced = new ArrayList<>();
            for (Object item : list) {
                String id = "/" + replaced.size() + (item instanceof Map<?, ?> entry ? ":" + entry.get("name") : "");
                replaced.add(item == null ? null : new ResourceField(path, items + id, "", item).replace(replacement));
            }
            return replaced;
        }
        return replacement.apply(this);
    }

    private Map<String, Object> replaceEntries(Map<?, ?> entries, Function<ResourceField, Object> replacement) {
        Map<String, Object> replaced = new LinkedHashMap<>();
        entries.forEach((key, child) -> {
            String childPath = (path.isEmpty() ? "" : path + ".") + key;
            String childName = String.valueOf(key.equals("value") ? entries.get("name") : key);
            replaced.put(
                    key.toString(),
                    child == null ? null : new ResourceField(childPath, items, childName, child).replace(replacement));
        });
        return replaced;
    }
}
