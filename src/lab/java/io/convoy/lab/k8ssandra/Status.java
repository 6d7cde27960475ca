package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.KubernetesApi;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.ResourceKind;

/** Copies and writes the status of a Kubernetes object. The status is written only if it has changed. */
final class Status {

    private Status() {}

    /** Returns a mutable copy of the object's status, which is empty if the object has no status yet. */
    static ObjectNode of(KubernetesObject object) {
        JsonNode copy = object.status().deepCopy();
        return copy instanceof ObjectNode known ? known : JsonNodeFactory.instance.objectNode();
    }

    static void write(KubernetesApi api, ResourceKind kind, KubernetesObject object, ObjectNode status) {
        if (!status.equals(object.status())) {
            ObjectNode changed = object.json().deepCopy();
            changed.set("status", status);
            api.replace(kind.at(object.namespace(), object.name()) + "/status", changed);
        }
    }
}
