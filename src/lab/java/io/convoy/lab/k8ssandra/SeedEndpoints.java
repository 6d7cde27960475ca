package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.AdmissionWebhook;
import io.convoy.lab.kubernetes.AdmissionWebhookServer;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.LabResourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads and writes the EndpointSlices behind a datacenter's additional-seed service. Kubernetes refuses loopback addresses
 * there, so {@code 127.a.b.c} is stored as the reserved address {@code 240.a.b.c}, to which nothing ever connects.
 */
record SeedEndpoints(LabKubernetesClient api, String namespace, String service) {

    private static final String SERVICE_LABEL = "kubernetes.io/service-name";
    private static final Pattern IPV4 = Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}");

    /** Opens a webhook that translates the addresses that real operators write. */
    static AdmissionWebhookServer openTranslator(LabKubernetesCluster cluster) {
        return cluster.openWebhook(
                AdmissionWebhook.mutating("lab-seed-addresses", LabResourceKind.ENDPOINT_SLICE, Map.of()),
                AdmissionWebhookServer.mutateWith(SeedEndpoints::buildTranslationPatch));
    }

    private static ArrayNode buildTranslationPatch(JsonNode slice) {
        ArrayNode patch = JsonNodeFactory.instance.arrayNode();
        JsonNode endpoints = slice.path("endpoints");
        for (int index = 0; index < endpoints.size(); index++) {
            ArrayNode addresses = patch.addObject()
                    .put("op", "add")
                    .put("path", "/endpoints/" + index + "/addresses")
                    .putArray("value");
            endpoints.get(index).path("addresses").forEach(address -> addresses.add(toStoredAddress(address.asText())));
        }
        return patch;
    }

    private static String toStoredAddress(String address) {
        return address.replaceFirst("^127\\.", "240.");
    }

    /** Replaces one writer's seeds. Host names are dropped silently, as k8ssandra-operator drops them. */
    void publish(OperatorKind writer, List<String> seeds) {
        String name = writer.program() + "-" + service;
        ObjectNode slice = KubernetesObject.parse(
                "{apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4, metadata: {name: %s, labels: {%s: %s}}}"
                        .formatted(name, SERVICE_LABEL, service));
        ArrayNode endpoints = slice.putArray("endpoints");
        seeds.stream()
                .filter(IPV4.asMatchPredicate())
                .forEach(seed -> endpoints.addObject().putArray("addresses").add(toStoredAddress(seed)));
        api.apply(LabResourceKind.ENDPOINT_SLICE.objectPath(namespace, name), writer.program(), slice);
    }

    /** Returns the addresses to which the cluster's DNS would resolve the service. */
    List<String> resolve() {
        List<String> addresses = new ArrayList<>();
        api.list(LabResourceKind.ENDPOINT_SLICE.namespacePath(namespace) + "?labelSelector=" + SERVICE_LABEL + "%3D"
                        + service)
                .forEach(slice -> slice.findValues("addresses")
                        .forEach(list -> list.forEach(
                                address -> addresses.add(address.asText().replaceFirst("^240\\.", "127.")))));
        return addresses;
    }
}
