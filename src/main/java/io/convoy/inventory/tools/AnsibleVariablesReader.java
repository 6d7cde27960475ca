package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.file.SourceItem.Scalar;
import io.convoy.inventory.foreign.DocumentNode;
import io.convoy.inventory.gathering.FactCollector;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads Ansible's {@code group_vars} and {@code host_vars} files. Each file is named after the group or host to which
 * its variables apply.
 */
final class AnsibleVariablesReader implements DocumentFormatReader {

    private static final Pattern VARIABLE = Pattern.compile("(?m)^(cassandra|kafka|confluent|ansible)_\\w+\\s*:");
    private static final Pattern HOSTS = Pattern.compile("(?m)^\\s*(hosts|children|services)\\s*:");

    /** The keys whose values are mappings of further variables. */
    private static final List<String> NESTED_VARIABLE_KEYS = List.of("tags", "placement");

    private static final String RACK = "broker.rack";

    /**
     * Returns whether the text looks like an Ansible {@code group_vars} or {@code host_vars} file. Such a file must be
     * read before the Ansible inventory that lists the hosts.
     */
    static boolean isVariablesFile(String text) {
        return VARIABLE.matcher(text).find() && !HOSTS.matcher(text).find();
    }

    @Override
    public ImportFormat format() {
        return ImportFormat.ANSIBLE;
    }

    @Override
    public boolean canRead(DocumentNode document) {
        return document.entries().keySet().stream()
                .anyMatch(name -> VARIABLE.matcher(name + ":").matches());
    }

    @Override
    public void read(DocumentNode document, FactCollector collector) {
        Map<String, Scalar> recognisedVariables = new LinkedHashMap<>();
        flattenVariables(document)
                .forEach((name, value) -> AnsibleGroup.putIfRecognised(name, value, recognisedVariables));
        collector.storeVariables(
                document.location().fileName().replaceFirst("\\.(ya?ml|json)$", ""), recognisedVariables);
    }

    /**
     * Returns the scalar Ansible variables by name. Variables nested under {@code tags} or {@code placement} are
     * included, and so is a {@code broker.rack} entry nested under any variable.
     */
    static Map<String, Scalar> flattenVariables(DocumentNode variables) {
        Map<String, Scalar> values = new LinkedHashMap<>();
        variables.entries().forEach((name, value) -> {
            if (!value.text().isEmpty()) {
                values.put(name, new Scalar(value.location(), value.text()));
            }
            value.entries().forEach((nestedName, nested) -> {
                if (!nested.text().isEmpty() && (NESTED_VARIABLE_KEYS.contains(name) || nestedName.equals(RACK))) {
                    values.putIfAbsent(nestedName, new Scalar(nested.location(), nested.text()));
                }
            });
        });
        return values;
    }
}
