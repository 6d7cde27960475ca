package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.foreign.Part;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.Gathering;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads Ansible's {@code group_vars} and {@code host_vars} files. Each file is named after the group or host to which
 * its variables apply.
 */
final class AnsibleVariables implements DocumentTool {

    private static final Pattern VARIABLE = Pattern.compile("(?m)^(cassandra|kafka|confluent|ansible)_\\w+\\s*:");
    private static final Pattern HOSTS = Pattern.compile("(?m)^\\s*(hosts|children|services)\\s*:");

    /** The keys whose values are mappings of further variables. */
    private static final List<String> GROUPS_OF_VARIABLES = List.of("tags", "placement");

    private static final String RACK = "broker.rack";

    /** Returns whether the text is a variables file, which has to be read before the hosts. */
    static boolean isOne(String text) {
        return VARIABLE.matcher(text).find() && !HOSTS.matcher(text).find();
    }

    @Override
    public ImportFormat format() {
        return ImportFormat.ANSIBLE;
    }

    @Override
    public boolean knows(Part document) {
        return document.entries().keySet().stream()
                .anyMatch(name -> VARIABLE.matcher(name + ":").matches());
    }

    @Override
    public void read(Part document, Gathering gathering) {
        Map<Column, Scalar> known = new EnumMap<>(Column.class);
        of(document).forEach((name, value) -> AnsibleGroup.remember(name, value, known));
        gathering.remember(document.place().file().replaceFirst("\\.(ya?ml|json)$", ""), known);
    }

    /**
     * Returns the scalar variables by name, including those nested under {@code tags} or {@code placement}, and a
     * nested {@code broker.rack}.
     */
    static Map<String, Scalar> of(Part variables) {
        Map<String, Scalar> texts = new LinkedHashMap<>();
        variables.entries().forEach((name, value) -> {
            if (!value.text().isEmpty()) {
                texts.put(name, new Scalar(value.place(), value.text()));
            }
            value.entries().forEach((inner, nested) -> {
                if (!nested.text().isEmpty() && (GROUPS_OF_VARIABLES.contains(name) || inner.equals(RACK))) {
                    texts.putIfAbsent(inner, new Scalar(nested.place(), nested.text()));
                }
            });
        });
        return texts;
    }
}
