package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;

/** Copies and writes the status of a Kubernetes object. The status is written only if it has changed. */
final class ResourceStatus {

    private ResourceStatus() {}

    /** Returns a mutable copy of the object's status, which is empty if the object has no status yet. */
    static ObjectNode mutableCopyOf(KubernetesObject object) {
        JsonNode copy = object.status().deepCopy();
        return copy instanceof ObjectNode status ? status : JsonNodeFactory.instance.objectNode();
    }

    static void writeIfChanged(
            LabKubernetesClient api, LabResourceKind kind, KubernetesObject object, ObjectNode status) {
        if (!status.equals(object.status())) {
            ObjectNode updatedObject = object.json().deepCopy();
            updatedObject.set("status", status);
            api.replace(kind.objectPath(object.namespace(), object.name()) + "/status", updatedObject);
        }
    }
}
