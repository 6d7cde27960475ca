package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.KubernetesApi;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.ResourceKind;

/** Adds and removes finalizers, with which an operator delays the deletion of an object until it has cleaned up. */
final class Finalizers {

    private Finalizers() {}

    static void add(KubernetesApi api, ResourceKind kind, KubernetesObject object, String finalizer) {
        if (!object.hasFinalizer(finalizer)) {
            ArrayNode all = JsonNodeFactory.instance.arrayNode();
            object.json().at("/metadata/finalizers").forEach(all::add);
            write(api, kind, object, all.add(finalizer));
        }
    }

    static void remove(KubernetesApi api, ResourceKind kind, KubernetesObject object, String finalizer) {
        if (object.hasFinalizer(finalizer)) {
            ArrayNode others = JsonNodeFactory.instance.arrayNode();
            object.json().at("/metadata/finalizers").forEach(known -> {
                if (!known.asText().equals(finalizer)) {
                    others.add(known);
                }
            });
            write(api, kind, object, others);
        }
    }

    private static void write(KubernetesApi api, ResourceKind kind, KubernetesObject object, ArrayNode finalizers) {
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        change.putObject("metadata")
                .put(
                        "resourceVersion",
                        object.json().at("/metadata/resourceVersion").asText())
                .set("finalizers", finalizers);
        object.json().setAll(api.merge(kind.at(object.namespace(), object.name()), change));
    }
}
