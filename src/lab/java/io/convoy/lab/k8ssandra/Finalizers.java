package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;

/** Adds and removes finalizers, with which an operator delays the deletion of an object until it has cleaned up. */
final class Finalizers {

    private Finalizers() {}

    static void add(LabKubernetesClient api, LabResourceKind kind, KubernetesObject object, String finalizer) {
        if (!object.hasFinalizer(finalizer)) {
            ArrayNode finalizers = JsonNodeFactory.instance.arrayNode();
            object.json().at("/metadata/finalizers").forEach(finalizers::add);
            patchFinalizers(api, kind, object, finalizers.add(finalizer));
        }
    }

    static void remove(LabKubernetesClient api, LabResourceKind kind, KubernetesObject object, String finalizer) {
        if (object.hasFinalizer(finalizer)) {
            ArrayNode remaining = JsonNodeFactory.instance.arrayNode();
            object.json().at("/metadata/finalizers").forEach(existing -> {
                if (!existing.asText().equals(finalizer)) {
                    remaining.add(existing);
                }
            });
            patchFinalizers(api, kind, object, remaining);
        }
    }

    private static void patchFinalizers(
            LabKubernetesClient api, LabResourceKind kind, KubernetesObject object, ArrayNode finalizers) {
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        change.putObject("metadata")
                .put(
                        "resourceVersion",
                        object.json().at("/metadata/resourceVersion").asText())
                .set("finalizers", finalizers);
        object.json().setAll(api.mergePatch(kind.objectPath(object.namespace(), object.name()), change));
    }
}
