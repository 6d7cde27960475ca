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
final class AdmissionRules {

    private static final List<String> FIXED_IN_A_DATACENTER =
            List.of("/spec/clusterName", "/spec/superuserSecretName", "/spec/datacenterName", "/spec/serviceAccount");

    private AdmissionRules() {}

    static Optional<String> objectionToCluster(JsonNode request) {
        JsonNode before = request.path("oldObject");
        JsonNode after = request.path("object");
        if (!before.isObject()) {
            return Optional.empty();
        }
        if (differ(before, after, "/spec/cassandra/clusterName")) {
            return Optional.of("CassandraCluster name can not be changed");
        }
        if (differ(before, after, "/spec/cassandra/config/cassandraYaml/num_tokens")) {
            return Optional.of("num_tokens value can't be changed");
        }
        Set<String> added = datacenters(after);
        Set<String> removed = datacenters(before);
        removed.removeAll(datacenters(after));
        added.removeAll(datacenters(before));
        return removed.isEmpty() || added.isEmpty()
                ? Optional.empty()
                : Optional.of("can't add and remove DCs at the same time");
    }

    private static Set<String> datacenters(JsonNode cluster) {
        Set<String> names = new LinkedHashSet<>();
        cluster.at("/spec/cassandra/datacenters")
                .forEach(datacenter -> names.add(datacenter.at("/metadata/name").asText()));
        return names;
    }

    static Optional<String> objectionToDatacenter(JsonNode request) {
        JsonNode before = request.path("oldObject");
        return FIXED_IN_A_DATACENTER.stream()
                .filter(field -> before.isObject() && differ(before, request.path("object"), field))
                .map(field ->
                        "CassandraDatacenter write rejected, attempted to change " + field.substring("/spec/".length()))
                .findFirst();
    }

    private static boolean differ(JsonNode before, JsonNode after, String field) {
        return !before.at(field).asText().equals(after.at(field).asText());
    }
}
