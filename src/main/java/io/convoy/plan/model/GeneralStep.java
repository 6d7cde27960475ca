package io.convoy.plan.model;

import io.convoy.base.SecretReference;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Steps that any kind of cluster may need. */
public sealed interface GeneralStep extends Step {

    /** A person has answered this question with yes ({@code POST /runs/{id}/steps/{stepId}/confirmation}). */
    record Gate(String question) implements GeneralStep {
        @Override
        public boolean asksPerson() {
            return true;
        }
    }

    /**
     * The customer's own automation has been asked and has agreed: a signed POST to the URL (which may hold a token, hence a
     * reference) was answered with a 2xx other than "not yet".
     *
     * @param secret of the keys that sign; the server's own where empty
     */
    record Webhook(SecretReference url, Optional<SecretReference> secret, String purpose) implements GeneralStep {}

    /** Somebody has confirmed that from here on there is no way back but forward. */
    record PointOfNoReturn(String statement) implements GeneralStep {
        @Override
        public boolean asksPerson() {
            return true;
        }
    }

    /**
     * These nodes' processes run, made by the provisioner with the software's own {@code settings}.
     *
     * @param nodeSettings further settings of single nodes, by node name; they replace the common ones
     */
    record ProvisionNodes(
            String datacenter,
            String software,
            String version,
            List<PlannedNode> nodes,
            Map<String, String> settings,
            Optional<Map<String, Map<String, String>>> nodeSettings)
            implements GeneralStep {
        public ProvisionNodes {
            nodes = List.copyOf(nodes);
            settings = sorted(settings);
            nodeSettings = nodeSettings.filter(byNode -> !byNode.isEmpty()).map(byNode -> {
                Map<String, Map<String, String>> copy = new TreeMap<>(byNode);
                copy.replaceAll((node, own) -> sorted(own));
                return sorted(copy);
            });
        }

        /** Nodes that all get the same settings. */
        public ProvisionNodes(
                String datacenter,
                String software,
                String version,
                List<PlannedNode> nodes,
                Map<String, String> settings) {
            this(datacenter, software, version, nodes, settings, Optional.empty());
        }

        /** The common settings, overlaid with the node's own. */
        public Map<String, String> settingsOf(PlannedNode node) {
            Map<String, String> merged = new TreeMap<>(settings);
            nodeSettings.map(byNode -> byNode.get(node.name())).ifPresent(merged::putAll);
            return merged;
        }
    }

    /**
     * These nodes' processes are gone, with their data.
     *
     * @param ports on which the nodes listen, by name; where absent, the inventory's endpoints tell them
     */
    record RetireNodes(
            String datacenter,
            String software,
            String version,
            List<PlannedNode> nodes,
            Optional<Map<String, Integer>> ports)
            implements GeneralStep {
        public RetireNodes {
            nodes = List.copyOf(nodes);
            ports = ports.filter(named -> !named.isEmpty()).map(GeneralStep::sorted);
        }

        /** Nodes whose ports the inventory tells. */
        public RetireNodes(String datacenter, String software, String version, List<PlannedNode> nodes) {
            this(datacenter, software, version, nodes, Optional.empty());
        }
    }

    /** A plan's digest depends on the order of keys. */
    private static <V> Map<String, V> sorted(Map<String, V> values) {
        return Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /** Nothing but so much time: it stands for the work on a cluster that does not exist. */
    record Pretend(String work, Duration lasting) implements GeneralStep {}
}
