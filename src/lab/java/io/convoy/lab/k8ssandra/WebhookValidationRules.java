package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The validation rules of the simulated operators' webhooks. Each rule takes a Kubernetes admission request and returns
 * the reason for rejecting it, if any.
 */
final class WebhookValidationRules {

    private static final List<String> IMMUTABLE_DATACENTER_FIELDS =
            List.of("/spec/clusterName", "/spec/superuserSecretName", "/spec/datacenterName", "/spec/serviceAccount");

    private WebhookValidationRules() {}

    static Optional<String> validateCluster(JsonNode request, List<String> knownContexts) {
        return request.at("/object/spec/cassandra/datacenters").findValuesAsText("k8sContext").stream()
                .filter(context -> !knownContexts.contains(context))
                .map(context -> "unable to find k8sContext " + context + " from ClientConfigs")
                .findFirst()
                .or(() -> validateClusterChange(request));
    }

    private static Optional<String> validateClusterChange(JsonNode request) {
        JsonNode before = request.path("oldObject");
        JsonNode after = request.path("object");
        if (!before.isObject()) {
            return Optional.empty();
        }
        if (hasFieldChanged(before, after, "/spec/cassandra/clusterName")) {
            return Optional.of("CassandraCluster name can not be changed");
        }
        if (hasFieldChanged(before, after, "/spec/cassandra/config/cassandraYaml/num_tokens")) {
            return Optional.of("num_tokens value can't be changed");
        }
        Set<String> added = listDatacenterNames(after);
        Set<String> removed = listDatacenterNames(before);
        removed.removeAll(listDatacenterNames(after));
        added.removeAll(listDatacenterNames(before));
        return removed.isEmpty() || added.isEmpty()
                ? Optional.empty()
                : Optional.of("can't add and remove DCs at the same time");
    }

    private static Set<String> listDatacenterNames(JsonNode cluster) {
        Set<String> names = new LinkedHashSet<>();
        cluster.at("/spec/cassandra/datacenters")
                .forEach(datacenter -> names.add(datacenter.at("/metadata/name").asText()));
        return names;
    }

    static Optional<String> validateDatacenterChange(JsonNode request) {
        JsonNode before = request.path("oldObject");
        return IMMUTABLE_DATACENTER_FIELDS.stream()
                .filter(field -> before.isObject() && hasFieldChanged(before, request.path("object"), field))
                .map(field ->
                        "CassandraDatacenter write rejected, attempted to change " + field.substring("/spec/".length()))
                .findFirst();
    }

    private static boolean hasFieldChanged(JsonNode before, JsonNode after, String field) {
        return !before.at(field).asText().equals(after.at(field).asText());
    }
}
