package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Maintains the pod and volume claim objects in a lab API server, in place of the kubelets and storage controllers that
 * the lab lacks.
 */
final class PodReconciler {

    private static final String NO_GRACE_PERIOD = "?gracePeriodSeconds=0";

    private final LabKubernetesClient api;

    PodReconciler(LabKubernetesClient api) {
        this.api = api;
    }

    /**
     * Creates missing pods and updates their status. A pod with an address is reported as ready, and a pod with an
     * empty address as pending.
     */
    void publishPods(CassandraDatacenterSpec datacenter, Map<CassandraPod, String> addresses) {
        Map<String, KubernetesObject> existingPods = listPods(datacenter);
        addresses.forEach((pod, address) -> {
            KubernetesObject existing = existingPods.get(pod.name());
            if (existing == null) {
                createPod(datacenter, pod);
            }
            if (existing == null || !existing.status().path("podIP").asText().equals(address)) {
                api.mergePatch(
                        resourcePath(datacenter, LabResourceKind.POD, pod.name()) + "/status",
                        buildStatusPatch(address));
            }
        });
    }

    private Map<String, KubernetesObject> listPods(CassandraDatacenterSpec datacenter) {
        return api
                .list(LabResourceKind.POD.namespacePath(datacenter.resource().namespace()) + "?labelSelector="
                        + K8ssandraNames.POD_DATACENTER + "%3D"
                        + datacenter.resource().name())
                .stream()
                .map(KubernetesObject::new)
                .collect(Collectors.toMap(KubernetesObject::name, Function.identity()));
    }

    private void createPod(CassandraDatacenterSpec datacenter, CassandraPod pod) {
        api.createIfAbsent(
                LabResourceKind.VOLUME_CLAIM.namespacePath(datacenter.resource().namespace()),
                buildVolumeClaim(datacenter, pod));
        ObjectNode object = newLabelledObject(datacenter, pod, pod.name());
        ObjectNode spec = object.putObject("spec").put("nodeName", "lab");
        spec.putArray("containers")
                .addObject()
                .put("name", "cassandra")
                .put(
                        "image",
                        "k8ssandra/cass-management-api:"
                                + datacenter
                                        .resource()
                                        .spec()
                                        .path("serverVersion")
                                        .asText());
        spec.putArray("volumes")
                .addObject()
                .put("name", "server-data")
                .putObject("persistentVolumeClaim")
                .put("claimName", claimNameOf(pod.name()));
        api.createIfAbsent(
                LabResourceKind.POD.namespacePath(datacenter.resource().namespace()), object);
    }

    private static ObjectNode buildVolumeClaim(CassandraDatacenterSpec datacenter, CassandraPod pod) {
        ObjectNode claim = newLabelledObject(datacenter, pod, claimNameOf(pod.name()));
        claim.set("spec", datacenter.resource().spec().at("/storageConfig/cassandraDataVolumeClaimSpec"));
        return claim;
    }

    private static String claimNameOf(String pod) {
        return "server-data-" + pod;
    }

    private static ObjectNode newLabelledObject(CassandraDatacenterSpec datacenter, CassandraPod pod, String name) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.putObject("metadata")
                .put("name", name)
                .putObject("labels")
                .put(K8ssandraNames.POD_CLUSTER, datacenter.ringName().value())
                .put(K8ssandraNames.POD_DATACENTER, datacenter.resource().name())
                .put(K8ssandraNames.POD_RACK, pod.rack())
                .put(K8ssandraNames.POD_STATE, "Started");
        return object;
    }

    private static ObjectNode buildStatusPatch(String address) {
        boolean ready = !address.isEmpty();
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        ObjectNode status = change.putObject("status").put("phase", ready ? "Running" : "Pending");
        if (ready) {
            status.put("podIP", address).putArray("podIPs").addObject().put("ip", address);
        } else {
            status.putNull("podIP").putNull("podIPs");
        }
        status.set(
                "conditions",
                new StatusConditions(JsonNodeFactory.instance.objectNode())
                        .set("Ready", ready)
                        .toJson());
        return change;
    }

    /** Deletes the datacenter's pods, and also their volume claims unless {@code keepVolumes} is set. */
    void deletePods(CassandraDatacenterSpec datacenter, boolean keepVolumes) {
        listPods(datacenter).keySet().forEach(pod -> {
            api.delete(resourcePath(datacenter, LabResourceKind.POD, pod) + NO_GRACE_PERIOD);
            if (!keepVolumes) {
                api.delete(resourcePath(datacenter, LabResourceKind.VOLUME_CLAIM, claimNameOf(pod)) + NO_GRACE_PERIOD);
            }
        });
    }

    private static String resourcePath(CassandraDatacenterSpec datacenter, LabResourceKind kind, String name) {
        return kind.objectPath(datacenter.resource().namespace(), name);
    }
}
