package io.convoy.ui.page;

import static java.util.stream.Collectors.joining;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An immutable console URL with its query parameters, from which links that change only one part are derived. */
public record Address(String path, Map<String, List<String>> query) {

    public Address {
        Map<String, List<String>> given = new LinkedHashMap<>();
        query.forEach((name, values) -> {
            List<String> said =
                    values.stream().filter(value -> !value.isBlank()).toList();
            if (!said.isEmpty()) {
                given.put(name, said);
            }
        });
        query = Collections.unmodifiableMap(given);
    }

    public static Address of(String path) {
        return new Address(path, Map.of());
    }

    /** Returns a copy with the parameter set. An empty value removes the parameter. */
    public Address with(String name, String value) {
        Map<String, List<String>> changed = new LinkedHashMap<>(query);
        changed.put(name, List.of(value));
        return new Address(path, changed);
    }

    public Address without(String name) {
        return with(name, "");
    }

    public Address at(String other) {
        return new Address(other, query);
    }

    public String value(String name) {
        List<String> values = query.getOrDefault(name, List.of());
        return values.isEmpty() ? "" : values.get(0);
    }

    @Override
    public String toString() {
        String asked = query.entrySet().stream()
                .flatMap(
                        entry -> entry.getValue().stream().map(value -> encoded(entry.getKey()) + "=" + encoded(value)))
                .collect(joining("&"));
        return asked.isEmpty() ? path : path + "?" + asked;
    }

    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
