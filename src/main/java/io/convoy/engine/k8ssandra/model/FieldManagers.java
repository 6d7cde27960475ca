package io.convoy.engine.k8ssandra.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The API server's record of which tools have written which fields of a resource. */
public record FieldManagers(List<Resource> entries) {

    /** The name under which Convoy writes resources. */
    public static final String CONVOY = "convoy";

    public static FieldManagers of(Resource resource) {
        return new FieldManagers(resource.listAt("metadata", "managedFields"));
    }

    public boolean hasConvoy() {
        return entries.stream().anyMatch(FieldManagers::isConvoy);
    }

    /** Returns the value of {@code managedFields} in a patch that removes Convoy. */
    public List<Map<String, Object>> withoutConvoy() {
        List<Map<String, Object>> others = entries.stream()
                .filter(entry -> !isConvoy(entry))
                .map(Resource::tree)
                .toList();
        // The API server ignores an empty list, and clears the record for a list of one empty entry.
        return others.isEmpty() ? List.of(Map.of()) : others;
    }

    /** Returns another tool that applies the K8ssandraCluster's datacenters. A single patch or edit does not count. */
    public Optional<String> findNewOwner() {
        return entries.stream()
                .filter(entry -> !isConvoy(entry)
                        && entry.textAt("operation").equals(Optional.of("Apply"))
                        && entry.hasValueAt("fieldsV1", "f:spec", "f:cassandra", "f:datacenters"))
                .flatMap(entry -> entry.textAt("manager").stream())
                .findFirst();
    }

    private static boolean isConvoy(Resource entry) {
        return entry.textAt("manager").equals(Optional.of(CONVOY));
    }
}
