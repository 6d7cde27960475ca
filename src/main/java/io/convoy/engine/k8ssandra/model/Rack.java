package io.convoy.engine.k8ssandra.model;

import java.util.Map;
import java.util.TreeMap;

/** A rack of a K8ssandra datacenter, with the constraints on where its pods run. */
public record Rack(Resource spec) {

    public static final String ZONE_LABEL = "topology.kubernetes.io/zone";

    public String name() {
        return spec.textAt("name").orElse("default");
    }

    public boolean isPinned() {
        return !nodeLabels().isEmpty() || spec.hasValueAt("affinity", "nodeAffinity");
    }

    /** Returns the labels that a worker node must have. A free-form {@code affinity} may demand more. */
    public Map<String, Object> nodeLabels() {
        Map<String, Object> labels =
                new TreeMap<>(spec.childAt("nodeAffinityLabels").tree());
        spec.textAt("zone").ifPresent(zone -> labels.put(ZONE_LABEL, zone));
        return labels;
    }

    /** Returns whether the rack's constraints name this zone. The rack's own name constrains nothing. */
    public boolean isPinnedTo(String zone) {
        return nodeLabels().containsValue(zone)
                || ResourceField.listAll(spec.childAt("affinity")).stream()
                        .anyMatch(field -> field.text().equals(zone));
    }
}
